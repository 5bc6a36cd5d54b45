import { type ClusterOption, clusterIdOf, type RaftHost, type StoredState, UnavailableError } from '@lolraft/raft-core';
import { initialMembersOf } from '@lolraft/raft-core/internal';
import type { Logger } from 'pino';
import { discoverCluster, type JoinOptions } from './join.js';
import type { Settings } from '../settings/settings.js';

/** How long to wait for a running cluster to report its id. */
const CLUSTER_ID_TIMEOUT_MS = 1_000;

/**
 * The name and token from which the initial members derive the cluster id. Both are trimmed, so that a stray space in
 * one file does not create another cluster. A cluster whose id was derived from untrimmed values keeps them.
 */
export async function bootstrapClusterName(
  { id, clusterName, clusterToken, members }: Settings,
  load: () => Promise<StoredState>,
  options: Omit<JoinOptions, 'members' | 'timeout'>,
): Promise<ClusterOption> {
  const written = { name: clusterName, token: clusterToken };
  const trimmed = { name: clusterName.trim(), token: clusterToken.trim() };
  if (written.name === trimmed.name && written.token === trimmed.token) return trimmed;
  const { identity } = await load();
  const others = members.filter((member) => member.id !== id).map(({ address }) => address);
  const cluster =
    identity?.cluster ?? (await runningCluster({ ...options, members: others, timeout: CLUSTER_ID_TIMEOUT_MS }));
  if (cluster !== clusterIdOf(written, members)) return trimmed;
  options.log.warn('the spaces around the name or token of the cluster are part of its identity: leave them there');
  return written;
}

async function runningCluster(options: JoinOptions): Promise<string | undefined> {
  if (options.members.length === 0) return undefined;
  try {
    return (await discoverCluster(options)).cluster;
  } catch (error) {
    // No member runs yet, so the cluster is being bootstrapped.
    if (error instanceof UnavailableError) return undefined;
    throw error;
  }
}

/** Warns if nodes were added to the `members` setting, which does not add them to an existing cluster. */
export function warnOfEditedMembers(host: RaftHost, settings: Settings, log: Logger): void {
  const { clusterName, clusterToken, members } = settings;
  const cluster = { name: clusterName.trim(), token: clusterToken.trim() };
  const initial = initialMembersOf(host.clusterId, members, (subset) => clusterIdOf(cluster, subset));
  if (initial === undefined || settings.clusterId !== undefined) return;
  log.warn(
    `this cluster began with the members ${initial.map(({ id }) => id).join(', ')}, and editing the list adds no ` +
      'node. Start each new node with an empty directory and --join, and run "raftctl add"',
  );
}

import type { Log } from '@lolraft/node';
import { type ClusterRule, findCluster, probePeers, type SearchOptions } from '@lolraft/node/internal';
import {
  type ClusterOption,
  clusterIdOf,
  IdentityMismatchError,
  type RaftHost,
  type StoredState,
} from '@lolraft/raft-core';
import { classifyStore, initialMembersOf } from '@lolraft/raft-core/internal';
import { refuseStartWithoutBackup } from '../backup/restore-start.js';
import type { Settings } from '../settings/settings.js';

/** Whether the node waits for its cluster. `join`, and `clusterId` without members, never bootstrap anyway. */
export function isManual({ bootstrap, members }: Settings): boolean {
  return bootstrap === 'manual' && members.length > 0;
}

/** Initial members derive the cluster id from their settings. A joining node requests it from the members. */
export function clusterRule(
  settings: Settings,
  calls: Pick<SearchOptions, 'clients' | 'signal'>,
  log: Log,
): ClusterRule {
  const { id, members, initial, join, clusterId } = settings;
  const addresses = join ?? members.filter((member) => member.id !== id).map(({ address }) => address);
  const search = { ...calls, addresses, group: settings.groups[0] ?? '' };
  const clusterOf = async (stored: StoredState): Promise<ClusterOption | undefined> => {
    const { identity, kind } = classifyStore(stored);
    if (isManual(settings)) {
      // A node with data cannot tell whether a group that it lacks exists elsewhere. So only `initial` creates one.
      const mayAddGroups = initial === 'new' && identity !== undefined && kind === 'used';
      return mayAddGroups ? { id: clusterId ?? identity.cluster } : undefined;
    }
    if (join !== undefined) return { id: await clusterToJoin(stored, search, settings.joinTimeout, log) };
    return clusterId === undefined ? namedCluster(settings, stored, search, log) : { id: clusterId };
  };
  return {
    name: settings.clusterName.trim(),
    members,
    join,
    clusterId,
    async resolve(stored) {
      refuseStartWithoutBackup(settings, classifyStore(stored));
      const cluster = await clusterOf(stored);
      return cluster && { cluster, initial, members };
    },
  };
}

/** If the data directory has a cluster, the members are only checked against it. They may all be starting. */
async function clusterToJoin(
  { identity }: StoredState,
  search: SearchOptions,
  timeout: number,
  log: Log,
): Promise<string> {
  if (identity === undefined) return (await findCluster(search, timeout, log)).clusterId;
  const { cluster } = identity;
  const peers = await probePeers(search);
  const [first] = peers;
  if (first === undefined) log.info({ cluster }, 'no member responds yet; using the stored cluster id');
  else if (peers.every(({ clusterId }) => clusterId !== cluster))
    throw new IdentityMismatchError(
      `the data directory belongs to cluster ${cluster}, and ${first.address} to cluster ${first.clusterId}: ` +
        'name members of the former, or join with a new directory. Keep this one until you know which cluster has ' +
        'the data (docs/runbooks/damaged-directory.md)',
    );
  return cluster;
}

/**
 * The name and token from which the initial members derive the cluster id. Both are trimmed, so that a stray space in
 * one file does not create another cluster. A cluster whose id was derived from untrimmed values keeps them.
 */
async function namedCluster(
  { clusterName, clusterToken, members }: Settings,
  { identity }: StoredState,
  search: SearchOptions,
  log: Log,
): Promise<ClusterOption> {
  const written = { name: clusterName, token: clusterToken };
  const trimmed = { name: clusterName.trim(), token: clusterToken.trim() };
  if (written.name === trimmed.name && written.token === trimmed.token) return trimmed;
  const cluster = identity?.cluster ?? (await probePeers(search))[0]?.clusterId;
  if (cluster !== clusterIdOf(written, members)) return trimmed;
  log.warn({}, 'the spaces around the name or token of the cluster are part of its identity: leave them there');
  return written;
}

/** Warns if nodes were added to the `members` setting, which does not add them to an existing cluster. */
export function warnOfEditedMembers(host: RaftHost, settings: Settings, log: Log): void {
  const { clusterName, clusterToken, members } = settings;
  const cluster = { name: clusterName.trim(), token: clusterToken.trim() };
  const initial = initialMembersOf(host.clusterId, members, (subset) => clusterIdOf(cluster, subset));
  if (initial === undefined || settings.clusterId !== undefined) return;
  log.warn(
    {},
    `this cluster began with the members ${initial.map(({ id }) => id).join(', ')}, and editing the list adds no ` +
      'node. Start each new node with an empty directory and --join, and run "raftctl add"',
  );
}

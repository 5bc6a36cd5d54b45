import { AnyClientTransport } from '../client/client-transport.js';
import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftClient } from '@lolraft/raft-client';
import {
  AbortedError,
  type ClusterId,
  DEFAULT_GROUP,
  IdentityMismatchError,
  RaftError,
  type RaftHost,
  type StoredState,
  UnavailableError,
} from '@lolraft/raft-core';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import type { Logger } from 'pino';
import { requestIdentity } from './node-identity.js';
import type { Settings } from '../settings/settings.js';

/** The timeout of a request to one member. */
const REQUEST_TIMEOUT_MS = 2_000;
const RETRY_DELAY_MS = 250;
/** The interval between warnings that no member responds. */
const PROGRESS_MS = 5_000;
/** A node that knows its cluster starts even if no member responds: all members may be starting. */
const KNOWN_CLUSTER_TIMEOUT_MS = 1_000;

export interface JoinOptions {
  readonly members: readonly string[];
  /** A group that the members run. */
  readonly group: string;
  /** Milliseconds. */
  readonly timeout: number;
  readonly tls: ClientTlsOptions | undefined;
  readonly log: Logger;
  readonly signal: AbortSignal;
}

interface DiscoveredCluster {
  readonly cluster: ClusterId;
  readonly address: string;
}

/**
 * Finds the id of the cluster to join. If the data directory already belongs to a cluster, the members are only
 * checked against it, and need not respond.
 * @throws {UnavailableError} if no member responds in time.
 * @throws {IdentityMismatchError} if the directory and the members belong to different clusters.
 * @throws {AbortedError} once `signal` fires.
 */
export async function clusterToJoin({ identity }: StoredState, options: JoinOptions): Promise<ClusterId> {
  if (identity === undefined) return (await discoverCluster(options)).cluster;
  try {
    const { cluster, address } = await discoverCluster({ ...options, timeout: KNOWN_CLUSTER_TIMEOUT_MS });
    if (cluster !== identity.cluster)
      throw new IdentityMismatchError(
        `the data directory belongs to cluster ${identity.cluster}, and ${address} to cluster ${cluster}: ` +
          'name members of the former, or join with a new directory. Keep this one until you know which cluster has ' +
          'the data (docs/runbooks/damaged-directory.md)',
      );
  } catch (error) {
    if (!(error instanceof UnavailableError)) throw error;
    options.log.info({ cluster: identity.cluster }, 'no member responds yet; using the stored cluster id');
  }
  return identity.cluster;
}

/** Polls all members, and returns the first response. */
export async function discoverCluster(options: JoinOptions): Promise<DiscoveredCluster> {
  const { members, group, timeout, tls, log, signal } = options;
  const transport = new AnyClientTransport(tls);
  await using client = new RaftClient({ transport, endpoints: members, group });
  // Each member's request adds a listener.
  setMaxListeners(0, signal);
  const end = performance.now() + timeout;
  let lastLoggedAt = performance.now();
  log.info({ members }, 'looking up the cluster to join');
  for (;;) {
    const left = end - performance.now();
    try {
      return await Promise.any(
        members.map((address) => requestClusterId(client, address, Math.min(REQUEST_TIMEOUT_MS, left), signal)),
      );
    } catch (error) {
      const details = reasons(error, members);
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      if (performance.now() + RETRY_DELAY_MS >= end)
        throw new UnavailableError(`no member to join responded in ${timeout} ms: ${details}`, 'not_applied', error);
      if (performance.now() - lastLoggedAt >= PROGRESS_MS) {
        lastLoggedAt = performance.now();
        log.warn(
          { seconds: Math.round((end - lastLoggedAt) / 1000) },
          `no member to join responds, retrying: ${details}`,
        );
      }
    }
    await sleep(RETRY_DELAY_MS, undefined, { signal }).catch(() => undefined);
  }
}

async function requestClusterId(
  client: RaftClient,
  address: string,
  timeout: number,
  signal: AbortSignal,
): Promise<DiscoveredCluster> {
  const { cluster } = await requestIdentity(client, address, { timeout, signal });
  return { cluster, address };
}

/** Describes why each member's request failed. @throws any error that is not a failed call. */
function reasons(error: unknown, members: readonly string[]): string {
  if (!(error instanceof AggregateError)) throw error;
  const failures: readonly unknown[] = error.errors;
  return failures
    .map((failure, i) => {
      if (!(failure instanceof RaftError)) throw failure;
      return failure.message.includes(members[i] ?? '') ? failure.message : `${members[i] ?? ''}: ${failure.message}`;
    })
    .join('; ');
}

/** Logs the command that adds this node, for each group that it is waiting to join. */
export function logWaiting(host: RaftHost, { join, members: named }: Settings, log: Logger): void {
  // The bootstrap record names this node, so it need not be added.
  if (named.some(({ initialStore }) => initialStore !== undefined)) return;
  const members = join ?? named.filter(({ id }) => id !== host.id).map(({ address }) => address);
  for (const { id: member, group, membership } of host.status()) {
    if (membership.members.length > 0) continue;
    const groupFlag = group === DEFAULT_GROUP ? '' : ` --group ${group}`;
    const command = `raftctl add ${member} ${host.address}${groupFlag} --endpoints ${members.join()}`;
    const ifMember = `if this node is a member that lost its disk: raftctl renew ${member}${groupFlag}`;
    log.info({ group, hint: ifMember }, `waits to be added to the cluster: ${command}`);
  }
}

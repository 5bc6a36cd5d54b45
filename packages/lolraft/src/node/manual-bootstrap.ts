import { AbortedError, waitForInit, type RaftStorage, type RestoreSource } from '@lolraft/raft-core';
import { onlyWaitingOr } from '../cluster-check.js';
import type { ClusterIdentity, Membership } from './identity.js';
import type { Network } from './network.js';
import { logOf, type NodeOptions } from './options.js';

export interface WaitDeps {
  readonly network: Network;
  readonly identity: ClusterIdentity;
  readonly storage: RaftStorage;
  readonly restore: RestoreSource | undefined;
}

/**
 * Waits until a node with a new storage has a cluster: by `raftctl init`, or from one of its `members`.
 * @throws {AbortedError} once `signal` fires.
 */
export async function waitForCluster(
  options: NodeOptions,
  { network, identity, storage, restore }: WaitDeps,
  signal: AbortSignal,
): Promise<Membership> {
  const { id, address, members } = network;
  const { cluster: name, credential } = options;
  const log = logOf(options);
  const problems = new Set<string>();
  const clients = onlyWaitingOr(network.clientTransport, credential, (peer) => {
    if (peer.clusterName === name || identity.followsFromOptions(peer.clusterId)) return undefined;
    const other = peer.clusterName === undefined ? 'another service' : `the cluster "${peer.clusterName}"`;
    const problem = `runs ${other}, not "${name}": correct the option members, or stop that node`;
    const line = `${peer.address} ${problem}`;
    if (!problems.has(line)) log(line);
    problems.add(line);
    return problem;
  });
  const endpoint = members.some((member) => member.id === id) ? address : members[0]?.address;
  const command = `raftctl init --endpoints ${endpoint}`;
  const found = await waitForInit({
    id,
    name,
    members,
    storage,
    clients,
    credential,
    restore,
    signal,
    transport: network.newTransport,
    onConflict: ({ message }) => log(message),
    onWaiting: () =>
      log(
        'no member has a cluster yet, or none responds. If this node has lost its data, read ' +
          `docs/runbooks/damaged-directory.md. Only for a new cluster, run once: ${command}`,
      ),
  });
  if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
  // Members have an `initialStore` only if they come from a bootstrap record.
  if (found.members.every(({ initialStore }) => initialStore === undefined))
    log(
      `this node has found its cluster, and waits to be added${restore === undefined ? '' : ', without the backup'}. ` +
        `For a new node, run: raftctl add ${id} ${address}. If ${id} has lost its folder, read ` +
        'docs/runbooks/damaged-directory.md',
    );
  return { ...found, cluster: { ...found.cluster, name } };
}

import { ClosedError, type NodeId, type RaftGroup, type RaftHost } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';

/** The running and the failed groups of a host, without closed ones. */
export function presentGroups(host: RaftHost): RaftGroup[] {
  return [...host.groups.values()].filter(({ failure }) => !(failure instanceof ClosedError));
}

/** The hosts of the other members of these groups. */
export function presentPeers(host: RaftHost, groups: readonly RaftGroup[]): ReadonlySet<NodeId> {
  const peers = new Set<NodeId>();
  for (const group of groups) for (const { id } of group.status().peers) peers.add(hostOfReplica(id));
  peers.delete(host.id);
  return peers;
}

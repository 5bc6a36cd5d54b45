import type { NodeId } from './ids.js';

/**
 * @internal The id of a replica in the configuration of its group. The first replica of a group on a host has the
 * number 0, and the id of the host. A later one has a higher number, as in `n1.17`. So a group can return to a host,
 * though no id of a member is ever used again (rule 11). The id of a host has no dot.
 */
export function replicaId(host: string, replica: number): NodeId {
  return (replica === 0 ? host : `${host}.${replica}`) as NodeId;
}

/** @internal The host on which a member runs. */
export function hostOfReplica(id: string): NodeId {
  const dot = id.indexOf('.');
  return (dot < 0 ? id : id.slice(0, dot)) as NodeId;
}

/** @internal The number of a member among the replicas that its group has had on its host. */
export function numberOfReplica(id: string): number {
  const dot = id.indexOf('.');
  return dot < 0 ? 0 : Number(id.slice(dot + 1));
}

/** @internal The cluster version of a group since which its members may have numbers above 0. */
export const REPLICA_IDS_SINCE = 5;

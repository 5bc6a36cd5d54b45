import { InvalidArgumentError } from './errors.js';
import { nodeId, type NodeId } from './ids.js';

/**
 * @internal The id of a replica in the configuration of its group. The first replica of a group on a host has the
 * number 0, and the id of the host. A later one has a higher number, as in `n1.17`. So a group can return to a host,
 * though a removal is final for an id on one store (rule 11). The id of a host has no dot.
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

/** Whether a member has a number above 0. */
export function isNumbered(id: string): boolean {
  return id.includes('.');
}

const NUMBER = /^[1-9]\d{0,14}$/;
/** The stored name of a replica is two characters longer than its id, and has to be a valid id itself. */
const MAX_NUMBERED_ID = 61;

/** @throws {InvalidArgumentError} unless `id`, of a host or a group, can have a replica with this number above 0. */
export function checkReplicaNumber(id: string, digits: string): void {
  if (!NUMBER.test(digits))
    throw new InvalidArgumentError(
      `${JSON.stringify(`${id}.${digits}`)} is not valid: the number of a replica is a whole number of 1 to 15 digits`,
    );
  if (id.length + 1 + digits.length > MAX_NUMBERED_ID)
    throw new InvalidArgumentError(
      `${id}.${digits} has more than ${MAX_NUMBERED_ID} characters: use a shorter id or a lower number`,
    );
}

/** @internal @throws {InvalidArgumentError} unless `value` is the id of a host, or what `replicaId` makes of one. */
export function memberId(value: string): NodeId {
  if (typeof value !== 'string' || !/\.\d/.test(value)) return nodeId(value);
  const host = nodeId(hostOfReplica(value));
  checkReplicaNumber(host, value.slice(host.length + 1));
  return value as NodeId;
}

/** @internal Resolves a host's id to the only member on that host. Any other id is returned unchanged. */
export function resolveMember(members: readonly { readonly id: NodeId }[], id: NodeId): NodeId {
  const [only, other] = members.filter((member) => hostOfReplica(member.id) === id);
  return only !== undefined && other === undefined ? only.id : id;
}

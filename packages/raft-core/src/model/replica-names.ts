import { InvalidArgumentError } from './errors.js';
import { groupId, type GroupId, type NodeId } from './ids.js';
import { hostOfReplica, numberOfReplica, replicaId } from './replica-ids.js';

// The names of replicas with a number above 0 in storages, snapshot stores and envelopes. Replica 0 has plain names.

/** A stored name is a valid id, so that a storage or a snapshot store needs to know nothing of replicas. */
const SEPARATOR = '_-_';
const STORED_NAME = /^(.+)_-_([1-9]\d{0,14})$/;
const ENVELOPE_GROUP = /^([^.]+)\.(0|[1-9]\d{0,14})\.(0|[1-9]\d{0,14})$/;

/** @internal The name under which a storage has a replica of a group, such as `orders_-_17`. */
export function storedGroupName(group: GroupId, replica: number): GroupId {
  return replica === 0 ? group : (`${group}${SEPARATOR}${replica}` as GroupId);
}

/** @internal The reverse of `storedGroupName`. */
export function parseStoredGroupName(name: GroupId): { readonly group: GroupId; readonly replica: number } {
  const [, group = name, replica = 0] = STORED_NAME.exec(name) ?? [];
  return { group: group as GroupId, replica: Number(replica) };
}

/** @internal A member as a stored vote names it, and as the owner of snapshots, such as `n1_-_17`. */
export function storedMemberName(member: NodeId): NodeId {
  const replica = numberOfReplica(member);
  return replica === 0 ? member : (`${hostOfReplica(member)}${SEPARATOR}${replica}` as NodeId);
}

/** @internal The reverse of `storedMemberName`. */
export function parseStoredMemberName(name: NodeId): NodeId {
  const [, host = name, replica = 0] = STORED_NAME.exec(name) ?? [];
  return replicaId(host, Number(replica));
}

/** @throws {InvalidArgumentError} if the id of a host or a group would be taken for the stored name of a replica. */
export function refuseStoredName(what: 'node' | 'group', id: string): void {
  if (STORED_NAME.test(id))
    throw new InvalidArgumentError(
      `${what} id ${id} ends in "${SEPARATOR}" and a number, which is reserved: change it`,
    );
}

/** @internal The two replicas that a message is between. */
export interface ReplicaRoute {
  readonly group: GroupId;
  readonly from: number;
  readonly to: number;
}

/**
 * The group of an envelope: `group.from.to`, or the plain id between replicas 0. Every transport carries it unchanged,
 * and a build without replica ids has no group of that name.
 */
export function envelopeGroup(group: GroupId, from: number, to: number): GroupId {
  return from === 0 && to === 0 ? group : (`${group}.${from}.${to}` as GroupId);
}

/** @internal The reverse of `envelopeGroup`. */
export function parseEnvelopeGroup(name: string): ReplicaRoute {
  const [, group = name, from = 0, to = 0] = ENVELOPE_GROUP.exec(name) ?? [];
  return { group: group as GroupId, from: Number(from), to: Number(to) };
}

/** @internal @throws {InvalidArgumentError} unless `envelopeGroup` makes `name` of a valid group id. */
export function checkEnvelopeGroup(name: string): GroupId {
  if (!name.includes('.')) return groupId(name);
  const { group, from, to } = parseEnvelopeGroup(name);
  groupId(from === 0 && to === 0 ? name : group);
  return name as GroupId;
}

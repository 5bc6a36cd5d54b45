// Rule 19: the log of a group assigns the numbers of its replicas, and never gives a host the same number twice.
//
// - A new number is above every number in the committed configuration, among its members and its removed ids. The
//   configuration never forgets its highest number (see `recordRemovals`).
// - A forced recovery may drop entries that have assigned numbers. So each era has numbers of its own.
// - Only a host that the group has provably never had gets 0.
import { type Configuration, MAX_REMOVED, membersOf } from './configuration.js';
import { InvalidArgumentError } from './errors.js';
import { nodeId, type GroupId, type NodeId } from './ids.js';
import { checkReplicaNumber, hostOfReplica, numberOfReplica } from './replica-ids.js';

const NUMBERS_PER_ERA = 1e9;

/** A request for a replica on the host `id`. See `RaftGroup.addReplica`. */
export interface ReplicaRequest {
  readonly id: NodeId;
  readonly address: string;
  readonly after?: number;
}

/** @throws {InvalidArgumentError} */
export function replicaRequest(
  host: { readonly id: string; readonly address: string } | undefined,
  after: number | undefined,
): ReplicaRequest {
  if (typeof host?.address !== 'string') throw new InvalidArgumentError('addReplica needs a host as { id, address }');
  const request = { id: nodeId(host.id), address: host.address };
  if (after === undefined) return request;
  if (!Number.isSafeInteger(after) || after < 0)
    throw new InvalidArgumentError(`after must be the number of a replica, an integer from 0, not ${String(after)}`);
  return { ...request, after };
}

/**
 * The number of the host's member, if it has one. An interrupted replacement may have left two: the later one counts.
 * @throws {InvalidArgumentError} if that member cannot serve the request.
 */
export function presentNumber(
  configuration: Configuration,
  { id, address, after }: ReplicaRequest,
): number | undefined {
  const [member] = membersOf(configuration)
    .filter((each) => hostOfReplica(each.id) === id)
    .sort((a, b) => numberOfReplica(b.id) - numberOfReplica(a.id));
  if (member === undefined) return undefined;
  const replica = numberOfReplica(member.id);
  if (after !== undefined && replica <= after)
    throw new InvalidArgumentError(
      `${member.id} is still a member, and ${id} needs a replica after ${after}: ` +
        `remove ${member.id} by changeMembership, then repeat this call`,
    );
  if (member.address !== address)
    throw new InvalidArgumentError(`${member.id} is a member already, at ${member.address}: move it first`);
  return replica;
}

/**
 * The number of a new replica on a host that has no member.
 * @param configuration Committed, and the newest one.
 * @throws {InvalidArgumentError} if the group cannot have that number.
 */
export function nextNumber(
  group: GroupId,
  configuration: Configuration,
  era: number,
  { id, after }: ReplicaRequest,
): number {
  const { removed = [] } = configuration;
  const mayHaveForgotten = era > 0 || removed.length >= MAX_REMOVED;
  if (after === undefined && !mayHaveForgotten && removed.every((each) => hostOfReplica(each) !== id)) return 0;
  const used = [...membersOf(configuration).map((member) => member.id), ...removed].map(numberOfReplica);
  const replica = Math.max(...used, era * NUMBERS_PER_ERA, after ?? 0) + 1;
  // The host would refuse a number that does not fit into the stored name of the group.
  for (const name of [id, group]) checkReplicaNumber(name, String(replica));
  return replica;
}

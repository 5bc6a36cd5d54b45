import type { NodeId } from '@lolraft/raft-core';
import { memberId, parseStoredMemberName, storedMemberName } from '@lolraft/raft-core/client/internal';

// Older clients refuse a response with a dot in an id. So a member such as `n1.17` is `n1_-_17` on the client wire.

/** @throws {InvalidArgumentError} unless `id` is the id of a member. */
export function memberIdToWire(id: string): string {
  return storedMemberName(memberId(id));
}

/** @throws {InvalidArgumentError} unless `name` encodes a valid member id. */
export function memberIdFromWire(name: string): NodeId {
  return memberId(parseStoredMemberName(name as NodeId));
}

import type { NodeId } from '@lolraft/raft-core';
import { hostOfReplica, numberOfReplica } from '@lolraft/raft-core/internal';
import { groupOf, hasLeft, type ShardMap } from '../directory/shard-map.js';

/**
 * Whether a recovery has let the group go on without this member. Terms cannot tell: a group without a survivor may go
 * on at a lower term than it had.
 */
export function isReplacedMember(map: ShardMap, group: string, member: NodeId): boolean {
  const { lostMembers = {}, directory, rebuilt } = map;
  if (Object.hasOwn(lostMembers, group) && lostMembers[group]?.includes(member) === true) return true;
  // If no survivor had a map, the recovery did not know the member ids of the old directory.
  const record = group === directory ? groupOf(map, group) : undefined;
  const replica = numberOfReplica(member);
  return (
    record !== undefined && replica < (rebuilt?.epoch ?? 0) && hasLeft(map, record, hostOfReplica(member), replica)
  );
}

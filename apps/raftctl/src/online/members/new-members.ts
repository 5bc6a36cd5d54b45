import type { Connection } from '@lolraft/cli';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { hostOfReplica, memberId } from '@lolraft/raft-core/internal';
import { hostsOf } from '@lolraft/sharding/internal';
import { healthIfSharded } from '../shards/has-shards.js';

/**
 * A host creates the replica of a later shard only if the map places it there. Any other member would never get data.
 * @throws {InvalidArgumentError} if one of the hosts would be such a member.
 */
export async function checkNewMembers(connection: Connection, ids: readonly string[]): Promise<void> {
  const { map } = (await healthIfSharded(connection)) ?? {};
  const { group } = connection;
  const record = map !== undefined && group !== map.first && group !== map.directory ? map.groups[group] : undefined;
  const unplaced = ids.find((id) => record !== undefined && !hostsOf(record).includes(hostOfReplica(memberId(id))));
  if (unplaced !== undefined)
    throw new InvalidArgumentError(
      `the map does not place ${group} on ${unplaced}, so ${unplaced} would get no replica of it. ` +
        'Replicas of shards move by "raftctl shards apply", "remove" and "replace"',
    );
}

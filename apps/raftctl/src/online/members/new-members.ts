import type { Connection } from '@lolraft/cli';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { hostOfReplica, memberId, forwarded } from '@lolraft/raft-core/internal';
import { hostsOf, ShardAdmin } from '@lolraft/sharding';

/**
 * A host creates the replica of a later shard only if the map places it there. Any other member would never get data.
 * @throws {InvalidArgumentError} if one of the hosts would be such a member.
 */
export async function checkNewMembers(connection: Connection, ids: readonly string[]): Promise<void> {
  await using admin = new ShardAdmin(forwarded(connection));
  const { map } = (await admin.healthIfSharded()) ?? {};
  const { group } = connection;
  const record = map !== undefined && group !== map.first && group !== map.directory ? map.groups[group] : undefined;
  const unplaced = ids.find((id) => record !== undefined && !hostsOf(record).includes(hostOfReplica(memberId(id))));
  if (unplaced !== undefined)
    throw new InvalidArgumentError(
      `the map does not place ${group} on ${unplaced}, so ${unplaced} would get no replica of it. ` +
        'Replicas of shards move by "raftctl shards apply", "remove" and "replace"',
    );
}

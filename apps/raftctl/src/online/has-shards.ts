import type { Connection } from '@lolraft/cli-kit';
import { ShardAdmin } from '@lolraft/sharding';

/** Asks any endpoint, also one that has no replica of the directory or of the first group. */
export async function hasShards(connection: Connection): Promise<boolean> {
  await using admin = new ShardAdmin(connection);
  return (await admin.healthIfSharded()) !== undefined;
}

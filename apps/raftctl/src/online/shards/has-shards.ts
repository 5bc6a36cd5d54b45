import type { Connection } from '@lolraft/cli';
import { type ServiceHealth, ShardAdmin } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';

/** Works through any endpoint, even one without a replica of the directory or of the first group. */
export async function healthIfSharded(connection: Connection): Promise<ServiceHealth | undefined> {
  await using admin = new ShardAdmin(forwarded(connection));
  return await admin.healthIfSharded();
}

export async function hasShards(connection: Connection): Promise<boolean> {
  return (await healthIfSharded(connection)) !== undefined;
}

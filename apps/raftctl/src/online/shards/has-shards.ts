import type { Connection } from '@lolraft/cli';
import { type ServiceHealth, ShardAdmin } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';

/** Works through any endpoint, even one without a replica of the directory or of the first group. */
export async function healthIfSharded(connection: Connection): Promise<ServiceHealth | undefined> {
  await using admin = new ShardAdmin(forwarded(connection));
  return await admin.healthIfSharded();
}

export async function hasShards(connection: Connection): Promise<boolean> {
  return (await healthIfSharded(connection)) !== undefined;
}

/** Warns that the output covers one group. Without `--group`, it could be mistaken for the entire service. */
export async function noteOneGroup({ connection, namedGroup, json, terminal }: OnlineCall): Promise<void> {
  if (namedGroup === undefined && !json && (await hasShards(connection)))
    terminal.note(`raftctl: this is only about group ${connection.group}: name another one with --group`);
}

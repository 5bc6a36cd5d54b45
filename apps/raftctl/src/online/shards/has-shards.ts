import type { Connection } from '@lolraft/cli';
import { ShardAdmin } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';

/** Works through any endpoint, even one without a replica of the directory or of the first group. */
export async function hasShards(connection: Connection): Promise<boolean> {
  await using admin = new ShardAdmin(forwarded(connection));
  return (await admin.healthIfSharded()) !== undefined;
}

/** Warns that the output covers one group. Without `--group`, it could be mistaken for the entire service. */
export async function noteOneGroup({ connection, namedGroup, json, terminal }: OnlineCall): Promise<void> {
  if (namedGroup === undefined && !json && (await hasShards(connection)))
    terminal.note(`raftctl: this is only about group ${connection.group}: name another one with --group`);
}

import type { Connection } from '@lolraft/cli-kit';
import { ShardAdmin } from '@lolraft/sharding';
import type { OnlineCall } from '../command.js';

/** Asks any endpoint, also one that has no replica of the directory or of the first group. */
export async function hasShards(connection: Connection): Promise<boolean> {
  await using admin = new ShardAdmin(connection);
  return (await admin.healthIfSharded()) !== undefined;
}

/** Without `--group`, what a command says of one group could pass for a statement about the whole service. */
export async function noteOneGroup({ connection, namedGroup, json, terminal }: OnlineCall): Promise<void> {
  if (namedGroup === undefined && !json && (await hasShards(connection)))
    terminal.note(`raftctl: this is only about group ${connection.group}: name another one with --group`);
}

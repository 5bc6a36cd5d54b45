import {
  asOnlyGroup,
  checkNodeFlags,
  groupSource,
  type NodeFlags,
  saveSnapshot,
  showSnapshot,
  WAIT_MS,
} from '@lolraft/cli/backup/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { ShardClient } from '@lolraft/sharding';
import { requestBackup, openShardState, saveBackup } from '@lolraft/sharding/internal';
import { forwarded } from '@lolraft/raft-core/internal';
import type { Call, OnlineCall } from '../command.js';
import { hasShards } from './shards/has-shards.js';
import { saveAllGroups } from './save-groups.js';
import { isKeyValueServer } from './key-value-server.js';

/** Reads a state to its end, which verifies its checksums. raftctl does not know the app, so it only counts bytes. */
async function countBytes(state: AsyncIterable<Uint8Array>): Promise<{ readonly bytes: number }> {
  let bytes = 0;
  for await (const piece of state) bytes += piece.length;
  return { bytes };
}

/** Like `countBytes`, but rejects the state of a shard. A host without a map does not report that it has shards. */
async function countUnsharded(state: AsyncIterable<Uint8Array>): Promise<{ readonly bytes: number }> {
  const { shard, app, close } = await openShardState(state);
  if (shard === undefined) return countBytes(app);
  await close();
  throw oneGroupOnly();
}

function oneGroupOnly(): InvalidArgumentError {
  return new InvalidArgumentError(
    'this cluster has shards, and one node saves one group: name that with --group, ' +
      'or save all shards through a host ' +
      'that has the map, without --node',
  );
}

type SaveCall = OnlineCall<NodeFlags & { readonly force?: true }>;

export async function save(call: SaveCall, file: string): Promise<number> {
  const { client, connection, namedGroup, options } = call;
  checkNodeFlags(options);
  const saving = { ...call, program: 'raftctl', timeout: call.namedTimeout ?? WAIT_MS };
  const source = (): ReturnType<typeof groupSource> => groupSource(client, connection, options);
  if (namedGroup !== undefined) return saveSnapshot(saving, file, await source(), countBytes);
  const target = options.node === undefined ? connection : { ...connection, endpoints: [options.node] };
  if (!(await hasShards(target))) {
    const ofAll = await saveAllGroups(call, [saving, file, countUnsharded]);
    return ofAll ?? saveSnapshot(saving, file, asOnlyGroup(await source(), connection, options), countUnsharded);
  }
  if (options.node !== undefined) throw oneGroupOnly();
  // Its leases span shards, so only kvs can join them.
  if (await isKeyValueServer(client))
    return saveSnapshot(saving, file, (reading) => requestBackup(client, reading), countBytes);
  await using shards = new ShardClient(forwarded(connection));
  return await saveSnapshot(saving, file, ({ folder: _, ...reading }) => saveBackup(shards, reading), countBytes);
}

export function info(call: Call, file: string): Promise<number> {
  return showSnapshot(call, file, countBytes);
}

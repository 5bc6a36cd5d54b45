import { EXIT, table } from '@lolraft/cli';
import {
  freshSnapshot,
  inspectFile,
  Interruption,
  nodeOf,
  progress,
  saveFile,
  STANDARD_OUTPUT,
  WAIT_MS,
} from '@lolraft/cli/backup';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { openShardState, saveBackup, ShardClient } from '@lolraft/sharding';
import type { Call, OnlineCall } from '../command.js';
import { hasShards } from './shards/has-shards.js';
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

type SaveCall = OnlineCall<{ readonly node?: string; readonly force?: true }>;

export async function save(call: SaveCall, file: string): Promise<number> {
  const { connection, namedGroup, options } = call;
  if (namedGroup !== undefined) return saveGroup(call, file, countBytes);
  const target = options.node === undefined ? connection : { ...connection, endpoints: [options.node] };
  if (!(await hasShards(target))) return saveGroup(call, file, countUnsharded);
  if (options.node !== undefined) throw oneGroupOnly();
  // Its leases span shards, so only kvs can join them.
  if (await isKeyValueServer(call.client))
    throw new InvalidArgumentError('this cluster has shards, and is a key-value server: run "kvs snapshot save"');
  return saveShards(call, file);
}

async function saveGroup(call: SaveCall, file: string, readState: typeof countBytes): Promise<number> {
  const { client, options, terminal } = call;
  const node = await nodeOf(client, options);
  const { divergence } = await client.status(node);
  if (divergence !== undefined)
    terminal.note(`raftctl: warning: this backup may have a wrong state: ${divergence.message}`);
  using interruption = new Interruption();
  const parts = freshSnapshot(client, node, { timeout: call.namedTimeout ?? WAIT_MS, signal: interruption.signal });
  return report(call, { node, ...(await saveFile(file, parts, readState, options.force === true, progress)) });
}

async function saveShards(call: SaveCall, file: string): Promise<number> {
  const { connection, options, terminal, namedTimeout: timeout = WAIT_MS } = call;
  await using shards = new ShardClient(connection);
  using interruption = new Interruption();
  const parts = saveBackup(shards, {
    timeout,
    signal: interruption.signal,
    onProgress: (done, all) => terminal.progress(`${done} of ${all} shards`),
    onDivergence: (text) => terminal.note(`raftctl: warning: this backup may have a wrong state: ${text}`),
  });
  const saving = saveFile(file, parts, countBytes, options.force === true, () => undefined);
  return report(call, await saving.finally(() => terminal.progress(undefined)));
}

function report({ json, terminal }: Call, saved: { node?: string; file: string; index: number; size: number }): number {
  const { file, index, size } = saved;
  const line = json ? JSON.stringify(saved) : `${file}: index ${index}, ${size} bytes`;
  if (file === STANDARD_OUTPUT) terminal.note(line);
  else terminal.print(line);
  return EXIT.ok;
}

export async function info(call: Call, file: string): Promise<number> {
  const { cluster, group, index, term, configuration, counts } = await inspectFile(file, countBytes);
  const facts = { cluster, group, index, term, ...counts };
  const members = configuration.voters.map(({ id, address }) => ({ id, address }));
  call.show(
    () =>
      table([
        ...Object.entries(facts).map(([name, value]) => [name, String(value)]),
        ['members', members.map(({ id, address }) => `${id} at ${address}`).join(', ')],
      ]),
    () => ({ file, ...facts, members }),
  );
  return EXIT.ok;
}

import { EXIT, table } from '@lolraft/cli-kit';
import {
  fresh,
  inspectFile,
  Interruption,
  nodeOf,
  progress,
  saveFile,
  STANDARD_OUTPUT,
  WAIT_MS,
} from '@lolraft/node-kit/backup';
import { RaftClient } from '@lolraft/raft-client';
import { InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import { DIRECTORY } from '@lolraft/sharding';
import type { Call, OnlineCall } from '../command.js';

/** Reads a state to its end, which verifies its checksums. raftctl does not know the app, so it only counts bytes. */
async function countBytes(state: AsyncIterable<Uint8Array>): Promise<{ readonly bytes: number }> {
  let bytes = 0;
  for await (const piece of state) bytes += piece.length;
  return { bytes };
}

/** A snapshot holds one group. It must not pass for the backup of a cluster whose data is in many. */
async function refuseShards({ connection }: OnlineCall, node: string): Promise<void> {
  await using directory = new RaftClient({ ...connection, group: DIRECTORY });
  try {
    await directory.status(node);
  } catch (error) {
    if (error instanceof RaftError && error.code === 'GROUP_NOT_FOUND') return;
    throw error;
  }
  throw new InvalidArgumentError(
    'this cluster has shards, and a snapshot holds one group: name it with --group, or for kvs run "kvs snapshot save"',
  );
}

export async function save(
  call: OnlineCall<{ readonly node?: string; readonly force?: true }>,
  file: string,
): Promise<number> {
  const { client, options, terminal } = call;
  const node = await nodeOf(client, options);
  if (call.namedGroup === undefined) await refuseShards(call, node);
  const { divergence } = await client.status(node);
  if (divergence !== undefined)
    terminal.note(`raftctl: warning: this backup may have a wrong state: ${divergence.message}`);
  using interruption = new Interruption();
  const parts = fresh(client, node, { timeout: call.namedTimeout ?? WAIT_MS, signal: interruption.signal });
  const saved = await saveFile(file, parts, countBytes, options.force === true, progress);
  const line = call.json ? JSON.stringify({ node, ...saved }) : `${file}: index ${saved.index}, ${saved.size} bytes`;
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

// A bundle is a backup with the entries after it, as one stream. Only a node has the code to turn it into a backup.
// It is one line with two numbers, the backup, and batches of entries, each after its length.
import { createReadStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import { CorruptionError, EntryBatch } from '@lolraft/raft-core';
import { ChunkReader } from '@lolraft/raft-core/internal';
import { readBackupFile } from '../backup/read-backup-file.js';

const HEADER = /^lol bundle 1 (\d{1,16}) (\d{1,16})\n/;
const MAX_HEADER_BYTES = 64;
const LENGTH_BYTES = 4;

interface BundleHeader {
  readonly backupBytes: number;
  readonly lastIndex: number;
}

export interface Bundle extends BundleHeader {
  /** See `readBackupFile`. */
  backup(): AsyncIterable<Uint8Array>;
  /** @param after the index of the backup. @throws {CorruptionError} from the iteration. */
  entries(after: number): AsyncIterable<EntryBatch>;
}

export async function* encodeBundle(
  { backupBytes, lastIndex }: BundleHeader,
  backup: AsyncIterable<Uint8Array>,
  batches: AsyncIterable<EntryBatch>,
): AsyncGenerator<Uint8Array, void> {
  yield Buffer.from(`lol bundle 1 ${backupBytes} ${lastIndex}\n`);
  yield* backup;
  for await (const { bytes } of batches) {
    const length = Buffer.alloc(LENGTH_BYTES);
    length.writeUInt32LE(bytes.length);
    yield length;
    // A message has a limited size.
    for (let at = 0; at < bytes.length; at += 2 ** 20) yield bytes.subarray(at, at + 2 ** 20);
  }
}

/** Undefined if the file is something else. */
export async function openBundle(file: string): Promise<Bundle | undefined> {
  const [line, ...numbers] = HEADER.exec(await text(createReadStream(file, { end: MAX_HEADER_BYTES }))) ?? [];
  if (line === undefined) return undefined;
  const [backupBytes = 0, lastIndex = 0] = numbers.map(Number);
  const logStart = line.length + backupBytes;
  return {
    backupBytes,
    lastIndex,
    backup: () => readBackupFile(file, line.length, logStart),
    async *entries(after) {
      const stream = createReadStream(file, { start: logStart });
      const reader = new ChunkReader(stream[Symbol.asyncIterator]() as AsyncIterator<Uint8Array>);
      try {
        for (let next = after + 1; next <= lastIndex; ) {
          const head = Buffer.from(await reader.take(LENGTH_BYTES));
          const batch = EntryBatch.decode(
            next,
            await reader.take(head.length < LENGTH_BYTES ? 0 : head.readUInt32LE()),
          );
          if (batch.count === 0) throw new CorruptionError(`the entries end before ${next}`);
          yield batch;
          next = batch.lastIndex + 1;
        }
      } finally {
        stream.destroy();
      }
    },
  };
}

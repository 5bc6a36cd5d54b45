// A plain SQLite file with the tasks of a backup, as a client sends them (format 1): one line with the size of the
// file, the file, and a backup. An older node takes this for a damaged backup, so it cannot drop the tasks silently.
import { createReadStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { readBackupFile } from './read-backup-file.js';

const LINE = /^lol tasks 1 (\d{1,15})\n/;
const MAX_LINE_BYTES = 32;

/** The parts of a file that `withTasks` has made. */
export interface ImportParts {
  readonly database: () => AsyncIterable<Uint8Array>;
  readonly tasks: () => AsyncIterable<Uint8Array>;
}

/** @throws {InvalidArgumentError} unless `database` has `size` bytes. */
export async function* withTasks(
  database: AsyncIterable<Uint8Array>,
  size: number,
  tasks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void> {
  yield Buffer.from(`lol tasks 1 ${size}\n`);
  let sent = 0;
  for await (const chunk of database) {
    sent += chunk.length;
    yield chunk;
  }
  if (sent !== size)
    throw new InvalidArgumentError('the database has changed while it was read: stop the program that writes to it');
  yield* tasks;
}

/** Undefined for any other file. */
export async function importPartsOf(file: string): Promise<ImportParts | undefined> {
  const [line, size] = LINE.exec(await text(createReadStream(file, { end: MAX_LINE_BYTES }))) ?? [];
  if (line === undefined) return undefined;
  const end = line.length + Number(size);
  return { database: () => readBackupFile(file, line.length, end), tasks: () => readBackupFile(file, end) };
}

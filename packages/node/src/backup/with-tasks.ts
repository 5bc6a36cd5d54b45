// A plain SQLite file and what becomes of its tasks, as a client sends them. An older node takes either format for a
// damaged backup, so it cannot ignore them silently.
// - Format 1: one line with the size of the file, the file, and a backup that has the tasks.
// - Format 2: one line with the choice for the tasks of an export, and the file.
import { createReadStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { readBackupFile } from './read-backup-file.js';

const LINE = /^lol tasks 1 (\d{1,15})\n/;
const CHOICE_LINE = /^lol tasks 2 (keep|drop)\n/;
const MAX_LINE_BYTES = 32;

export type TaskChoice = 'keep' | 'drop';

/** The parts of a file that `withTasks` or `withTaskChoice` has made. */
export interface ImportParts {
  readonly database: () => AsyncIterable<Uint8Array>;
  readonly tasks: TaskChoice | (() => AsyncIterable<Uint8Array>);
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

export async function* withTaskChoice(
  database: AsyncIterable<Uint8Array>,
  choice: TaskChoice,
): AsyncGenerator<Uint8Array, void> {
  yield Buffer.from(`lol tasks 2 ${choice}\n`);
  yield* database;
}

/** Splits a file that `withTasks` or `withTaskChoice` has made. Undefined for any other file. */
export async function importPartsOf(file: string): Promise<ImportParts | undefined> {
  const head = await text(createReadStream(file, { end: MAX_LINE_BYTES }));
  const [choiceLine, choice] = CHOICE_LINE.exec(head) ?? [];
  if (choiceLine !== undefined)
    return { database: () => readBackupFile(file, choiceLine.length), tasks: choice as TaskChoice };
  const [line, size] = LINE.exec(head) ?? [];
  if (line === undefined) return undefined;
  const end = line.length + Number(size);
  return { database: () => readBackupFile(file, line.length, end), tasks: () => readBackupFile(file, end) };
}

import { createReadStream } from 'node:fs';
import { access, constants } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import {
  changeSnapshot,
  InvalidArgumentError,
  RaftError,
  RESTORE_GAP,
  type MaybePromise,
  type RestoreSource,
  StorageFullError,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import {
  errorMessage,
  RESTORE_LABEL,
  scanResource,
  openResource,
  type ResourceHeader,
} from '@lolraft/raft-core/internal';
import { readBackupFile } from './read-backup-file.js';
import { type ImportParts, importPartsOf } from './with-tasks.js';

/**
 * The gap between the term of a backup and that of the restored cluster. Terms serve as fencing tokens, so no term of
 * the old cluster may be reused. At one election a second, the gap lasts for 136 years.
 */
const TERM_GAP = 2 ** 32;

type StateCheck = (snapshot: StoredSnapshot) => MaybePromise<unknown>;

const SQLITE_HEADER = 'SQLite format 3\0';

/** @throws {RaftError} if the file cannot be read. */
export async function isSqliteFile(file: string): Promise<boolean> {
  const read = (): Promise<string> => text(createReadStream(file, { end: SQLITE_HEADER.length - 1 }));
  return (await step(`${file} cannot be read`, read)) === SQLITE_HEADER;
}

/**
 * Verifies a backup, and returns it as the first snapshot of a new cluster.
 * @param importFile converts a plain SQLite file into a backup, and returns its path, if the app has a database.
 * @throws as `verifyBackup`.
 */
export async function openBackup(
  source: string,
  checkState: StateCheck,
  importFile?: (file: string, parts: ImportParts | undefined) => MaybePromise<string | undefined>,
): Promise<RestoreSource> {
  const parts = await step(`${source} cannot be read`, () => importPartsOf(source));
  const isPlain = parts !== undefined || (await isSqliteFile(source));
  const file = isPlain ? await step(`${source} cannot be imported`, () => importFile?.(source, parts)) : source;
  if (file === undefined)
    throw new InvalidArgumentError(
      `${RESTORE_LABEL}${source} is a SQLite database, so the app needs state: sqlite(schema)`,
    );
  await verifyBackup(file, checkState);
  return () =>
    changeSnapshot(readBackupFile(file), {
      index: (original) => original + RESTORE_GAP,
      term: (original) => original + TERM_GAP,
    });
}

/**
 * Reads a backup before anything is stored, so that a wrong file leaves the data directory usable.
 * @param checkState throws if the app cannot start from this state.
 * @throws {RaftError} if the file is unreadable, damaged, or of another app.
 */
export async function verifyBackup(file: string, checkState: StateCheck): Promise<void> {
  async function* read(): AsyncGenerator<Uint8Array, void, undefined> {
    yield* (await openResource(readBackupFile(file))).state;
  }
  await step(`${file} cannot be read`, () => access(file, constants.R_OK));
  const { index, term, time } = await step(`${file} is not a complete backup`, () =>
    verifyBackupBytes(readBackupFile(file)),
  );
  await step(`${file} is not a backup of this app`, () => checkState({ index, term, time, read }));
}

/** Reads a backup completely, which checks its checksums. @throws {CorruptionError} */
export async function verifyBackupBytes(source: AsyncIterable<Uint8Array>): Promise<ResourceHeader> {
  const { header, state } = await scanResource(source);
  for await (const _ of state);
  return header;
}

export async function step<T>(failure: string, run: () => MaybePromise<T>): Promise<T> {
  try {
    return await run();
  } catch (cause) {
    // A full disk says nothing about the backup.
    if (cause instanceof StorageFullError) throw cause;
    const code = cause instanceof RaftError ? cause.code : 'INVALID_ARGUMENT';
    throw new RaftError(code, `${RESTORE_LABEL}${failure}: ${errorMessage(cause)}`, { cause });
  }
}

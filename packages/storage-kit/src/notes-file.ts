import { readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { StorageFailedError, StorageFullError } from '@lolraft/raft-core';
import { errorCode, isDiskFull } from './errors.js';
import { replaceFile } from './retrying.js';

/** Both storages use this file, in the same format, so a conversion does not touch it. */
export const NOTES_FILE = 'notes';

/** @throws {StorageFailedError} */
export async function readNotesFile(directory: string): Promise<{ readonly notes?: Uint8Array }> {
  const file = path.join(directory, NOTES_FILE);
  try {
    return { notes: new Uint8Array(await readFile(file)) };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return {};
    throw new StorageFailedError(`${file} cannot be read: ${errorCode(error) ?? String(error)}`, error);
  }
}

/** @throws {StorageFullError} if the disk is full. */
export async function writeNotesFile(directory: string, notes: Uint8Array): Promise<void> {
  const file = path.join(directory, NOTES_FILE);
  try {
    await replaceFile(file, notes);
  } catch (error) {
    if (!isDiskFull(error)) throw error;
    await rm(`${file}.new`, { force: true });
    throw new StorageFullError(`${file} cannot be written because its disk is full`);
  }
}

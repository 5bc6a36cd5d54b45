import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { IdentityMismatchError, RaftError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { Stores } from './stores.js';

/** The id of a restored cluster, or of one from `raftctl init`, does not show its name. So its folders record it. */
const FILE = 'cluster-name';

/**
 * Folders of older builds and of `raftctl recover` have no name, and pass.
 * @returns Whether the folder has a name.
 * @throws {IdentityMismatchError} if the folder was made for another cluster name.
 */
export async function checkFolderName({ folder, name: what }: Stores, name: string): Promise<boolean> {
  if (folder === undefined) return false;
  const file = path.join(folder, FILE);
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw failure(file, error);
  });
  if (text === undefined) return false;
  if (text.trim() !== name)
    throw new IdentityMismatchError(
      `${what} was made with another cluster name: ${file} has ${JSON.stringify(text.trim())}, ` +
        `not "${name}". Change the option cluster or folder`,
    );
  return true;
}

/** Call it before a new folder gets its first data. @throws {RaftError} */
export async function recordFolderName({ folder }: Stores, name: string): Promise<void> {
  if (folder === undefined) return;
  const file = path.join(folder, FILE);
  await writeFile(file, `${name}\n`, { flush: true, mode: 0o600 }).catch((error: unknown) => {
    throw failure(file, error);
  });
}

function failure(file: string, cause: unknown): RaftError {
  const message = `${file} cannot be used, so check its disk and its permissions: ${errorMessage(cause)}`;
  return new RaftError('STORAGE_FAILED', message, { cause });
}

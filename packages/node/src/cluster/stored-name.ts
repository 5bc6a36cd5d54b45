// The id of a restored cluster, or of one from `raftctl init`, does not show its name. So its folders record it.
// A second line has the token, if the cluster has one.
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { RaftError } from '@lolraft/raft-core';
import { errorMessage, type StartFacts } from '@lolraft/raft-core/internal';
import { errorCode } from '@lolraft/storage-kit';
import { writeSyncedFile } from '@lolraft/storage-kit/internal';

const FILE = 'cluster-name';

/** Reads name and token. Empty for a folder without a name, such as one of `raftctl recover`. @throws {RaftError} */
export async function readStoredName(folder: string): Promise<Pick<StartFacts, 'storedName' | 'storedToken'>> {
  const file = path.join(folder, FILE);
  const text = await readFile(file, 'utf8').catch((error: unknown) => {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw failure(file, error);
  });
  // A crash during the write can leave the file empty.
  const [storedName, storedToken] = (text ?? '').split('\n').map((line) => line.trim() || undefined);
  return { storedName, storedToken };
}

/** Writes the cluster's name and token. Call it before a new folder gets its first data. @throws {RaftError} */
export async function writeStoredName(folder: string, name: string, token: string | undefined): Promise<void> {
  const file = path.join(folder, FILE);
  await writeSyncedFile(file, token === undefined ? `${name}\n` : `${name}\n${token}\n`, 0o600).catch(
    (error: unknown) => {
      throw failure(file, error);
    },
  );
}

function failure(file: string, cause: unknown): RaftError {
  const message = `${file} cannot be used, so check its disk and its permissions: ${errorMessage(cause)}`;
  return new RaftError('STORAGE_FAILED', message, { cause });
}

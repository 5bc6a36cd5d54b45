import { stat } from 'node:fs/promises';
import { clusterId, CorruptionError, DEFAULT_GROUP, nodeId } from '@lolraft/raft-core';
import {
  readResourceHeader,
  BLANK_CONFIGURATION,
  encodeResource,
  type ResourceHeader,
} from '@lolraft/raft-core/internal';
import type { AppBackup, ImportedBackup } from './app-backup.js';
import { withFileError, readFile } from './read-file.js';

/** A placeholder header, since an imported state has no Raft log. A restore replaces the cluster and the members. */
const HEADER: ResourceHeader = {
  cluster: clusterId('0'.repeat(32)),
  group: DEFAULT_GROUP,
  index: 1,
  term: 1,
  time: 0,
  configurationIndex: 0,
  configuration: { ...BLANK_CONFIGURATION, voters: [{ id: nodeId('imported'), address: 'imported' }] },
};

/**
 * Imports a backup in another format. @returns undefined if the file is a lol snapshot, or is not a regular file.
 * @throws {CorruptionError} if it is neither a lol snapshot nor a backup that the app can import.
 * @throws {LocalFileError | RaftError}
 */
export async function importFile(
  file: string,
  backup: AppBackup | undefined,
  hasShards = false,
): Promise<ImportedBackup | undefined> {
  // A pipe can be read only once.
  if (!(await withFileError(`${file} cannot be read`, stat(file))).isFile()) return undefined;
  // The snapshot format is tried first, because a value in a snapshot may look like a format that the app imports.
  const problem = await problemAsSnapshot(file);
  if (problem === undefined) return undefined;
  const imported = await backup?.import?.(file, hasShards);
  if (imported !== undefined) return imported;
  const others = backup?.importedFiles === undefined ? '' : `, or ${backup.importedFiles}`;
  throw new CorruptionError(
    `${file} is not a readable backup: ${problem.message}. Name a file of "snapshot save"${others}. ` +
      'Unpack it first if it is compressed',
    problem,
  );
}

/** Why the file does not begin as a snapshot; undefined if it does. */
async function problemAsSnapshot(file: string): Promise<CorruptionError | undefined> {
  try {
    await readResourceHeader(readFile(file));
    return undefined;
  } catch (error) {
    if (error instanceof CorruptionError) return error;
    throw error;
  }
}

/** The bytes of a snapshot that has an imported state. */
export function asSnapshot({ state }: ImportedBackup): AsyncIterable<Uint8Array> {
  return encodeResource(HEADER, [], state);
}

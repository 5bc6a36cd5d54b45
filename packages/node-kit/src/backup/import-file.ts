import { stat } from 'node:fs/promises';
import {
  BLANK_CONFIGURATION,
  clusterId,
  CorruptionError,
  DEFAULT_GROUP,
  encodeResource,
  nodeId,
  openResource,
  type ResourceHeader,
} from '@lolraft/raft-core';
import type { AppBackup, ImportedBackup } from './app-backup.js';
import { onFile, readFile } from './read-file.js';

/** An imported state comes from no log of lol. A restore replaces the cluster and the members. */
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
 * @returns undefined unless the file is a backup of another product that the app can import.
 * @throws {LocalFileError | RaftError}
 */
export async function importFile(file: string, backup: AppBackup | undefined): Promise<ImportedBackup | undefined> {
  if (backup?.import === undefined) return undefined;
  // A pipe can be read only once.
  if (!(await onFile(`${file} cannot be read`, stat(file))).isFile()) return undefined;
  // Our own format comes first, because a value in a snapshot may look like the other one.
  return (await beginsAsSnapshot(file)) ? undefined : backup.import(file);
}

async function beginsAsSnapshot(file: string): Promise<boolean> {
  try {
    await (await openResource(readFile(file))).close();
    return true;
  } catch (error) {
    // If the app does not know the file either, the caller reads it and gets this error again.
    if (error instanceof CorruptionError) return false;
    throw error;
  }
}

/** The bytes of a snapshot that has an imported state. */
export function asSnapshot({ state }: ImportedBackup): AsyncIterable<Uint8Array> {
  return encodeResource(HEADER, [], state);
}

import { existsSync, realpathSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { openStorage } from '@lolraft/data-directory';
import { InvalidArgumentError, type RaftStorage, type SnapshotStore } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { MemoryStorage } from '@lolraft/storage-memory';
import type { CheckedOptions } from './options.js';

/** The log and the snapshots of a node. */
export interface Stores {
  readonly storage: RaftStorage;
  readonly snapshots: SnapshotStore;
  /** The folder of the storage; undefined if that is in memory, or the program's own. */
  readonly folder: string | undefined;
  /** The same, but also for a storage of lol that the program has opened. */
  readonly directory: string | undefined;
  /** Names the storage in messages. */
  readonly name: string;
  /** Deletes the temporary snapshots of a storage in memory. Call it after both stores are closed. */
  readonly removeTemporary: () => Promise<void>;
}

/** The file that marks a folder of the development mode. */
export const DEVELOPMENT_MARKER = 'lol-development';

export function dataDirectoryOf({ folder, cluster }: CheckedOptions, id: string): string {
  return folder ?? path.join('data', cluster, id);
}

/** @throws {RaftError} */
export async function openStores(options: CheckedOptions, id: string): Promise<Stores> {
  const { storage: choice } = options;
  const folder = dataDirectoryOf(options, id);
  if (existsSync(path.join(folder, DEVELOPMENT_MARKER)))
    throw new InvalidArgumentError(`${folder} is a development folder: pass dev: true, or use another folder`);
  const storage = await storageOf(choice, folder);
  const isTemporary = choice === 'memory' && options.snapshots === undefined;
  const snapshotFolder = isTemporary ? await mkdtemp(path.join(tmpdir(), 'lolraft-')) : path.join(folder, 'snapshots');
  const hasFolder = choice !== 'memory' && typeof choice !== 'object';
  const { storeDirectory: directory } = storage as { readonly storeDirectory?: string };
  if (
    directory !== undefined &&
    !hasFolder &&
    (options.folder ?? options.snapshots) === undefined &&
    !isSameFolder(directory, folder)
  )
    options.log(
      `the log is in ${directory}, but its snapshots are in ${folder}. A node needs both: see the option folder`,
    );
  return {
    directory: hasFolder ? folder : directory,
    storage,
    snapshots: options.snapshots ?? new FsSnapshots(snapshotFolder),
    folder: hasFolder ? folder : undefined,
    name: hasFolder ? `the folder ${folder}` : 'the storage',
    removeTemporary: async () => {
      if (isTemporary) await rm(snapshotFolder, { recursive: true, force: true });
    },
  };
}

async function storageOf(choice: CheckedOptions['storage'], folder: string): Promise<RaftStorage> {
  if (choice === 'memory') return new MemoryStorage();
  return typeof choice === 'object' ? choice : await openStorage(folder, { storage: choice });
}

function isSameFolder(existing: string, other: string): boolean {
  return existsSync(other) && realpathSync(existing) === realpathSync(other);
}

import { cp, rm } from 'node:fs/promises';
import path from 'node:path';
import { DamagedDirectoryError, type DirectoryFormat, type StoreInspection } from '@lolraft/raft-core';
import { closeStore, openStore } from '../open-store.js';
import { RocksStorage } from '../rocks-storage.js';
import { replaceEntry } from './replace-entry.js';
import { StoreInspector } from './store-inspector.js';

const WRITE_BUFFER_BYTES = 4 * 1024 * 1024;

/** The data directory format of `RocksStorage`. */
export const rocksdbFormat: DirectoryFormat = {
  name: 'rocksdb',
  files: ['STORE', 'hardstate', 'db', 'FORMATTING'],
  open: (directory, options) => RocksStorage.open(directory, options),
  async succeed(directory, origin) {
    await closeStore(await openStore(directory, WRITE_BUFFER_BYTES, true, origin));
  },
  inspect: (directory, scratchDirectory) =>
    scratchDirectory === undefined ? StoreInspector.open(directory) : inspectCopy(directory, scratchDirectory),
  replaceEntry,
};

/** Inspects a copy, because opening RocksDB deletes an unreadable log record and everything after it. */
async function inspectCopy(directory: string, scratchDirectory: string): Promise<StoreInspection> {
  const remove = (): Promise<void> => rm(scratchDirectory, { recursive: true, force: true });
  try {
    // Throws if the directory is in use or holds no store.
    await (await StoreInspector.open(directory).catch(unlessDamaged))?.close();
    // The copy of a symbolic link would lead RocksDB to the original.
    const filter = (from: string): boolean => from === directory || !/^(snapshots$|LOCK-)/.test(path.basename(from));
    await cp(directory, scratchDirectory, { recursive: true, dereference: true, filter });
    const copy = await StoreInspector.open(scratchDirectory, { isCopy: true });
    const close = async (): Promise<void> => {
      await copy.close();
      await remove();
    };
    return {
      path: directory,
      store: copy.store,
      identity: copy.identity,
      groups: copy.groups,
      problems: copy.problems.map((problem) => problem.replaceAll(copy.path, directory)),
      entries: (group, from, to) => copy.entries(group, from, to),
      close,
      [Symbol.asyncDispose]: close,
    };
  } catch (error) {
    await remove();
    throw error;
  }
}

function unlessDamaged(error: unknown): undefined {
  if (!(error instanceof DamagedDirectoryError)) throw error;
}

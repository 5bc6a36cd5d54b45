import type { DirectoryFormat } from '@lolraft/raft-core';
import { WalStorage } from '../wal-storage.js';
import { replaceEntry } from './replace-entry.js';
import { StoreInspector } from './store-inspector.js';
import { withStore } from './with-store.js';

/** The data directory format of `WalStorage`. */
export const walFormat: DirectoryFormat = {
  name: 'wal',
  files: ['identity', 'mark', 'log'],
  open: (directory, options) => WalStorage.open(directory, options),
  succeed: (directory, origin) => withStore(directory, { create: true, origin }, async () => undefined),
  // Inspection is read-only, so it needs no copy.
  inspect: (directory) => StoreInspector.open(directory),
  replaceEntry,
};

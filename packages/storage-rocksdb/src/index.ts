// The storage.
export { RocksStorage } from './rocks-storage.js';
export type { RocksStorageOptions } from './options.js';
export type { TornEnd } from './files/wal-check.js';

// Errors.
export { DamagedDirectoryError } from '@lolraft/raft-core';

// Inspects and repairs the directory of a stopped node.
export { rocksdbFormat } from './offline/directory-format.js';
export { StoreInspector } from './offline/store-inspector.js';
export { replaceEntry } from './offline/replace-entry.js';
export type { InspectedEntry, InspectedGroup } from '@lolraft/raft-core';

// The storage.
export { WalStorage } from './wal-storage.js';
export type { WalStorageOptions } from './options.js';
export type { TornEnd } from './log/replay.js';

// Errors.
export { DamagedDirectoryError } from '@lolraft/raft-core';
export { NoSocketsError } from './files/directory-lock.js';

// Offline access to the directory of a stopped node.
export { walFormat } from './offline/directory-format.js';

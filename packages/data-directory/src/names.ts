import process from 'node:process';

// Imports no storage: command lines need the names long before a node loads one.

/** The names of the storages that a data directory can use, as written on the command line. */
export const STORAGE_NAMES = ['wal', 'rocksdb'] as const;
export type StorageName = (typeof STORAGE_NAMES)[number];

/**
 * The storage for a new directory, unless the user chooses one or the file system lacks Unix sockets, as on Windows.
 */
export const DEFAULT_STORAGE: StorageName = process.platform === 'win32' ? 'rocksdb' : 'wal';

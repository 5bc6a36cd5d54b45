import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { type DirectoryFormat, StorageFailedError, StorageFormatError } from '@lolraft/raft-core';
import { rocksdbFormat } from '@lolraft/storage-rocksdb';
import { walFormat } from '@lolraft/storage-wal';
import { DEFAULT_STORAGE, STORAGE_NAMES, type StorageName } from './names.js';

const FORMATS: Readonly<Record<StorageName, DirectoryFormat>> = { wal: walFormat, rocksdb: rocksdbFormat };

export function formatNamed(name: StorageName): DirectoryFormat {
  return FORMATS[name];
}

/**
 * Detects the storage of a directory from its files, even if some of them are missing.
 * @returns undefined if the directory does not exist or has no storage files.
 * @throws {StorageFormatError} if it holds two stores.
 */
export async function findFormat(directory: string): Promise<StorageName | undefined> {
  const names = new Set(await namesIn(directory));
  const present = STORAGE_NAMES.filter((name) => names.has(FORMATS[name].files[0]));
  if (present.length > 1)
    throw new StorageFormatError(
      `${directory} holds two stores, of ${present.join(' and ')}: the files of two directories were mixed. ` +
        'Put each back where it was.',
    );
  return present[0] ?? STORAGE_NAMES.find((name) => FORMATS[name].files.some((file) => names.has(file)));
}

/**
 * The format of a directory that should hold a store. If it holds none, returns the default format, which reports that
 * when asked for an existing store.
 * @throws {StorageFormatError} if the directory holds two stores.
 */
export async function existingFormat(directory: string): Promise<DirectoryFormat> {
  const found = await findFormat(directory);
  // Any storage can report a missing store.
  return FORMATS[found ?? DEFAULT_STORAGE];
}

async function namesIn(directory: string): Promise<string[]> {
  try {
    return await readdir(directory);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    // The path is missing or is not a directory. The storage that opens it handles both cases.
    if (code === 'ENOENT' || code === 'ENOTDIR') return [];
    throw new StorageFailedError(`${path.resolve(directory)} cannot be read: ${String(error)}`, error);
  }
}

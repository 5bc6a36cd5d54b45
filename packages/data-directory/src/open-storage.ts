import { type DirectoryOptions, type DirectoryStorage, InvalidArgumentError } from '@lolraft/raft-core';
import { NoSocketsError } from '@lolraft/storage-wal';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { findFormat, formatNamed } from './formats.js';
import { DEFAULT_STORAGE, type StorageName } from './names.js';

export interface StorageOptions extends DirectoryOptions {
  /**
   * The storage for a new directory. Default: `wal`, or `rocksdb` if `wal` cannot lock the directory (on Windows and
   * on file systems without sockets). An existing directory must match this option. Without the option, its storage is
   * detected.
   */
  readonly storage?: StorageName | undefined;
}

/**
 * Opens the store in a node's data directory with the storage that created it, or creates a new store.
 * @throws {InvalidArgumentError} if the directory uses a different storage than the requested one.
 * @throws any error of the storage's `open`.
 */
export async function openStorage(directory: string, allOptions: StorageOptions = {}): Promise<DirectoryStorage> {
  warnOfUnknownOptions('openStorage', allOptions, { storage: true, create: true, reserveBytes: true });
  const { storage, ...options } = allOptions;
  const found = await findFormat(directory);
  if (storage !== undefined && found !== undefined && storage !== found)
    throw new InvalidArgumentError(
      `${directory} is kept by storage ${found}, and not by ${storage}: leave out the storage, ` +
        `or convert the directory with \`raftctl convert ${directory} --to ${storage}\``,
    );
  const named = found ?? storage;
  if (named !== undefined) return formatNamed(named).open(directory, options);
  try {
    return await formatNamed(DEFAULT_STORAGE).open(directory, options);
  } catch (error) {
    if (error instanceof NoSocketsError) return formatNamed('rocksdb').open(directory, options);
    throw error;
  }
}

import path from 'node:path';
import { StorageFormatError } from '@lolraft/raft-core';
import { checkEmpty, checkNoConversion, damage, listDirectory, resolveDirectory } from '@lolraft/storage-kit/internal';

const IDENTITY = 'identity';
const LOG = 'log';
const MARK = 'mark';
const LOCK = 'lock';

/** The files of a data directory. */
export class DataDirectory {
  /** The canonical path, with symbolic links resolved. */
  readonly root: string;
  readonly identityFile: string;
  readonly markFile: string;
  readonly log: string;
  readonly lock: string;

  private constructor(root: string) {
    this.root = root;
    this.identityFile = path.join(root, IDENTITY);
    this.markFile = path.join(root, MARK);
    this.log = path.join(root, LOG);
    this.lock = path.join(root, LOCK);
  }

  /** See `resolveDirectory`. */
  static async at(directory: string, create: boolean): Promise<DataDirectory> {
    return new DataDirectory(await resolveDirectory(directory, create));
  }

  /**
   * Whether the directory holds a store, possibly a partly formatted one. Changes nothing.
   * @throws {StorageFormatError} if it has unrelated files and no store.
   * @throws {CorruptionError} if a part of the store is missing.
   */
  async holdsStore(): Promise<boolean> {
    const names = await listDirectory(this.root);
    if (names.has(IDENTITY)) return true;
    checkNoConversion(this.root, names);
    if (names.has('STORE') && names.has('db'))
      throw new StorageFormatError(
        `${this.root} holds a store of @lolraft/storage-rocksdb: open it with that, or name another directory`,
      );
    if (names.has(LOG) && names.has(MARK))
      throw damage(`${this.root} has no ${IDENTITY}, which held the name of the store and its owner`);
    checkEmpty(this.root, names, [LOCK, `${IDENTITY}.new`], '@lolraft/storage-wal');
    return false;
  }
}

import { chmod, mkdir, readdir, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import { StorageFailedError, StorageFormatError } from '@lolraft/raft-core';
import { errorCode } from '@lolraft/storage-kit';
import { damage } from '../damage.js';
import { syncDirectory } from './durable.js';
import { NOTES_FILE } from './notes-file.js';

const OWNER_ONLY = 0o700;
const OTHERS = 0o077;
const IDENTITY = 'identity';
const LOG = 'log';
const MARK = 'mark';
const LOCK = 'lock';
/** Exists while `raftctl convert` converts the directory from or to this storage. */
const CONVERSION = 'conversion';
/**
 * Names that an empty data directory may contain: a file system's `lost+found`, snapshots, notes and leftovers of a
 * crash.
 */
const ALLOWED_IN_EMPTY = new Set(['lost+found', 'snapshots', NOTES_FILE, `${NOTES_FILE}.new`, LOCK, `${IDENTITY}.new`]);

/** The data directory: its files and its permissions. */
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

  /**
   * @param create Creates the directory and its parents if they are missing.
   * @throws {StorageFormatError} if the directory is missing and `create` is false.
   */
  static async at(directory: string, create: boolean): Promise<DataDirectory> {
    const absolute = path.resolve(directory);
    try {
      const created = create ? await mkdir(absolute, { recursive: true, mode: OWNER_ONLY }) : undefined;
      // Sync the parent of each new directory.
      for (let at = absolute; created !== undefined && at !== path.dirname(created); at = path.dirname(at)) {
        await syncDirectory(path.dirname(at));
      }
      return new DataDirectory(await realpath(absolute));
    } catch (error) {
      if (errorCode(error) === 'ENOENT')
        throw new StorageFormatError(`${absolute} does not exist: name the data directory of a node`);
      throw explain(absolute, error);
    }
  }

  /**
   * Whether the directory holds a store, possibly a partly formatted one. Changes nothing.
   * @throws {StorageFormatError} if it has unrelated files and no store.
   * @throws {CorruptionError} if a part of the store is missing.
   */
  async holdsStore(): Promise<boolean> {
    let names: Set<string>;
    try {
      names = new Set(await readdir(this.root));
    } catch (error) {
      throw explain(this.root, error);
    }
    if (names.has(IDENTITY)) return true;
    if (names.has(CONVERSION))
      throw new StorageFormatError(
        `the conversion of ${this.root} was interrupted: finish it with \`raftctl convert ${this.root}\``,
      );
    if (names.has('STORE') && names.has('db'))
      throw new StorageFormatError(
        `${this.root} holds a store of @lolraft/storage-rocksdb: open it with that, or name another directory`,
      );
    if (names.has(LOG) && names.has(MARK))
      throw damage(`${this.root} has no ${IDENTITY}, which held the name of the store and its owner`);
    const foreign = [...names].filter((name) => !ALLOWED_IN_EMPTY.has(name));
    if (foreign.length > 0) {
      throw new StorageFormatError(
        `${this.root} is not empty and holds no store of @lolraft/storage-wal (found ` +
          `${foreign.slice(0, 3).join(', ')}). ` +
          'Name an empty or new directory, or the one that this node used before.',
      );
    }
    return false;
  }

  /**
   * Restricts the directory to its owner, because the log holds all written data. Leaves a directory of another user
   * unchanged, such as a container volume.
   */
  async makePrivate(): Promise<void> {
    const { uid, mode } = await stat(this.root);
    if (uid !== process.getuid?.() || (mode & OTHERS) === 0) return;
    try {
      await chmod(this.root, OWNER_ONLY);
    } catch (error) {
      // File systems without permissions of their own.
      if (!['EPERM', 'ENOTSUP', 'ENOSYS'].includes(errorCode(error) ?? '')) throw explain(this.root, error);
    }
  }
}

/** Converts a file system error to one that states the remedy. */
export function explain(where: string, error: unknown): unknown {
  switch (errorCode(error)) {
    case 'ENOTDIR':
    case 'EEXIST':
      return new StorageFormatError(`${where} is a file, or lies below one: name a directory`, error);
    case 'EACCES':
    case 'EPERM':
    case 'EROFS':
      return new StorageFailedError(
        `${where} cannot be read and written by this process. Give the user that runs it read and write ` +
          'permission on the directory and everything in it, or run it as its owner.',
        error,
      );
    default:
      return error;
  }
}

import { chmod, mkdir, open, readdir, realpath, stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { type CorruptionError, StorageFailedError, StorageFormatError } from '@lolraft/raft-core';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import { damage } from '../damage.js';
import { NOTES_FILE } from './notes-file.js';

const OWNER_ONLY = 0o700;
const OTHERS = 0o077;
const STORE_FILE = 'STORE';
const HARD_STATE_FILE = 'hardstate';
const DATABASE = 'db';
/** Exists while a directory is being formatted. The other files hold no data yet. */
const MARKER = 'FORMATTING';
/** Exists while `raftctl convert` converts the directory from or to this storage. */
const CONVERSION = 'conversion';
/**
 * Names that an empty data directory may contain: a file system's `lost+found`, snapshots, notes and temporary files.
 */
const ALLOWED_IN_EMPTY = new Set(['lost+found', 'snapshots', NOTES_FILE, `${NOTES_FILE}.new`, `${STORE_FILE}.new`]);

export type DirectoryState = 'fresh' | 'unfinished' | 'formatted';

/** The data directory: its files and its permissions. */
export class DataDirectory {
  /** The canonical path, with symbolic links resolved. */
  readonly root: string;
  readonly storeFile: string;
  readonly hardStateFile: string;
  readonly database: string;
  readonly #marker: string;

  private constructor(root: string) {
    this.root = root;
    this.storeFile = path.join(root, STORE_FILE);
    this.hardStateFile = path.join(root, HARD_STATE_FILE);
    this.database = path.join(root, DATABASE);
    this.#marker = path.join(root, MARKER);
  }

  /** Creates the directory and its parents if they are missing. */
  static async at(directory: string): Promise<DataDirectory> {
    const absolute = path.resolve(directory);
    try {
      const created = await mkdir(absolute, { recursive: true, mode: OWNER_ONLY });
      // Sync the parent of each new directory.
      for (let at = absolute; created !== undefined && at !== path.dirname(created); at = path.dirname(at)) {
        await syncDirectory(path.dirname(at));
      }
      return new DataDirectory(await realpath(absolute));
    } catch (error) {
      throw explain(absolute, error);
    }
  }

  /** @throws {StorageFormatError} if the directory does not exist. */
  static async existing(directory: string): Promise<DataDirectory> {
    const absolute = path.resolve(directory);
    try {
      return new DataDirectory(await realpath(absolute));
    } catch (error) {
      if (errorCode(error) === 'ENOENT')
        throw new StorageFormatError(`${absolute} does not exist: name the data directory of a node`);
      throw explain(absolute, error);
    }
  }

  /**
   * Classifies the directory without changing it.
   * @throws {StorageFormatError} if it has unrelated files and no store.
   * @throws {CorruptionError} if a part of the store is missing.
   */
  async inspect(): Promise<DirectoryState> {
    let names: Set<string>;
    try {
      names = new Set(await readdir(this.root));
    } catch (error) {
      throw explain(this.root, error);
    }
    const has = { store: names.has(STORE_FILE), hardState: names.has(HARD_STATE_FILE), database: names.has(DATABASE) };
    if (has.store) {
      if (!has.database) throw this.#missing(DATABASE, 'the log and the snapshot records');
      if (!has.hardState) throw this.#missing(HARD_STATE_FILE, 'terms and votes');
      return 'formatted';
    }
    if (names.has(CONVERSION))
      throw new StorageFormatError(
        `the conversion of ${this.root} was interrupted: finish it with \`raftctl convert ${this.root}\``,
      );
    if (names.has(MARKER)) return 'unfinished';
    if (has.hardState || has.database) throw this.#missing(STORE_FILE, 'the name of the store and its owner');
    const foreign = [...names].filter((name) => !ALLOWED_IN_EMPTY.has(name));
    if (foreign.length > 0) {
      throw new StorageFormatError(
        `${this.root} is not empty and holds no store of lol (found ${foreign.slice(0, 3).join(', ')}). ` +
          'Name an empty or new directory, or the one that this node used before.',
      );
    }
    return 'fresh';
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

  /** Creates the marker. Safe to run in two processes at once. */
  async beginFormatting(): Promise<void> {
    const handle = await open(this.#marker, 'a');
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
    await syncDirectory(this.root);
  }

  /** Idempotent. */
  async endFormatting(): Promise<void> {
    try {
      await unlink(this.#marker);
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
    }
    // Sync even without a marker: a killed process may have renamed the store file without a sync.
    await syncDirectory(this.root);
  }

  #missing(name: string, contents: string): CorruptionError {
    return damage(`${this.root} has no ${name}, which held ${contents}`);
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

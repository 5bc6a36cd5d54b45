import { open, unlink } from 'node:fs/promises';
import path from 'node:path';
import type { CorruptionError } from '@lolraft/raft-core';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import {
  checkEmpty,
  checkNoConversion,
  damage,
  listDirectory,
  resolveDirectory,
  syncHandle,
} from '@lolraft/storage-kit/internal';

const STORE_FILE = 'STORE';
const HARD_STATE_FILE = 'hardstate';
const DATABASE = 'db';
/** The file that exists while a directory is being formatted. The other files hold no data yet. */
const MARKER = 'FORMATTING';

export type DirectoryState = 'fresh' | 'unfinished' | 'formatted';

/** The files of a data directory. */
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

  /** See `resolveDirectory`. */
  static async at(directory: string, create: boolean): Promise<DataDirectory> {
    return new DataDirectory(await resolveDirectory(directory, create));
  }

  /**
   * Classifies the directory without changing it.
   * @throws {StorageFormatError} if it has unrelated files and no store.
   * @throws {CorruptionError} if a part of the store is missing.
   */
  async inspect(): Promise<DirectoryState> {
    const names = await listDirectory(this.root);
    const has = { store: names.has(STORE_FILE), hardState: names.has(HARD_STATE_FILE), database: names.has(DATABASE) };
    if (has.store) {
      if (!has.database) throw this.#missing(DATABASE, 'the log and the snapshot records');
      if (!has.hardState) throw this.#missing(HARD_STATE_FILE, 'terms and votes');
      return 'formatted';
    }
    checkNoConversion(this.root, names);
    if (names.has(MARKER)) return 'unfinished';
    if (has.hardState || has.database) throw this.#missing(STORE_FILE, 'the name of the store and its owner');
    checkEmpty(this.root, names, [`${STORE_FILE}.new`], 'lol');
    return 'fresh';
  }

  /** Creates the marker. Safe to run in two processes at once. */
  async beginFormatting(): Promise<void> {
    const handle = await open(this.#marker, 'a');
    try {
      await syncHandle(handle);
    } finally {
      await handle.close();
    }
    await syncDirectory(this.root);
  }

  /** Removes the marker. Idempotent. */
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

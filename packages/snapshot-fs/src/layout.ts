import path from 'node:path';
import {
  parseSnapshotFileName,
  SnapshotStoreError,
  snapshotFileName,
  snapshotOwnerPath,
  type SnapshotName,
  type SnapshotOwner,
} from '@lolraft/raft-core';
import { errorCode } from '@lolraft/storage-kit';
import type { FileSystem } from './file-system.js';

const PARTIAL = '.partial';
/** Names that Windows reserves for devices, in every folder. */
const DEVICE = /^(con|prn|aux|nul|com\d|lpt\d)$/;

/** The two files that a resource may have. */
export interface ResourceFiles {
  readonly directory: string;
  readonly committed: string;
  readonly partial: string;
}

/**
 * The paths of snapshots: `<folder>/<cluster>/<group>/<node>/<store>/<index>-<term>-<nonce>`, with the suffix
 * `.partial` until committed. Nothing outside the folder is touched: path segments are ids from a small alphabet, and
 * no directory below the folder may be a symbolic link.
 */
export class Layout {
  readonly root: string;
  readonly #fs: FileSystem;
  /** Directories whose names have been made durable by this process. */
  readonly #durable = new Map<string, Promise<void>>();

  constructor(root: string, fs: FileSystem) {
    this.root = path.resolve(root);
    this.#fs = fs;
  }

  files(owner: SnapshotOwner, name: SnapshotName): ResourceFiles {
    const directory = this.directory(owner);
    const committed = path.join(directory, snapshotFileName(name));
    return { directory, committed, partial: `${committed}${PARTIAL}` };
  }

  directory(owner: SnapshotOwner): string {
    return path.join(this.root, ...segments(owner));
  }

  /**
   * Creates an owner's directory durably. Also syncs existing directories, whose creator may have crashed before
   * syncing.
   */
  async make(owner: SnapshotOwner): Promise<void> {
    const directory = this.directory(owner);
    if (this.#durable.has(directory)) {
      await this.#durable.get(directory);
      if (await this.exists(owner)) return;
      // The directory has been removed since.
    }
    const making = this.#make(segments(owner));
    this.#durable.set(directory, making);
    making.catch(() => this.#durable.delete(directory));
    await making;
    if (!(await this.exists(owner))) throw new SnapshotStoreError(`${directory} has disappeared`, { retryable: true });
  }

  /**
   * Whether an owner has a directory.
   * @throws {SnapshotStoreError} if the path to it has a symbolic link.
   */
  async exists(owner: SnapshotOwner): Promise<boolean> {
    const directory = this.directory(owner);
    try {
      const [root, real] = [await this.#fs.realpath(this.root), await this.#fs.realpath(directory)];
      if (real === path.join(root, ...segments(owner))) return true;
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return false;
      throw error;
    }
    throw new SnapshotStoreError(`${directory} is reached through a symbolic link, which is never followed`, {
      retryable: false,
    });
  }

  async #make(names: readonly string[]): Promise<void> {
    await this.#makeAll(this.root);
    let at = this.root;
    for (const name of names) {
      const parent = at;
      at = path.join(at, name);
      await this.#makeOne(at);
      await this.#fs.syncDirectory(parent);
    }
  }

  /** Creates the root folder and its parents. These may be symbolic links. */
  async #makeAll(directory: string): Promise<void> {
    const parent = path.dirname(directory);
    try {
      await this.#fs.mkdir(directory);
    } catch (error) {
      // On Windows, even the root can be missing: a drive that is not connected.
      if (errorCode(error) === 'ENOENT' && parent !== directory) {
        await this.#makeAll(parent);
        return this.#makeAll(directory);
      }
      if (errorCode(error) !== 'EEXIST') throw error;
    }
    await this.#fs.syncDirectory(parent).catch((error: unknown) => {
      // Another user may have created the folder in a parent that this process cannot read.
      if (errorCode(error) !== 'EACCES') throw error;
    });
  }

  async #makeOne(directory: string): Promise<void> {
    try {
      await this.#fs.mkdir(directory);
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
      if (!(await this.#fs.lstat(directory)).isDirectory()) {
        throw new SnapshotStoreError(`${directory} is in the way: it is not a directory`, { retryable: false });
      }
    }
  }
}

/** Parses a file name in an owner's directory. Undefined if the file is not a snapshot. */
export function parseResourceFile(
  file: string,
): { readonly name: SnapshotName; readonly partial: boolean } | undefined {
  const partial = file.endsWith(PARTIAL);
  const name = parseSnapshotFileName(partial ? file.slice(0, -PARTIAL.length) : file);
  return name === undefined ? undefined : { name, partial };
}

function segments(owner: SnapshotOwner): string[] {
  return snapshotOwnerPath(owner).split('/').map(segment);
}

/** Escapes an id, so that ids that differ only in case do not collide on case-insensitive file systems. */
function segment(id: string): string {
  const lower = id.replace(/[A-Z]/g, (letter) => `=${letter.toLowerCase()}`);
  return DEVICE.test(lower) ? `${lower}=` : lower;
}

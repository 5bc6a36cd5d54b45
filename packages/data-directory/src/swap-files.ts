import { mkdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import type { DirectoryFormat } from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import { rename } from '@lolraft/storage-kit/internal';

/** Storages reject a directory that has this folder but no store, and name the command that resumes the conversion. */
const FOLDER = 'conversion';

/**
 * Replaces the store files of a directory with those of another store, so that at most one store can be opened at any
 * moment. The new store is built in a subfolder, so the directory may hold other files and is never moved.
 *
 * The commit point is the rename of the old store's first file, without which no storage opens it. A crash before that
 * leaves the old store unchanged. After it, `finish` completes the swap.
 */
export class FileSwap {
  readonly #root: string;
  readonly #folder: string;
  /** The folder in which the new store is built. */
  readonly draft: string;
  readonly #old: string;

  constructor(root: string) {
    this.#root = root;
    this.#folder = path.join(root, FOLDER);
    this.draft = path.join(this.#folder, 'new');
    this.#old = path.join(this.#folder, 'old');
  }

  /** Whether an earlier swap left its folder behind. */
  isStarted(): Promise<boolean> {
    return exists(this.#folder);
  }

  /** Whether the swap has passed its commit point. */
  isCommitted({ files: [first] }: DirectoryFormat): Promise<boolean> {
    return exists(path.join(this.#old, first));
  }

  /** Creates a fresh conversion folder. The caller must hold the old store's lock. */
  async begin(): Promise<void> {
    await this.cleanUp();
    await mkdir(this.#old, { recursive: true, mode: 0o700 });
  }

  /**
   * Removes the leftovers of an uncommitted or finished swap. Unless it is finished, the caller must hold the store's
   * lock.
   */
  async cleanUp(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true });
    await syncDirectory(this.#root);
  }

  /** Commits the swap. The caller must hold the old store's lock, and the new store must be complete and durable. */
  async commit({ files: [first] }: DirectoryFormat): Promise<void> {
    await syncDirectory(this.#folder);
    await syncDirectory(this.#root);
    await rename(path.join(this.#root, first), path.join(this.#old, first));
    await syncDirectory(this.#old);
    await syncDirectory(this.#root);
  }

  /** Moves the new files in and removes the old ones. Idempotent, and safe to run in two processes at once. */
  async finish(from: DirectoryFormat, to: DirectoryFormat): Promise<void> {
    for (const file of from.files) await move(file, this.#root, this.#old);
    const [first, ...others] = to.files;
    for (const file of others) await move(file, this.draft, this.#root);
    await syncDirectory(this.#root);
    // From here on a node may start.
    const didMove = await move(first, this.draft, this.#root);
    await syncDirectory(this.#root);
    if (didMove) await this.cleanUp();
  }
}

/** Returns false if the file does not exist. */
async function move(name: string, from: string, to: string): Promise<boolean> {
  try {
    await rename(path.join(from, name), path.join(to, name));
    return true;
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}

async function exists(file: string): Promise<boolean> {
  try {
    await stat(file);
    return true;
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}

import { mkdir, rename, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import type { DirectoryFormat } from '@lolraft/raft-core';
import { syncDirectory } from './sync-directory.js';

/** Storages refuse a directory that has this folder and no store, and name the command that goes on. */
const FOLDER = 'conversion';

/**
 * Puts the files of another store in the place of a directory's own, so that at each moment there is one store or none to open,
 * and never two. The new store is made in a folder of the directory, which need not be empty otherwise, nor be moved.
 *
 * One renaming decides: that of the old store's first file, without which no storage opens it. Whatever ends the process before,
 * the old store is as it was; behind it, `finish` goes on.
 */
export class FileSwap {
  readonly #root: string;
  readonly #folder: string;
  /** Where the new store is made. */
  readonly draft: string;
  readonly #old: string;

  constructor(root: string) {
    this.#root = root;
    this.#folder = path.join(root, FOLDER);
    this.draft = path.join(this.#folder, 'new');
    this.#old = path.join(this.#folder, 'old');
  }

  /** Whether something is left of an earlier one. */
  isBegun(): Promise<boolean> {
    return isThere(this.#folder);
  }

  /** Whether the old store was given up. */
  isDecided({ files: [first] }: DirectoryFormat): Promise<boolean> {
    return isThere(path.join(this.#old, first));
  }

  /** Makes room for a new store. Only for who has locked the old one. */
  async begin(): Promise<void> {
    await this.abandon();
    await mkdir(this.#old, { recursive: true, mode: 0o700 });
  }

  /** Removes what is left of one that was not decided, or is finished. Only for who has locked the store. */
  async abandon(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true });
    await syncDirectory(this.#root);
  }

  /** Gives up the old store. Only for who has locked it, and once the new one is whole and durable. */
  async decide({ files: [first] }: DirectoryFormat): Promise<void> {
    await syncDirectory(this.#folder);
    await syncDirectory(this.#root);
    await rename(path.join(this.#root, first), path.join(this.#old, first));
    await syncDirectory(this.#old);
    await syncDirectory(this.#root);
  }

  /** Puts each file in its place, and removes the old ones. May be done again, and by two at once. */
  async finish(from: DirectoryFormat, to: DirectoryFormat): Promise<void> {
    for (const file of from.files) await move(file, this.#root, this.#old);
    const [first, ...others] = to.files;
    for (const file of others) await move(file, this.draft, this.#root);
    await syncDirectory(this.#root);
    // From here on a node may start.
    const isOurs = await move(first, this.draft, this.#root);
    await syncDirectory(this.#root);
    if (isOurs) await this.abandon();
  }
}

/** Whether it was there to be moved. */
async function move(name: string, from: string, to: string): Promise<boolean> {
  try {
    await rename(path.join(from, name), path.join(to, name));
    return true;
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}

async function isThere(file: string): Promise<boolean> {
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

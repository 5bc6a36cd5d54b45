import { lstat, realpath } from 'node:fs/promises';
import path from 'node:path';
import {
  type DirectoryFormat,
  type GroupId,
  InvalidArgumentError,
  RaftError,
  StorageFailedError,
  type StoredState,
} from '@lolraft/raft-core';
import { compareStores, copyStore } from './copy-store.js';
import { existingFormat, findFormat, formatNamed } from './formats.js';
import { STORAGE_NAMES, type StorageName } from './names.js';
import { FileSwap } from './swap-files.js';

export interface ConvertedGroup {
  readonly group: GroupId;
  readonly firstIndex: number;
  readonly lastIndex: number;
}

export interface ConvertedDirectory {
  /** The path, with symbolic links resolved. */
  readonly directory: string;
  /** The storage that the directory used before. Equal to `to` if there was nothing to do. */
  readonly from: StorageName;
  readonly to: StorageName;
  /** Undefined if the call only finished an earlier conversion, or had nothing to do. */
  readonly groups: readonly ConvertedGroup[] | undefined;
}

/**
 * Converts a data directory to another storage. Copies every group and the store id, so the cluster still recognizes
 * the node. The copy is compared with the old store before it replaces it. The old files are then removed, because
 * they would be stale as soon as the node runs. Needs twice the space meanwhile. After any interruption, call it
 * again.
 *
 * @throws {StorageLockedError} if the node is running.
 * @throws {InvalidArgumentError} if a file of the store is a symbolic link. The directory itself may be one.
 * @throws {StorageFullError} if there is no space for the copy. The directory is unchanged.
 * @throws any error of the storages' `open`.
 */
export async function convertDirectory(directory: string, to: StorageName): Promise<ConvertedDirectory> {
  if (to === 'wal' && process.platform === 'win32')
    throw new InvalidArgumentError('storage wal does not run on Windows: it cannot lock a directory there');
  const root = await realpath(path.resolve(directory)).catch(() => path.resolve(directory));
  try {
    return await convert(root, to);
  } catch (error) {
    if (error instanceof RaftError || !(error instanceof Error)) throw error;
    throw new StorageFailedError(`${root} cannot be converted: ${error.message}. Run the command again.`, error);
  }
}

async function convert(root: string, to: StorageName): Promise<ConvertedDirectory> {
  const swap = new FileSwap(root);
  const finished = await finishInterrupted(swap);
  const found = await findFormat(root);
  const from = await existingFormat(root);
  if (found === undefined || found === to) {
    // Throws if the directory has no store. Only the lock holder may remove leftovers of an earlier conversion.
    await (await from.inspect(root)).close();
    if (await swap.isStarted()) await removeLeftovers(root, from, swap);
    return { directory: root, from: finished ?? to, to, groups: undefined };
  }
  await refuseLinks(root, from);
  const state = await makeCopy(root, { from, to: formatNamed(to) }, swap);
  await swap.finish(from, formatNamed(to));
  const groups = state.groups.map(({ group, firstIndex, lastIndex }) => ({ group, firstIndex, lastIndex }));
  return { directory: root, from: found, to, groups };
}

/** A conversion would move the link, leave the old files behind it, and put the new ones on another disk. */
async function refuseLinks(root: string, { files }: DirectoryFormat): Promise<void> {
  for (const file of files.map((name) => path.join(root, name))) {
    // The storage reports files that are missing or cannot be read.
    const found = await lstat(file).catch(() => undefined);
    if (found?.isSymbolicLink() === true)
      throw new InvalidArgumentError(
        `${file} is a symbolic link, and a conversion would leave its target behind: put the target in its place first`,
      );
  }
}

/**
 * Finishes an interrupted conversion that had passed its commit point.
 * @returns the storage that the directory used before, or undefined if there was nothing to finish.
 */
async function finishInterrupted(swap: FileSwap): Promise<StorageName | undefined> {
  for (const from of STORAGE_NAMES) {
    if (!(await swap.isCommitted(formatNamed(from)))) continue;
    const to = STORAGE_NAMES.find((name) => name !== from) ?? from;
    await swap.finish(formatNamed(from), formatNamed(to));
    return from;
  }
  return undefined;
}

async function removeLeftovers(root: string, format: DirectoryFormat, swap: FileSwap): Promise<void> {
  const storage = await format.open(root, { create: false, reserveBytes: 0 });
  try {
    await swap.cleanUp();
  } finally {
    await storage.close();
  }
}

interface Formats {
  readonly from: DirectoryFormat;
  readonly to: DirectoryFormat;
}

/** Creates the new store, verifies it, and commits the swap. The old store stays locked throughout. */
async function makeCopy(root: string, { from, to }: Formats, swap: FileSwap): Promise<StoredState> {
  const source = await from.open(root, { create: false, reserveBytes: 0 });
  try {
    const state = await source.load();
    await swap.begin();
    try {
      await to.succeed(swap.draft, { store: state.store, opened: state.opened ?? 0 });
      await withStorage(to, swap.draft, (copy) => copyStore(state, source, copy));
      // Reopen the copy, to compare what the node will read from disk.
      await withStorage(to, swap.draft, async (copy) => compareStores(state, source, await copy.load(), copy));
    } catch (error) {
      await swap.cleanUp();
      throw error;
    }
    await swap.commit(from);
    return state;
  } finally {
    await source.close();
  }
}

async function withStorage(
  format: DirectoryFormat,
  directory: string,
  use: (storage: Awaited<ReturnType<DirectoryFormat['open']>>) => Promise<void>,
): Promise<void> {
  const storage = await format.open(directory, { create: false });
  try {
    await use(storage);
  } finally {
    await storage.close();
  }
}

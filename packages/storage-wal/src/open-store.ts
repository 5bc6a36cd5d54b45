import { randomBytes } from 'node:crypto';
import { mkdir, rm } from 'node:fs/promises';
import {
  DamagedDirectoryError,
  RaftError,
  StorageFailedError,
  StorageFormatError,
  StorageFullError,
  storeId,
  type StoreId,
  type StoreOrigin,
} from '@lolraft/raft-core';
import { errorCode, isDiskFull } from '@lolraft/storage-kit';
import {
  damage,
  explain,
  type IdentityFile,
  makePrivate,
  readIdentityFile,
  syncDirectory,
  writeIdentityFile,
} from '@lolraft/storage-kit/internal';
import { DataDirectory } from './files/directory.js';
import { DirectoryLock } from './files/directory-lock.js';
import { MarkFile } from './files/mark-file.js';
import { SegmentFolder } from './files/segment-folder.js';
import { replay, type TornEnd } from './log/replay.js';
import { type LogOptions, SegmentedLog } from './log/segmented-log.js';

/** The parts of a store that is open. */
export interface OpenStore {
  readonly directory: DataDirectory;
  readonly lock: DirectoryLock;
  readonly file: IdentityFile;
  readonly marks: MarkFile;
  readonly log: SegmentedLog;
  readonly torn: TornEnd | undefined;
}

/** A directory that this process has locked. */
interface LockedDirectory {
  readonly directory: DataDirectory;
  readonly lock: DirectoryLock;
  /** Undefined if the directory has no identity file yet. */
  readonly file: IdentityFile | undefined;
}

/**
 * @param origin The id and open count that a new store inherits. By default it gets a new id.
 * @throws as `WalStorage.open` does.
 */
export function openStore(
  path: string,
  create: boolean,
  options: LogOptions,
  origin?: StoreOrigin,
): Promise<OpenStore> {
  return withLocked(path, create, async ({ directory, lock, file }) => {
    if (create) await makePrivate(directory.root);
    const identity = file?.isFormatting === false ? file : await format(directory, file?.store, origin);
    return { directory, lock, file: identity, ...(await openFiles(directory, identity, options)) };
  });
}

/** Closes the files and releases the lock, even if a file fails to close. */
export async function closeStore({ log, marks, lock }: OpenStore): Promise<void> {
  try {
    await log.close().finally(() => marks.close());
  } finally {
    await lock.release();
  }
}

/**
 * Locks a directory and calls `open`, whose result takes ownership of the lock.
 * @throws the error of `open` as a storage port error, after releasing the lock. A damage error names the node.
 */
export async function withLocked<T>(
  path: string,
  create: boolean,
  open: (locked: LockedDirectory) => Promise<T>,
): Promise<T> {
  const directory = await DataDirectory.at(path, create);
  let lock: DirectoryLock | undefined;
  let file: IdentityFile | undefined;
  try {
    // Check first, so that no lock folder is created in an unrelated directory.
    const heldStore = await requireStore(directory, create);
    lock = await DirectoryLock.acquire(directory.lock, heldStore);
    const holdsStore = await requireStore(directory, create);
    file = holdsStore ? await readIdentityFile(directory.identityFile) : undefined;
    return await open({ directory, lock, file });
  } catch (error) {
    await lock?.release();
    const translated = translate(directory.root, error);
    const node = file?.identity?.node;
    throw translated instanceof DamagedDirectoryError && node !== undefined ? translated.of(node) : translated;
  }
}

async function requireStore(directory: DataDirectory, create: boolean): Promise<boolean> {
  const holdsStore = await directory.holdsStore();
  if (!holdsStore && !create)
    throw new StorageFormatError(`${directory.root} holds no store of lol: name the data directory of a node`);
  return holdsStore;
}

/** The identity file is marked as formatting until the last step, so the next start repeats an interrupted format. */
async function format(
  directory: DataDirectory,
  unfinishedId: StoreId | undefined,
  origin: StoreOrigin | undefined,
): Promise<IdentityFile> {
  const store = origin?.store ?? unfinishedId ?? storeId(randomBytes(16).toString('hex'));
  const { identityFile, markFile, log, root } = directory;
  await writeIdentityFile(identityFile, 'storage-wal', { store, identity: undefined, isFormatting: true });
  await rm(log, { recursive: true, force: true });
  await mkdir(log, { mode: 0o700 });
  await SegmentedLog.found(new SegmentFolder(log, store));
  await MarkFile.create(markFile, store, origin?.opened);
  await syncDirectory(root);
  const file = { store, identity: undefined, isFormatting: false };
  await writeIdentityFile(identityFile, 'storage-wal', file);
  return file;
}

async function openFiles(
  directory: DataDirectory,
  { store }: IdentityFile,
  options: LogOptions,
): Promise<Pick<OpenStore, 'marks' | 'log' | 'torn'>> {
  // A killed process may have renamed the identity file without a sync. A loss of power must not undo that later.
  await syncDirectory(directory.root);
  const marks = await MarkFile.open(directory.markFile, store);
  try {
    const replayed = await replay(new SegmentFolder(directory.log, store), marks.mark);
    const log = await SegmentedLog.resume(new SegmentFolder(directory.log, store), replayed, options);
    try {
      await marks.countOpening(log.end);
      return { marks, log, torn: replayed.torn };
    } catch (error) {
      await log.close();
      throw error;
    }
  } catch (error) {
    await marks.close();
    throw error;
  }
}

/** Converts an error during open to one of the storage port's errors. */
function translate(root: string, error: unknown): unknown {
  if (error instanceof RaftError || !(error instanceof Error)) return error;
  const explained = explain(root, error);
  if (explained instanceof RaftError) return explained;
  if (isDiskFull(error))
    return new StorageFullError(
      `${root} cannot be opened because its disk is full: free some space (${error.message})`,
    );
  if (errorCode(error) === 'ENOENT') return damage(`a file of ${root} is missing`, error);
  return new StorageFailedError(`${root} cannot be opened: ${error.message}`, error);
}

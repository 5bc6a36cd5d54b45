import { randomUUID } from 'node:crypto';
import type { Dir } from 'node:fs';
import { type FileHandle, lstat, mkdir, open, opendir, readdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import {
  AbortedError,
  type Archive,
  InvalidArgumentError,
  SnapshotNotFoundError,
  SnapshotStoreError,
  systemClock,
} from '@lolraft/raft-core';
import { linkSignal, raceAbort, Semaphore, TimeSlicer } from '@lolraft/raft-core/internal';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import { rename, syncHandle } from '@lolraft/storage-kit/internal';
import { failure } from './failures.js';
import { READ } from './file-system.js';
import { type GroupAccess, groupAccessOf, inheritedAccessOf, lacksAccess, share } from './group-access.js';
import { SortedNames } from './sorted-names.js';

/** The subfolder for files that are being written. */
const PARTIAL = 'partial';
/** Milliseconds without a write after which a partial file counts as left from a crash. */
const ABANDONED = 3_600_000;
const READ_BYTES = 1024 * 1024;
/** Names that are read and sorted in one turn of the event loop. */
const LIST_BATCH = 1024;
/** A large file is synced in steps, because the log's syncs may have to wait for one. */
const SYNC_BYTES = 8 * 1024 * 1024;
/** @limit Milliseconds after which a call to the file system of an archive fails. A lost mount never responds. */
const CALL_TIMEOUT = 60_000;

/**
 * An archive in a folder, which all members of the cluster must share. If the folder is set up for a group, as with the
 * mode 2770, that group's users can share it. Other users can never read its files.
 */
export class FsArchive implements Archive {
  readonly location: string;
  /** A network file system can hang, so the archive must leave some of Node's four threads for the log. */
  readonly #threads = new Semaphore(2);
  #hasExisted = false;
  #sweptAt = -Infinity;

  /** The archive creates the folder only at the first write, and never its parent. @throws {InvalidArgumentError} */
  constructor(folder: string) {
    if (typeof folder !== 'string' || folder === '') throw new InvalidArgumentError('an archive needs a folder');
    this.location = path.resolve(folder);
  }

  async put(
    name: string,
    bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    signal?: AbortSignal,
  ): Promise<void> {
    const file = path.join(this.location, name);
    const partial = path.join(this.location, PARTIAL, randomUUID());
    const call = <T>(run: () => Promise<T>): Promise<T> => this.#call('a write', file, run, signal);
    const access = await call(() => this.#prepare(path.dirname(file)));
    let opening: Promise<FileHandle> | undefined;
    try {
      const handle = await call(() => (opening = open(partial, 'wx', 0o600)));
      if (access !== undefined) await call(() => share(handle, access));
      let unsynced = 0;
      for await (const chunk of bytes) {
        await call(() => handle.appendFile(chunk));
        if ((unsynced += chunk.length) < SYNC_BYTES) continue;
        await call(() => syncHandle(handle, 'datasync'));
        unsynced = 0;
      }
      await call(() => syncHandle(handle).then(() => rename(partial, file)));
      await call(() => syncDirectory(path.dirname(file)));
    } finally {
      const cleanUp = this.#call('a write', file, () => close(opening).finally(() => rm(partial, { force: true })));
      await raceAbort(cleanUp, signal);
    }
  }

  async #prepare(folder: string): Promise<GroupAccess | undefined> {
    const partials = path.join(this.location, PARTIAL);
    // A missing parent is a typo, and a folder that has vanished is a lost mount.
    if (!this.#hasExisted && (await unlessMissing(stat(this.location))) === undefined)
      await ensureFolder(this.location, inheritedAccessOf(await unlessMissing(stat(path.dirname(this.location)))));
    const access = groupAccessOf(await unlessMissing(stat(this.location)));
    await ensureFolder(partials, access);
    this.#hasExisted = true;
    let current = this.location;
    for (const name of path.relative(current, folder).split(path.sep).filter(Boolean))
      await ensureFolder((current = path.join(current, name)), access);
    await this.#sweep(partials);
    return access;
  }

  async #sweep(partials: string): Promise<void> {
    if (performance.now() - this.#sweptAt < ABANDONED) return;
    this.#sweptAt = performance.now();
    for (const file of (await readdir(partials)).map((name) => path.join(partials, name))) {
      const { mtimeMs = Infinity } = (await unlessMissing(stat(file))) ?? {};
      if (Date.now() - mtimeMs > ABANDONED) await rm(file, { force: true });
    }
  }

  async *get(name: string, signal?: AbortSignal): AsyncGenerator<Uint8Array, void> {
    const file = path.join(this.location, name);
    const call = <T>(run: () => Promise<T>): Promise<T> => this.#call('a read', file, run, signal);
    let opening: Promise<FileHandle> | undefined;
    try {
      const handle = await call(() => this.#unlessMissing((opening = open(file))));
      if (handle === undefined) throw new SnapshotNotFoundError(`${file} does not exist`);
      for (let { size } = await call(() => handle.stat()); size > 0; ) {
        const buffer = Buffer.allocUnsafeSlow(Math.min(size, READ_BYTES));
        const { bytesRead } = await call(() => handle.read(buffer));
        if (bytesRead === 0) return;
        size -= bytesRead;
        yield buffer.subarray(0, bytesRead);
      }
    } finally {
      await raceAbort(
        this.#call('a read', file, () => close(opening)),
        signal,
      );
    }
  }

  /** Lists the files below `folder`, in ascending order. */
  async *list(folder: string, signal?: AbortSignal): AsyncGenerator<string, void> {
    const names = await this.#readFolder(path.join(this.location, folder), signal);
    const slicer = new TimeSlicer(systemClock());
    for (const name of names) {
      if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
      if (name.endsWith('/')) yield* this.list(folder + name, signal);
      else yield folder + name;
      if (slicer.isDue()) await slicer.yield();
    }
  }

  /** Reads a folder in batches, because an older build may have left a million files in it. */
  async #readFolder(folder: string, signal?: AbortSignal): Promise<SortedNames> {
    const call = <T>(run: () => Promise<T>): Promise<T> => this.#call('a listing', folder, run, signal);
    const names = new SortedNames();
    let opening: Promise<Dir> | undefined;
    try {
      const handle = await call(() => this.#unlessMissing((opening = opendir(folder, { bufferSize: LIST_BATCH }))));
      if (handle === undefined) return names;
      for (;;) {
        const batch = await call(() => readBatch(handle));
        names.add(batch);
        if (batch.length < LIST_BATCH) return names;
      }
    } finally {
      await raceAbort(
        this.#call('a listing', folder, () => close(opening)),
        signal,
      );
    }
  }

  delete(name: string, signal?: AbortSignal): Promise<void> {
    const file = path.join(this.location, name);
    return this.#call('the removal', file, () => this.#unlessMissing(rm(file)), signal);
  }

  /**
   * Resolves to undefined if the path is missing, but throws if the archive is not a folder. Windows reports a path
   * below a file as missing, which would look like an empty archive.
   */
  async #unlessMissing<T>(call: Promise<T>): Promise<T | undefined> {
    try {
      return await call;
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
      if ((await unlessMissing(stat(this.location)))?.isDirectory() === false)
        throw new SnapshotStoreError(`${this.location} is not a folder`, { retryable: false, cause: error });
      return undefined;
    }
  }

  async #call<T>(action: string, file: string, run: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), CALL_TIMEOUT).unref();
    const unlink = linkSignal(signal, stop);
    try {
      const release = await this.#threads.take(stop.signal);
      if (stop.signal.aborted) {
        release();
        throw new AbortedError('not_applied', stop.signal.reason);
      }
      return await raceAbort(run().finally(release), stop.signal);
    } catch (error) {
      if (!stop.signal.aborted || signal?.aborted === true) throw failure(error, action, file);
      throw new SnapshotStoreError(`${action} of ${file} timed out: check its mount`, { retryable: true });
    } finally {
      clearTimeout(timer);
      unlink();
    }
  }
}

/** Reads up to `LIST_BATCH` names. The names of folders end with a slash. */
async function readBatch(folder: Dir): Promise<string[]> {
  const names: string[] = [];
  while (names.length < LIST_BATCH) {
    const entry = await folder.read();
    if (entry === null) break;
    names.push(entry.isDirectory() ? `${entry.name}/` : entry.name);
  }
  return names;
}

/** Closes a file, even one that opens after an abort ended the wait. The caller has had the error of a failed open. */
async function close(opening: Promise<FileHandle | Dir> | undefined): Promise<void> {
  const [result] = await Promise.allSettled([opening]);
  if (result.status === 'fulfilled') await result.value?.close();
}

function unlessMissing<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error: unknown) => {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  });
}

async function ensureFolder(folder: string, access: GroupAccess | undefined): Promise<void> {
  const found = await unlessMissing(lstat(folder));
  if (found === undefined) await createFolder(folder);
  if (access === undefined || !lacksAccess(found ?? (await lstat(folder)), access)) return;
  const handle = await open(folder, READ);
  await share(handle, access).finally(() => handle.close());
}

/** Creates a folder durably. It creates no parent, which may have vanished a moment ago. */
async function createFolder(folder: string): Promise<void> {
  try {
    await mkdir(folder, { mode: 0o700 });
  } catch (error) {
    if (errorCode(error) === 'ENOENT')
      throw new SnapshotStoreError(`ENOENT: there is no folder ${path.dirname(folder)}: mount or create it`, {
        retryable: false,
        cause: error,
      });
    if (errorCode(error) !== 'EEXIST') throw error;
  }
  await syncDirectory(path.dirname(folder));
}

import { randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { type FileHandle, mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import { AbortedError, type Archive, InvalidArgumentError, SnapshotNotFoundError } from '@lolraft/raft-core';
import { raceAbort, Semaphore } from '@lolraft/raft-core/internal';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';
import { failure } from './failures.js';

/** The subfolder for files that are being written. */
const PARTIAL = 'partial';
/** Milliseconds without a write after which such a file is left from a crash. */
const ABANDONED = 3_600_000;
const READ_BYTES = 1024 * 1024;
/** A large file is synced in steps, because the log's syncs may have to wait for one. */
const SYNC_BYTES = 8 * 1024 * 1024;
const NEVER: AbortSignal = new AbortController().signal;
// All concurrent calls share it.
setMaxListeners(0, NEVER);

/** An archive in a folder, which all members of the cluster must share. */
export class FsArchive implements Archive {
  readonly location: string;
  /** A network file system can hang. It must leave some of Node's four threads for the log. */
  readonly #threads = new Semaphore(2);
  #sweptAt = -Infinity;

  /** It creates the folder at the first write. @throws {InvalidArgumentError} */
  constructor(folder: string) {
    if (typeof folder !== 'string' || folder === '') throw new InvalidArgumentError('an archive needs a folder');
    this.location = path.resolve(folder);
  }

  async put(name: string, bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, signal = NEVER): Promise<void> {
    const file = path.join(this.location, name);
    const partial = path.join(this.location, PARTIAL, randomUUID());
    const call = <T>(run: () => Promise<T>, until = signal): Promise<T> => this.#call('a write', file, run, until);
    await call(() => this.#prepare(path.dirname(file)));
    let opening: Promise<FileHandle> | undefined;
    try {
      const handle = await call(() => (opening = open(partial, 'wx', 0o600)));
      let unsynced = 0;
      for await (const chunk of bytes) {
        await call(() => handle.appendFile(chunk));
        if ((unsynced += chunk.length) < SYNC_BYTES) continue;
        await call(() => handle.datasync());
        unsynced = 0;
      }
      await call(() => handle.sync().then(() => rename(partial, file)));
      await call(() => syncDirectory(path.dirname(file)));
    } finally {
      const cleanUp = call(() => close(opening).finally(() => rm(partial, { force: true })), NEVER);
      await raceAbort(cleanUp, signal);
    }
  }

  async #prepare(folder: string): Promise<void> {
    const partials = path.join(this.location, PARTIAL);
    await mkdir(partials, { recursive: true, mode: 0o700 });
    if ((await mkdir(folder, { recursive: true, mode: 0o700 })) !== undefined)
      for (const parent of ['..', '../..', '../../..']) await syncDirectory(path.resolve(folder, parent));
    if (performance.now() - this.#sweptAt < ABANDONED) return;
    this.#sweptAt = performance.now();
    for (const file of (await readdir(partials)).map((name) => path.join(partials, name))) {
      const { mtimeMs = Infinity } = (await unlessMissing(stat(file))) ?? {};
      if (Date.now() - mtimeMs > ABANDONED) await rm(file, { force: true });
    }
  }

  async *get(name: string, signal = NEVER): AsyncGenerator<Uint8Array, void> {
    const file = path.join(this.location, name);
    const call = <T>(run: () => Promise<T>, until = signal): Promise<T> => this.#call('a read', file, run, until);
    let opening: Promise<FileHandle> | undefined;
    try {
      const handle = await call(() => unlessMissing((opening = open(file))));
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
        call(() => close(opening), NEVER),
        signal,
      );
    }
  }

  async *list(folder: string, signal = NEVER): AsyncGenerator<string, void> {
    const parent = path.join(this.location, folder);
    const read = () => unlessMissing(readdir(parent, { withFileTypes: true }));
    const entries = (await this.#call('a listing', parent, read, signal)) ?? [];
    for (const name of entries.map((entry) => folder + entry.name + (entry.isDirectory() ? '/' : '')).sort())
      if (name.endsWith('/')) yield* this.list(name, signal);
      else yield name;
  }

  delete(name: string, signal = NEVER): Promise<void> {
    const file = path.join(this.location, name);
    return this.#call('the removal', file, () => rm(file, { force: true }), signal);
  }

  async #call<T>(action: string, file: string, run: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const release = await this.#threads.take(signal);
    if (signal.aborted) {
      release();
      throw new AbortedError('not_applied', signal.reason);
    }
    try {
      return await raceAbort(run().finally(release), signal);
    } catch (error) {
      throw failure(error, action, file);
    }
  }
}

/** An abort ends the wait for a file, which then still opens. The caller has had the error of one that did not. */
async function close(opening: Promise<FileHandle> | undefined): Promise<void> {
  const [result] = await Promise.allSettled([opening]);
  if (result.status === 'fulfilled') await result.value?.close();
}

function unlessMissing<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error: unknown) => {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  });
}

import { mkdir } from 'node:fs/promises';
import { ClosedError, StorageFailedError, StorageFormatError } from '@lolraft/raft-core';
import { errorCode } from '@lolraft/storage-kit';
import { damage, inUseError } from '@lolraft/storage-kit/internal';
import { MountClaim } from '../files/mount-claim.js';
import type { Handle, Iterator, Operation } from './binding.js';
import { mayBeMisread, nativePath } from './native-path.js';

export type { Operation } from './binding.js';

export interface DatabaseOptions {
  readonly createIfMissing: boolean;
  /** Bytes that RocksDB gathers in memory, and keeps in its write-ahead log, before it writes a table file. */
  readonly writeBufferBytes: number;
}

export interface KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
}

const PAGE_BYTES = 1024 * 1024;
const PAGE_RECORDS = 1000;

/**
 * A safe wrapper around RocksDB. The native code may crash the process if it is called before open, after close, or
 * after a failed open. So an instance exists only for an open handle, counts its calls, and waits for them in `close`.
 */
export class Database {
  readonly #handle: Handle;
  readonly #claim: MountClaim;
  /** One promise for each open scan, which resolves when the scan has ended. */
  readonly #scans = new Set<Promise<void>>();
  #pending = 0;
  #closing: Promise<void> | undefined;
  #onIdle: (() => void) | undefined;

  private constructor(handle: Handle, claim: MountClaim) {
    this.#handle = handle;
    this.#claim = claim;
  }

  /**
   * Opens a database, and loads the native code on first use. Importing this package does not load it.
   * @throws {StorageLockedError} if the database is already open, in this or another process.
   */
  static async open(path: string, options: DatabaseOptions): Promise<Database> {
    const createHandle = await loadNative();
    if (options.createIfMissing) await mkdir(path, { recursive: true });
    const location = await nativePath(path);
    const handle = createHandle(location);
    const claim = await MountClaim.make(path);
    try {
      await settle((done) => {
        handle.open(
          {
            createIfMissing: options.createIfMissing,
            // Payloads are often compressed already, and most of the log is deleted without being read.
            compression: false,
            writeBufferSize: options.writeBufferBytes,
            cacheSize: 8 * 1024 * 1024,
            blockSize: 16 * 1024,
            maxOpenFiles: 256,
          },
          done,
        );
      });
    } catch (error) {
      await claim.release();
      // The handle is dropped here: a second use of it could crash the process.
      if (mayBeMisread(location) && !isLockError(error))
        throw new StorageFailedError(
          `RocksDB cannot open ${path} (${String(error)}): on Windows, use a path that has only ASCII characters`,
          error,
        );
      throw isLockError(error) ? inUseError(path, error) : error;
    }
    const database = new Database(handle, claim);
    try {
      await claim.removeOthers();
      return database;
    } catch (error) {
      await database.close();
      throw error;
    }
  }

  /** The value of a key, or undefined if the key does not exist. */
  async get(key: Buffer): Promise<Buffer | undefined> {
    try {
      return await this.#run<Buffer | undefined>((done) => this.#handle.get(key, { fillCache: true }, done));
    } catch (error) {
      if (error instanceof Error && /notfound/i.test(error.message)) return undefined;
      throw error;
    }
  }

  /**
   * Writes the operations atomically and in order, and resolves once they are synced. Copies the bytes before it
   * returns.
   */
  batch(operations: Operation[]): Promise<void> {
    return this.#run((done) => this.#handle.batch(operations, { sync: true }, done));
  }

  /** The records of the range in order, in pages of about a megabyte or a thousand records. */
  async *scan(gte: Buffer, lt: Buffer): AsyncGenerator<KeyValue[], void, void> {
    this.#enter();
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => (end = resolve));
    this.#scans.add(ended);
    let iterator: Iterator | undefined;
    try {
      const opened = this.#handle.iterator({ gte, lt, highWaterMark: PAGE_BYTES, fillCache: false });
      iterator = opened;
      for (;;) {
        const page = await nextPage(opened);
        if (page.length === 0) return;
        yield page;
      }
    } finally {
      const opened = iterator;
      try {
        if (opened !== undefined) await settle<undefined>((done) => opened.end(done));
      } finally {
        this.#scans.delete(ended);
        end();
        this.#leave();
      }
    }
  }

  /** Resolves when the present scans have ended. A scan keeps the values and the files that it began with. */
  async scansEnded(): Promise<void> {
    await Promise.all(this.#scans);
  }

  /** How many flushes and compactions have failed since the open. No call reports their errors. */
  get backgroundErrors(): number {
    return this.#property('background-errors');
  }

  /** Whether RocksDB delays or blocks writes until its flushes and compactions have caught up. */
  get isThrottled(): boolean {
    return this.#property('actual-delayed-write-rate') > 0 || this.#property('is-write-stopped') > 0;
  }

  #property(name: string): number {
    if (this.#closing !== undefined) throw new ClosedError('the database');
    return Number(this.#handle.getProperty(`rocksdb.${name}`));
  }

  /** Reclaims the space of deleted keys in the range, by rewriting the rest. It resolves even if that fails. */
  compact(from: Buffer, to: Buffer): Promise<void> {
    return this.#run((done) => this.#handle.compactRange(from, to, done));
  }

  /** Closes the database, after every pending call has ended. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    if (this.#pending > 0) {
      await new Promise<void>((resolve) => {
        this.#onIdle = resolve;
      });
    }
    await settle<undefined>((done) => this.#handle.close(done));
    await this.#claim.release();
  }

  async #run<T = undefined>(call: (done: (error?: Error | null, value?: T) => void) => void): Promise<T> {
    this.#enter();
    try {
      return await settle(call);
    } finally {
      this.#leave();
    }
  }

  #enter(): void {
    if (this.#closing !== undefined) throw new ClosedError('the database');
    this.#pending++;
  }

  #leave(): void {
    if (--this.#pending === 0) this.#onIdle?.();
  }
}

/** @throws {StorageFailedError} if the optional dependency is not installed, or has no binary for this platform. */
export async function loadNative(): Promise<(path: string) => Handle> {
  try {
    return (await import('rocksdb')).default;
  } catch (error) {
    throw new StorageFailedError(explainLoadFailure(error, process), error);
  }
}

/** Explains why RocksDB does not load, and the remedy. Windows has no other durable storage to recommend. */
export function explainLoadFailure(
  error: unknown,
  { platform, arch }: Pick<NodeJS.Process, 'platform' | 'arch'>,
): string {
  const isWindows = platform === 'win32';
  if (isWindows && arch !== 'x64')
    return (
      `lol has no durable storage for Windows on ${arch}: rocksdb has no binary for it, and wal does not run on ` +
      'Windows. Use the x64 build of Node, or WSL'
    );
  const alternative = isWindows ? '' : ', or use storage wal for a new directory';
  if (errorCode(error)?.endsWith('MODULE_NOT_FOUND') === true)
    return (
      'RocksDB needs the optional dependency `rocksdb` of @lolraft/storage-rocksdb, which is not installed: ' +
      `install again with optional dependencies (\`npm install --include=optional\`)${alternative}`
    );
  return (
    `the native code of rocksdb does not load on ${platform}/${arch} with Node ${process.version}: ` +
    'it has binaries for macOS, and on x64 for Windows and Linux with glibc. ' +
    `Install the package again${alternative}. A bundle must leave rocksdb external`
  );
}

function settle<T>(call: (done: (error?: Error | null, value?: T) => void) => void): Promise<T> {
  return new Promise((resolve, reject) => {
    call((error, value) => {
      if (error) reject(asError(error));
      else resolve(value as T);
    });
  });
}

function nextPage(iterator: Iterator): Promise<KeyValue[]> {
  return new Promise((resolve, reject) => {
    const page: KeyValue[] = [];
    let bytes = 0;
    const step = (): void => {
      iterator.next((error, key, value) => {
        if (error) {
          reject(asError(error));
        } else if (key === undefined || value === undefined) {
          resolve(page);
        } else {
          page.push({ key, value });
          bytes += value.length;
          if (bytes >= PAGE_BYTES || page.length >= PAGE_RECORDS) resolve(page);
          else step();
        }
      });
    };
    step();
  });
}

/** Maps a native error. The binary for Windows is an older RocksDB, which reports other systems' tables as damaged. */
export function asError(error: Error, platform: NodeJS.Platform = process.platform): Error {
  if (platform === 'win32' && /unknown footer version/i.test(error.message))
    return new StorageFormatError(
      'RocksDB for Windows cannot read a directory of another system: take a backup there, and restore it here',
    );
  return /^corruption/i.test(error.message) ? damage(`RocksDB found damage: ${error.message}`, error) : error;
}

function isLockError(error: unknown): boolean {
  return error instanceof Error && /while lock file|lock hold by current process|lock file:/i.test(error.message);
}

import { statSync } from 'node:fs';
import path from 'node:path';
import { ClosedError, StorageFailedError } from '@lolraft/raft-core';
import { errorCode, retryOpen, syncDirectory, syncFile } from '@lolraft/storage-kit';
import { BUSY_TIMEOUT, Connection, WRITER_SETTINGS } from '../sql/binding.js';
import { isBusy, isDamage, isOpenError, storageFailed, WITHOUT_PEER } from '../sql/errors.js';
import { bytesOf, FreePages } from './free-pages.js';
import { Thread } from './thread.js';
import { View } from './view.js';
import { WAL_LIMITS, WalBound } from './wal-bound.js';
import { ProcessReads } from './process-reads.js';
import { WorkerReads } from './worker-reads.js';

/** Milliseconds between two checks of the files. A large WAL is emptied if no transaction has begun in between. */
const CHECK_INTERVAL = 1_000;
/** Milliseconds between two attempts to open a file. */
export const OPEN_RETRY_INTERVAL = 200;

/** The open database file, with the work beside its writer: syncs, views, and the bounds on its WAL and free pages. */
export class OpenFile {
  readonly connection: Connection;
  readonly reads: WorkerReads;
  readonly processReads: ProcessReads;
  /** A file that may be damaged gets no optional writes. */
  hasFailed = false;
  readonly #module: string;
  readonly #file: string;
  readonly #failed: (error: unknown) => void;
  readonly #wal: WalBound;
  readonly #freePages: FreePages;
  readonly #views = new Set<View>();
  readonly #copier: Thread;
  readonly #checkTimer: NodeJS.Timeout;
  #syncing: Promise<unknown> | undefined;
  #hasSyncedNames = false;
  #isClosed = false;
  #writes = 0;
  /** Whether another thread writes the file. */
  #isLent = false;

  /** @param failed gets errors of background work that must stop the node. */
  constructor(
    module: string,
    file: string,
    failed: (error: unknown) => void,
    log: (line: string) => void,
    limits = WAL_LIMITS,
    checkInterval = CHECK_INTERVAL,
  ) {
    this.#module = module;
    this.#file = file;
    this.#failed = failed;
    this.connection = new Connection(module, file);
    try {
      this.connection.exec(
        `PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA checkpoint_fullfsync = ON;
         PRAGMA journal_size_limit = ${limits.copy}; ${WRITER_SETTINGS}`,
      );
    } catch (error) {
      this.connection.close();
      throw error;
    }
    this.#copier = new Thread({ module, file, access: 'write' });
    this.#wal = new WalBound(file, limits, {
      views: this.#views,
      copyPages: () =>
        this.#retryOpen(() => this.#copier.run({ sql: 'PRAGMA wal_checkpoint(PASSIVE)', values: [], now: 0 })),
      truncate: () => void this.#withoutWaiting(() => this.connection.exec('PRAGMA wal_checkpoint(TRUNCATE)')),
      readEnded: () => Promise.all([this.reads.idle, this.processReads.cancelAll()]),
      failed: (error) => {
        // Closing copies the WAL too, so a copy that could not begin is no longer needed.
        if (!this.#isClosed || !isOpenError(error)) failed(error);
      },
      log,
    });
    this.#freePages = new FreePages(file, {
      connection: this.connection,
      backpressure: () => (this.#isClosed ? undefined : this.backpressure()),
      // The WAL cannot be reused while a view is open.
      tryBegin: () =>
        !(this.#isClosed || this.hasFailed || this.#isLent || this.#views.size > 0 || this.connection.inTransaction) &&
        this.tryBegin(),
      log,
    });
    const { ino } = statSync(file);
    this.#checkTimer = setInterval(() => void this.#check(ino).catch(failed), checkInterval).unref();
    this.processReads = new ProcessReads(module, file);
    this.reads = new WorkerReads(module, file, {
      pause: () => this.#wal.readPause,
      writes: () => this.#writes,
      log,
      failed: (error) => {
        if (isDamage(error)) failed(error);
      },
    });
  }

  /** The bytes of the pages in use. A copy needs no space for the free ones. 0 if the file is closed or unreadable. */
  get size(): number {
    if (this.#isClosed) return 0;
    try {
      const { all, free } = bytesOf(this.connection);
      return all - free;
    } catch (error) {
      // The caller may be within a step of consensus, which must end before the group stops.
      if (!isBusy(error)) queueMicrotask(() => this.#failed(error));
      return 0;
    }
  }

  /** Resolves when the views and the running query no longer read the file. */
  async endReads(): Promise<void> {
    await Promise.all([this.#wal.endViews(), this.reads.idle, this.processReads.cancelAll()]);
  }

  /** Begins a transaction, unless another program holds the write lock. It never waits. */
  tryBegin(): boolean {
    this.#writes++;
    return this.#withoutWaiting(() => this.connection.run('BEGIN IMMEDIATE'));
  }

  /** Whether another connection holds the write lock. */
  isLocked(): boolean {
    return !this.#withoutWaiting(() => this.connection.exec('BEGIN IMMEDIATE; ROLLBACK'));
  }

  /** @returns false if a lock is held. */
  #withoutWaiting(run: () => void): boolean {
    this.connection.exec('PRAGMA busy_timeout = 0');
    try {
      run();
      return true;
    } catch (error) {
      if (isBusy(error)) return false;
      throw error;
    } finally {
      this.connection.exec(`PRAGMA busy_timeout = ${BUSY_TIMEOUT}`);
    }
  }

  /** Begins a transaction. @throws {StorageFailedError} if another program holds the write lock for 5 seconds. */
  begin(): void {
    this.#writes++;
    try {
      this.connection.run('BEGIN IMMEDIATE');
    } catch (error) {
      if (!isBusy(error)) throw error;
      throw new StorageFailedError(
        `another program holds the write lock of ${this.#file}: close that program, and restart this node. ` +
          'No entry is at fault. Other programs must open the file read-only',
        error,
      );
    }
  }

  get path(): string {
    return this.#file;
  }

  /** Pauses the upkeep of the file while another thread writes it. Emptying the WAL could block this one for long. */
  async lend<T>(work: (file: string) => Promise<T>): Promise<T> {
    this.#isLent = true;
    try {
      await this.#wal.copying;
      return await work(this.#file);
    } finally {
      this.#isLent = false;
    }
  }

  /** Makes all commits so far durable. Pages that have left the WAL were synced when they were copied. */
  sync(): Promise<void> {
    const syncing = this.#retryOpen(() => this.#sync());
    this.#syncing = Promise.allSettled([syncing]);
    return syncing;
  }

  async #sync(): Promise<void> {
    if (this.#isClosed) throw new ClosedError('the database');
    // The database itself is never opened here: closing any descriptor of it would drop SQLite's locks.
    await syncFile(`${this.#file}-wal`);
    if (this.#hasSyncedNames) return;
    for (const parent of ['..', '../..', '../../..']) await syncDirectory(path.resolve(this.#file, parent));
    this.#hasSyncedNames = true;
  }

  view(purpose: 'snapshot' | 'comparison'): View {
    const view = new View(this.#module, this.#file, purpose, (error) => {
      this.#views.delete(view);
      if (isDamage(error)) this.#failed(error);
    });
    this.#views.add(view);
    return view;
  }

  /** See `WalBound.backpressure`. */
  backpressure(): Promise<void> | undefined {
    try {
      return this.reads.holding?.then(() => this.backpressure()) ?? this.#wal.backpressure();
    } catch (error) {
      throw errorCode(error) === 'ENOENT' ? this.#deleted() : error;
    }
  }

  async #check(inode: number): Promise<void> {
    // The writer would continue with its descriptor, but no snapshot or worker query could read that file.
    const stats = statSync(this.#file, { throwIfNoEntry: false });
    if (stats?.ino !== inode) throw this.#deleted();
    if (this.#isLent) return;
    try {
      // Only a copy of the WAL cuts off the pages that the database has released.
      const isTooLong = stats.size > bytesOf(this.connection).all;
      await Promise.all([this.#wal.shrinkIfIdle(isTooLong), this.#freePages.releaseIfDue()]);
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
  }

  #deleted(): StorageFailedError {
    return new StorageFailedError(
      `${this.#file} was deleted or replaced: restart this node to fetch a peer's copy. ` +
        `${WITHOUT_PEER}. Read that before a restart, because this process still has the file open`,
      undefined,
    );
  }

  /** A burst of connections can take all descriptors. A failed open has changed nothing, unlike a failed sync. */
  async #retryOpen<T>(run: () => Promise<T>): Promise<T> {
    const isRetryable = (error: unknown): boolean => isOpenError(error) && !this.#isClosed;
    try {
      return await retryOpen(run, isRetryable, OPEN_RETRY_INTERVAL);
    } catch (error) {
      throw isRetryable(error) ? storageFailed(error) : error;
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#checkTimer);
    for (const view of this.#views) view.release();
    await Promise.all([this.#wal.copying, this.#syncing, this.reads.close(), this.processReads.cancelAll()]);
    await this.#copier.close();
    this.connection.close();
  }
}

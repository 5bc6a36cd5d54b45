import { statSync } from 'node:fs';
import path from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { ClosedError, StorageFailedError } from '@lolraft/raft-core';
import { syncDirectory, syncFile } from '@lolraft/storage-kit';
import { BUSY_TIMEOUT, Connection } from '../sql/binding.js';
import { isBusy, isDamage, isOpenError, storageFailed } from '../sql/errors.js';
import { Thread } from './thread.js';
import { View } from './view.js';
import { WorkerReads } from './worker-reads.js';

/** Sizes of SQLite's WAL, in bytes. */
export interface WalLimits {
  /** Above this, its pages are copied into the database. A start after a kill reads the whole WAL. */
  readonly copy: number;
  /** Above this, views get as much time as commands, so that they end. */
  readonly spill: number;
  /** Above this, commands wait until it is empty. */
  readonly max: number;
}

const MIB = 1024 * 1024;
const WAL_LIMITS: WalLimits = { copy: 32 * MIB, spill: 128 * MIB, max: 256 * MIB };
/** Milliseconds for which views are spilled in one turn of the event loop. */
const SPILL_SLICE = 8;
/** Milliseconds between two checks of the files. A large WAL is emptied if no transaction has begun in between. */
const CHECK_INTERVAL = 1_000;
/** Milliseconds between two attempts to open a file, and until the last one. */
export const OPEN_RETRY = { interval: 200, timeout: 10_000 };

/** The open database file, with the work beside its writer: syncs, views, and the bound on its WAL. */
export class OpenFile {
  readonly connection: Connection;
  readonly reads: WorkerReads;
  /** See `ThreadData.applying`. */
  readonly applying = new Float64Array(new SharedArrayBuffer(8));
  readonly #module: string;
  readonly #file: string;
  readonly #failed: (error: unknown) => void;
  readonly #log: (line: string) => void;
  readonly #limits: WalLimits;
  readonly #views = new Set<View>();
  #copier: Thread;
  readonly #checkTimer: NodeJS.Timeout;
  /** Whether no transaction has begun since that timer last fired. */
  #isIdle = false;
  #copying: Promise<void> | undefined;
  /** The last pass of a copy. SQLite reuses the WAL only if nothing was written during that pass. */
  #lastPass: Promise<unknown[][]> | undefined;
  /** The size of the WAL after a copy, until it shrinks. A reader can prevent that. */
  #copiedSize = 0;
  /** Whether the reader that keeps the WAL from shrinking has been logged. */
  #hasLoggedReader = false;
  #syncing: Promise<unknown> | undefined;
  #hasSyncedNames = false;
  #isClosed = false;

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
    this.#log = log;
    this.#limits = limits;
    this.connection = new Connection(module, file);
    try {
      this.connection.exec(
        `PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA checkpoint_fullfsync = ON;
         PRAGMA wal_autocheckpoint = 0; PRAGMA journal_size_limit = ${limits.copy};
         PRAGMA cache_size = -16000; PRAGMA cell_size_check = ON`,
      );
    } catch (error) {
      this.connection.close();
      throw error;
    }
    this.#copier = this.#newCopier();
    const { ino } = statSync(file);
    this.#checkTimer = setInterval(() => void this.#check(ino).catch(failed), checkInterval).unref();
    this.reads = new WorkerReads(module, file, {
      // Slow statements must not follow each other without a gap in which the WAL is emptied.
      pause: () => (this.#lastPass === undefined ? undefined : this.#copying),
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
      const pragma = (name: string): number => Number(this.connection.all(`PRAGMA ${name}`)[0]?.[0]);
      return (pragma('page_count') - pragma('freelist_count')) * pragma('page_size');
    } catch (error) {
      // The caller may be within a step of consensus, which must end before the group stops.
      if (!isBusy(error)) queueMicrotask(() => this.#failed(error));
      return 0;
    }
  }

  /** Begins a transaction, unless another program holds the write lock. It never waits. */
  tryBegin(): boolean {
    return this.#withoutWaiting(() => this.connection.run('BEGIN IMMEDIATE'));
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
    // The entry is not the cause of this wait, so it must not be reported as endless.
    const index = this.applying[0] ?? 0;
    this.applying[0] = 0;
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
    this.applying[0] = index;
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

  /** Call it before each transaction, and await the promise, if any. It never rejects. */
  backpressure(): Promise<void> | undefined {
    this.#isIdle = false;
    const { copy, spill, max } = this.#limits;
    const { size } = statSync(`${this.#file}-wal`);
    if (size < this.#copiedSize) {
      this.#copiedSize = 0;
      this.#hasLoggedReader = false;
    }
    if (this.#views.size > 0) return size > spill ? this.#spill(size > max) : undefined;
    if (size > this.#copiedSize + copy) this.#copying ??= this.#copy(size > max);
    return this.#lastPass !== undefined || size > spill ? this.#copying : undefined;
  }

  async #check(inode: number): Promise<void> {
    // The writer would continue with its descriptor, but no snapshot or worker query could read that file.
    if (statSync(this.#file, { throwIfNoEntry: false })?.ino !== inode)
      throw new StorageFailedError(
        `${this.#file} was deleted or replaced: restart this node, and a peer repairs it`,
        undefined,
      );
    await this.#shrinkIfIdle();
  }

  /** Otherwise only the next transaction shrinks the WAL, and a disk that the WAL has filled accepts no command. */
  async #shrinkIfIdle(): Promise<void> {
    const wasIdle = this.#isIdle;
    this.#isIdle = true;
    if (!wasIdle || this.#copying !== undefined || this.#views.size > 0) return;
    const size = statSync(`${this.#file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
    if (size <= this.#limits.copy) return;
    this.#copying = this.#copy(size > this.#limits.max, true);
    await this.#copying;
  }

  async #spill(completely: boolean): Promise<void> {
    do {
      const end = performance.now() + SPILL_SLICE;
      while (this.#views.size > 0 && performance.now() < end) for (const view of this.#views) view.spill();
      await setImmediate();
    } while (completely && this.#views.size > 0);
  }

  async #copy(waitsForReader: boolean, truncates = false): Promise<void> {
    const pass = (): Promise<unknown[][]> => this.#retryOpen(() => this.#copyOnce());
    try {
      await pass();
      this.#lastPass = Promise.resolve(waitsForReader ? this.reads.idle : undefined).then(pass);
      const [[, frames, copied] = []] = await this.#lastPass;
      if (truncates && copied === frames)
        this.#withoutWaiting(() => this.connection.exec('PRAGMA wal_checkpoint(TRUNCATE)'));
      this.#copiedSize = statSync(`${this.#file}-wal`).size;
      // This node's own readers have ended, or began during this copy and hold back only the newest frames.
      if (waitsForReader && Number(copied) < Number(frames) / 2) this.#logReader();
    } catch (error) {
      // Closing copies the WAL too, so a copy that could not begin is no longer needed.
      if (!this.#isClosed || !isOpenError(error)) this.#failed(error);
    } finally {
      this.#lastPass = undefined;
      this.#copying = undefined;
    }
  }

  async #copyOnce(): Promise<unknown[][]> {
    try {
      return await this.#copier.run({ sql: 'PRAGMA wal_checkpoint(PASSIVE)', values: [], now: 0 });
    } catch (error) {
      if (!isOpenError(error)) throw error;
      // A thread remembers a module that it could not load.
      const failed = this.#copier;
      this.#copier = this.#newCopier();
      await failed.close();
      throw error;
    }
  }

  #newCopier(): Thread {
    return new Thread({ module: this.#module, file: this.#file, access: 'write', applying: this.applying });
  }

  /** A burst of connections can take all descriptors. A failed open has changed nothing, unlike a failed sync. */
  async #retryOpen<T>(run: () => Promise<T>): Promise<T> {
    const deadline = performance.now() + OPEN_RETRY.timeout;
    for (;;) {
      try {
        return await run();
      } catch (error) {
        if (!isOpenError(error) || this.#isClosed) throw error;
        if (performance.now() >= deadline) throw storageFailed(error);
      }
      await setTimeout(OPEN_RETRY.interval);
    }
  }

  #logReader(): void {
    if (this.#hasLoggedReader) return;
    this.#hasLoggedReader = true;
    this.#log(
      `another program keeps a read transaction open on ${this.#file}: end it, or the WAL grows until the disk is ` +
        `full. It has ${Math.round(this.#copiedSize / MIB)} MiB now`,
    );
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#checkTimer);
    for (const view of this.#views) view.release();
    await Promise.all([this.#copying, this.#syncing, this.reads.close()]);
    await this.#copier.close();
    this.connection.close();
  }
}

// Gives the space of deleted rows back to the file system. SQLite moves only pages for that, so rows keep their rowids
// and their order, and each node decides by itself.
import { setTimeout } from 'node:timers/promises';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { Connection } from '../sql/binding.js';
import { isDiskError } from '../sql/errors.js';

/** A database needs this before its first table. */
export const ALLOW_SHRINKING = 'PRAGMA auto_vacuum = INCREMENTAL';

/** @limit Bytes of free pages that a database may always keep. Above that, it shrinks once a quarter of it is free. */
const KEPT_FREE_BYTES = 8 * 1024 * 1024;
const KEPT_FREE_FRACTION = 1 / 4;
/** Milliseconds of one transaction, and of the pause after it, in which commands run. */
const STEP = 4;
const PAUSE = 16;
/** Milliseconds without an attempt after an error of the disk. */
const ERROR_PAUSE = 60_000;

interface FreePagesDeps {
  readonly connection: Connection;
  /** Resolves when the WAL has capacity. */
  backpressure(): Promise<void> | undefined;
  /** Begins a transaction, unless the file is closed, has failed, is locked, or is being read completely. */
  tryBegin(): boolean;
  log(line: string): void;
}

/** The bytes of all pages, and of the free ones. */
export function bytesOf(connection: Connection): { readonly all: number; readonly free: number } {
  const pragma = (name: string): number => Number(connection.all(`PRAGMA ${name}`)[0]?.[0]);
  const size = pragma('page_size');
  return { all: pragma('page_count') * size, free: pragma('freelist_count') * size };
}

export class FreePages {
  readonly #file: string;
  readonly #deps: FreePagesDeps;
  /** A time of `performance.now`. Infinite during a run, and for a file that cannot shrink. */
  #nextAttempt = 0;

  constructor(file: string, deps: FreePagesDeps) {
    this.#file = file;
    this.#deps = deps;
  }

  /** Removes all free pages in short steps, if there are many. The file shrinks when its WAL is copied. */
  async releaseIfDue(): Promise<void> {
    if (performance.now() < this.#nextAttempt) return;
    const { connection } = this.#deps;
    const { all, free } = bytesOf(connection);
    if (free <= Math.max(KEPT_FREE_BYTES, all * KEPT_FREE_FRACTION)) return;
    this.#nextAttempt = Infinity;
    if (connection.all('PRAGMA auto_vacuum')[0]?.[0] === 0n) {
      this.#deps.log(
        `${Math.round(free / 2 ** 20)} MiB of ${this.#file} are free, but a file of an earlier release cannot shrink. ` +
          'To replace it, see "Free space" in docs/reference/sqlite.md',
      );
      return;
    }
    try {
      do {
        await setTimeout(PAUSE, undefined, { ref: false });
        await this.#deps.backpressure();
      } while (this.#deps.tryBegin() && this.#step());
      this.#nextAttempt = 0;
    } catch (error) {
      // No command depends on this work, so a full disk must not stop the node here.
      if (!isDiskError(error)) throw error;
      this.#deps.log(`${this.#file} cannot shrink now (${errorMessage(error)}): check the disk and its free space`);
      this.#nextAttempt = performance.now() + ERROR_PAUSE;
    }
  }

  /** Ends the open transaction. @returns whether free pages are left. */
  #step(): boolean {
    const { connection } = this.#deps;
    const deadline = performance.now() + STEP;
    try {
      do connection.exec('PRAGMA incremental_vacuum(16)');
      while (performance.now() < deadline && bytesOf(connection).free > 0);
      connection.run('COMMIT');
    } finally {
      if (connection.inTransaction) connection.run('ROLLBACK');
    }
    return bytesOf(connection).free > 0;
  }
}

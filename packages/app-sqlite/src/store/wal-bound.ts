import { statSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { View } from './view.js';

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
export const WAL_LIMITS: WalLimits = { copy: 32 * MIB, spill: 128 * MIB, max: 256 * MIB };
/** Milliseconds for which views are spilled in one turn of the event loop. */
const SPILL_SLICE = 8;

interface WalBoundDeps {
  /** The views whose transactions are open. */
  readonly views: ReadonlySet<View>;
  /** Runs a passive checkpoint of SQLite in another thread, and returns its rows. */
  copyPages(): Promise<unknown[][]>;
  /** Empties the file, unless a lock is held. */
  truncate(): void;
  /** Cancels the reads of operators. Resolves when those and the running query of `allInWorker` have ended. */
  readEnded(): Promise<unknown> | undefined;
  failed(error: unknown): void;
  log(line: string): void;
}

/** Keeps SQLite's WAL within its limits. */
export class WalBound {
  readonly #file: string;
  readonly #limits: WalLimits;
  readonly #deps: WalBoundDeps;
  /** Whether no transaction has begun since the last `shrinkIfIdle`. */
  #isIdle = false;
  #copying: Promise<void> | undefined;
  /** The last pass of a copy. SQLite reuses the WAL only if nothing was written during that pass. */
  #lastPass: Promise<unknown[][]> | undefined;
  /** The size of the WAL after a copy, until it shrinks. A reader can prevent that. */
  #copiedSize = 0;
  /** Whether the reader that keeps the WAL from shrinking has been logged. */
  #hasLoggedReader = false;

  /** @param file the path of the database. */
  constructor(file: string, limits: WalLimits, deps: WalBoundDeps) {
    this.#file = file;
    this.#limits = limits;
    this.#deps = deps;
  }

  /** Resolves when the running copy has ended. */
  get copying(): Promise<void> | undefined {
    return this.#copying;
  }

  /** Slow statements wait for this. They must not follow each other without a gap in which the WAL is emptied. */
  get readPause(): Promise<void> | undefined {
    return this.#lastPass === undefined ? undefined : this.#copying;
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
    if (this.#deps.views.size > 0) return size > spill ? this.#spill(size > max) : undefined;
    if (size > this.#copiedSize + copy) this.#copying ??= this.#copy(size > max);
    return this.#lastPass !== undefined || size > spill ? this.#copying : undefined;
  }

  /**
   * Otherwise only the next transaction shrinks the WAL, and a disk that the WAL has filled accepts no command.
   * @param isUrgent also if the WAL is small or in use.
   */
  async shrinkIfIdle(isUrgent = false): Promise<void> {
    const wasIdle = this.#isIdle;
    this.#isIdle = true;
    if (!(wasIdle || isUrgent) || this.#copying !== undefined || this.#deps.views.size > 0) return;
    const size = statSync(`${this.#file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
    if (size <= this.#limits.copy && !isUrgent) return;
    this.#copying = this.#copy(size > this.#limits.max, true);
    await this.#copying;
  }

  /** Ends the transactions of all views, in time slices. A comparison reads slowly, and could take many minutes. */
  endViews(): Promise<void> {
    return this.#spill(true);
  }

  async #spill(completely: boolean): Promise<void> {
    do {
      const end = performance.now() + SPILL_SLICE;
      while (this.#deps.views.size > 0 && performance.now() < end) for (const view of this.#deps.views) view.spill();
      await setImmediate();
    } while (completely && this.#deps.views.size > 0);
  }

  async #copy(waitsForReader: boolean, truncates = false): Promise<void> {
    const pass = (): Promise<unknown[][]> => this.#deps.copyPages();
    try {
      await pass();
      this.#lastPass = Promise.resolve(waitsForReader ? this.#deps.readEnded() : undefined).then(pass);
      const [[, frames, copied] = []] = await this.#lastPass;
      if (truncates && copied === frames) this.#deps.truncate();
      this.#copiedSize = statSync(`${this.#file}-wal`).size;
      // This node's own readers have ended, or began during this copy and hold back only the newest frames.
      if (waitsForReader && Number(copied) < Number(frames) / 2) this.#logReader();
    } catch (error) {
      this.#deps.failed(error);
    } finally {
      this.#lastPass = undefined;
      this.#copying = undefined;
    }
  }

  #logReader(): void {
    if (this.#hasLoggedReader) return;
    this.#hasLoggedReader = true;
    this.#deps.log(
      `another program keeps a read transaction open on ${this.#file}: end it, or the WAL grows until the disk is ` +
        `full. It has ${Math.round(this.#copiedSize / MIB)} MiB now`,
    );
  }
}

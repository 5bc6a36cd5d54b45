import type { StatsFs } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { StorageFullError } from '@lolraft/raft-core';

const REFRESH_MS = 1000;
/** Peak disk use per byte of entries: one copy each in the write-ahead log, a table, and the merged table. */
const AMPLIFICATION = 3;

const inMiB = (bytes: number): string => `${Math.max(0, Math.floor(bytes / 1_048_576))} MiB`;

/**
 * Rejects entries while there is still space for compaction, truncation and the database's own work (rule 17 of
 * docs/safety.md). Queries the file system about once a second, and counts the bytes written in between.
 */
export class SpaceGuard {
  readonly #path: string;
  readonly #reserve: number;
  #free = 0;
  #spent = 0;
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #refreshing: Promise<void> | undefined;
  #isShort = false;

  constructor(path: string, reserve: number) {
    this.#path = path;
    this.#reserve = reserve;
  }

  /** Whether the last request was refused. */
  get isShort(): boolean {
    return this.#isShort;
  }

  /**
   * Returns undefined in the usual case that there is known to be space. Otherwise returns a promise for a fresh
   * check.
   * @throws {StorageFullError}
   */
  admit(bytes: number): Promise<void> | undefined {
    const cost = bytes * AMPLIFICATION;
    if (performance.now() - this.#refreshedAt > REFRESH_MS) this.#refreshOnce().catch(() => undefined);
    if (this.#hasSpace(cost)) {
      this.#spent += cost;
      return undefined;
    }
    return this.#admitSlowly(cost);
  }

  async #admitSlowly(cost: number): Promise<void> {
    await this.#refreshOnce();
    this.#isShort = !this.#hasSpace(cost);
    if (this.#isShort) {
      throw new StorageFullError(
        `${inMiB(this.#free)} are free on the disk of ${this.#path}, and ${inMiB(this.#reserve)} are kept in reserve: ` +
          'free some space, let the log be compacted, or lower reserveBytes',
      );
    }
    this.#spent += cost;
  }

  #hasSpace(cost: number): boolean {
    return this.#free - this.#spent - cost >= this.#reserve;
  }

  #refreshOnce(): Promise<void> {
    this.#refreshing ??= this.#refresh().finally(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  async #refresh(): Promise<void> {
    this.#refreshedAt = performance.now();
    const stats: StatsFs & { readonly frsize?: number } = await statfs(this.#path);
    // Blocks are counted in `frsize`, which newer versions of Node report. On virtiofs, `bsize` is 256 times that.
    this.#free = stats.bavail * (stats.frsize ?? stats.bsize);
    this.#spent = 0;
  }
}

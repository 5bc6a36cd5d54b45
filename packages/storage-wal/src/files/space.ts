import type { StatsFs } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { StorageFullError } from '@lolraft/raft-core';

const REFRESH_MS = 1000;

const inMiB = (bytes: number): string => `${Math.max(0, Math.floor(bytes / 1_048_576))} MiB`;

/**
 * Refuses entries while space is still left for everything else: votes, truncation, compaction (rule 17 of docs/safety.md).
 * Asks the file system about once a second, and counts what was written meanwhile.
 */
export class SpaceGuard {
  readonly #path: string;
  readonly #reserve: number;
  #free = 0;
  #spent = 0;
  #askedAt = Number.NEGATIVE_INFINITY;
  #asking: Promise<void> | undefined;

  constructor(path: string, reserve: number) {
    this.#path = path;
    this.#reserve = reserve;
  }

  /** Whether there is surely room for so many bytes, which are then counted: asks nobody, and so takes no time. */
  takes(bytes: number): boolean {
    if (performance.now() - this.#askedAt > REFRESH_MS) this.#ask().catch(() => undefined);
    const fits = this.#free - this.#spent - bytes >= this.#reserve;
    if (fits) this.#spent += bytes;
    return fits;
  }

  /** Asks the file system first. */
  async takesNow(bytes: number): Promise<boolean> {
    await this.#ask();
    return this.takes(bytes);
  }

  /** Free bytes of the disk, the reserve included. */
  get free(): number {
    return this.#free - this.#spent;
  }

  refusal(): StorageFullError {
    return new StorageFullError(
      `${inMiB(this.#free)} are free on the disk of ${this.#path}, and ${inMiB(this.#reserve)} are kept in reserve: ` +
        'free some space, let the log be compacted, or lower reserveBytes',
    );
  }

  #ask(): Promise<void> {
    this.#asking ??= this.#refresh().finally(() => {
      this.#asking = undefined;
    });
    return this.#asking;
  }

  async #refresh(): Promise<void> {
    this.#askedAt = performance.now();
    const stats: StatsFs & { readonly frsize?: number } = await statfs(this.#path);
    // Blocks are counted in `frsize`, which newer versions of Node report. On virtiofs, `bsize` is 256 times that.
    this.#free = stats.bavail * (stats.frsize ?? stats.bsize);
    this.#spent = 0;
  }
}

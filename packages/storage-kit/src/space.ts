import type { StatsFs } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { StorageFullError } from '@lolraft/raft-core';

const REFRESH_MS = 1000;

const inMiB = (bytes: number): string => `${Math.max(0, Math.floor(bytes / 1_048_576))} MiB`;

/**
 * Rejects entries while there is still space for votes, truncation and compaction (rule 17 of
 * docs/reference/safety.md). Queries the file system about once a second, and counts the bytes written in between.
 */
export class SpaceGuard {
  readonly #path: string;
  readonly #reserve: number;
  #free = 0;
  #spent = 0;
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #refreshing: Promise<void> | undefined;

  constructor(path: string, reserve: number) {
    this.#path = path;
    this.#reserve = reserve;
  }

  /**
   * Counts the bytes as used if they fit in the last known free space. Never waits for the file system.
   * @param reserveShare The fraction of the reserve that the bytes may use.
   */
  tryAdmit(bytes: number, reserveShare = 0): boolean {
    if (performance.now() - this.#refreshedAt > REFRESH_MS) this.#refreshOnce().catch(() => undefined);
    const fits = this.#free - this.#spent - bytes >= this.#reserve * (1 - reserveShare);
    if (fits) this.#spent += bytes;
    return fits;
  }

  /** Like `tryAdmit`, but queries the file system first. */
  async refreshAndTryAdmit(bytes: number, reserveShare = 0): Promise<boolean> {
    await this.#refreshOnce();
    return this.tryAdmit(bytes, reserveShare);
  }

  /** Free bytes of the disk, the reserve included. */
  get free(): number {
    return this.#free - this.#spent;
  }

  /** The error for bytes that were not admitted. */
  refusal(): StorageFullError {
    const advice = 'free some space, or in your own program lower reserveBytes';
    return reserveError(this.#path, this.#free, this.#reserve, advice);
  }

  #refreshOnce(): Promise<void> {
    this.#refreshing ??= this.#refresh().finally(() => {
      this.#refreshing = undefined;
    });
    return this.#refreshing;
  }

  async #refresh(): Promise<void> {
    this.#refreshedAt = performance.now();
    this.#free = await freeBytes(this.#path);
    this.#spent = 0;
  }
}

/** The bytes that this process may still write to the disk of `path`. */
export async function freeBytes(path: string): Promise<number> {
  const stats: Omit<StatsFs, 'frsize'> & { readonly frsize?: number } = await statfs(path);
  // Blocks are counted in `frsize`, which other runtimes may lack. On virtiofs, `bsize` is 256 times that.
  return stats.bavail * (stats.frsize ?? stats.bsize);
}

/** The error for a write that would use the reserved space. */
export function reserveError(path: string, free: number, reserve: number, advice: string): StorageFullError {
  return new StorageFullError(
    `${inMiB(free)} are free on the disk of ${path}, and ${inMiB(reserve)} are kept in reserve: ${advice}`,
  );
}

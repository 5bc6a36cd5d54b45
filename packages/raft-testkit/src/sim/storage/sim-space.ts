import type { GroupWrite } from '@lolraft/raft-core';
import type { Kernel } from '../kernel/kernel.js';

export const RESERVE_BYTES = 16 * 1024 * 1024;

/** The free space of a disk with a reserve. Only entries take space, and only the scenario returns it. */
export class SimSpace {
  /** Bytes, the reserve included. */
  free = Infinity;
  readonly #kernel: Kernel;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  fits(bytes: number, reserveShare = 0): boolean {
    return this.free - bytes >= RESERVE_BYTES * (1 - reserveShare);
  }

  /** Rule 17: the last quarter of the reserve stays free for votes and compaction. */
  tryTake(writes: readonly GroupWrite[]): boolean {
    const bytes = writes.flatMap(({ entries = [] }) => entries).reduce((sum, { byteLength }) => sum + byteLength, 0);
    if (!this.fits(bytes, writes[0]?.reserveShare)) return false;
    this.free -= bytes;
    if (this.free < RESERVE_BYTES / 4) this.#kernel.violate('reserve', 'entries use the last quarter of the reserve');
    return true;
  }
}

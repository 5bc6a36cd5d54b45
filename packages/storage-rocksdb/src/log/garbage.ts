import { blockKey } from './keys.js';

/**
 * Blocks below their group's first index that are not yet deleted. Deleting very many at once would block the event
 * loop, so each write deletes some.
 */
export class Garbage {
  /** The last index and the epoch of each block, interleaved. */
  #pairs: number[] = [];
  #taken = 0;

  get length(): number {
    return this.#pairs.length / 2 - this.#taken;
  }

  add(last: number, epoch: number): void {
    this.#pairs.push(last, epoch);
  }

  /** Removes and returns the keys of at most `count` blocks. */
  take(prefix: Buffer, count: number): Buffer[] {
    const keys: Buffer[] = [];
    const end = Math.min(this.#taken + count, this.#pairs.length / 2);
    for (; this.#taken < end; this.#taken++) {
      const at = this.#taken * 2;
      keys.push(blockKey(prefix, this.#pairs[at] as number, this.#pairs[at + 1] as number));
    }
    if (this.length === 0) {
      this.#pairs = [];
      this.#taken = 0;
    }
    return keys;
  }
}

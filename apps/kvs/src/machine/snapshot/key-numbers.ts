import type { Version } from '../tree/version.js';
import { hashOf, type HashSeed, newHashSeed } from './key-hash.js';

const INITIAL_SLOTS = 1_024;

/**
 * A hash table from keys to numbers that stores no keys: the caller finds a key by its number. So a million entries
 * take 16 MB, and cost the garbage collector nothing.
 */
export class KeyNumbers {
  readonly #matches: (number: number, key: Version) => boolean;
  readonly #seed: HashSeed = newHashSeed();
  /** Each slot has the hash of a key, followed by its number. The number of a free slot is 0. */
  #slots = new Int32Array(2 * INITIAL_SLOTS);
  #size = 0;
  #hash = 0;
  /** The index of the number that `seek` found last. */
  #at = 1;

  /** @param matches Returns whether a stored number belongs to a key. */
  constructor(matches: (number: number, key: Version) => boolean) {
    this.#matches = matches;
  }

  /** Finds the slot for the key of a version, which `set` then writes. @returns its number; 0 if it has none. */
  seek(key: Version): number {
    const slots = this.#slots;
    const mask = slots.length - 1;
    const hash = hashOf(key.bytes, this.#seed, key.keyAt, key.keyLength);
    let at = ((2 * hash) & mask) + 1;
    for (let number = slots[at] as number; number !== 0; number = slots[at] as number) {
      if (slots[at - 1] === hash && this.#matches(number, key)) break;
      at = (at + 2) & mask;
    }
    this.#hash = hash;
    this.#at = at;
    return slots[at] as number;
  }

  /** @param number A 32-bit integer other than 0. */
  set(number: number): void {
    const isNew = this.#slots[this.#at] === 0;
    this.#slots[this.#at - 1] = this.#hash;
    this.#slots[this.#at] = number;
    // Half of the slots stay free.
    if (isNew && 4 * ++this.#size > this.#slots.length) this.#grow();
  }

  #grow(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 1;
    for (let i = 1; i < old.length; i += 2) {
      const number = old[i] as number;
      if (number === 0) continue;
      const hash = old[i - 1] as number;
      let at = ((2 * hash) & mask) + 1;
      while (slots[at] !== 0) at = (at + 2) & mask;
      slots[at - 1] = hash;
      slots[at] = number;
    }
    this.#slots = slots;
  }

  /** How many keys have a number. */
  get size(): number {
    return this.#size;
  }

  /** The numbers of all keys, in no order. */
  *values(): Generator<number, void, undefined> {
    for (let i = 1; i < this.#slots.length; i += 2) if (this.#slots[i] !== 0) yield this.#slots[i] as number;
  }
}

import type { Version } from '../state/version.js';
import { hashOf, type HashSeed, newHashSeed } from './key-hash.js';

const FIRST_PLACES = 1_024;

/**
 * A number for each of many keys: a hash table that has numbers only. The keys themselves are elsewhere, where their numbers lead. So a million of them
 * take 16 MB, and the garbage collector has nothing to look at.
 */
export class KeyNumbers {
  readonly #isOf: (number: number, key: Version) => boolean;
  readonly #seed: HashSeed = newHashSeed();
  /** For each place the hash of a key and its number, beside each other in memory; the number is 0 if the place is free. */
  #slots = new Int32Array(2 * FIRST_PLACES);
  #size = 0;
  #hash = 0;
  /** Of the number that was sought last. */
  #at = 1;

  /** @param isOf says whether a number that was set belongs to a key. */
  constructor(isOf: (number: number, key: Version) => boolean) {
    this.#isOf = isOf;
  }

  /** Looks for the key of a version, which `set` is about until the next call. @returns its number; 0 if it has none. */
  seek(key: Version): number {
    const slots = this.#slots;
    const mask = slots.length - 1;
    const hash = hashOf(key.bytes, this.#seed, key.keyAt, key.keyLength);
    let at = ((2 * hash) & mask) + 1;
    for (let number = slots[at] as number; number !== 0; number = slots[at] as number) {
      if (slots[at - 1] === hash && this.#isOf(number, key)) break;
      at = (at + 2) & mask;
    }
    this.#hash = hash;
    this.#at = at;
    return slots[at] as number;
  }

  /** @param number has 32 bits, and is not 0. */
  set(number: number): void {
    const isNew = this.#slots[this.#at] === 0;
    this.#slots[this.#at - 1] = this.#hash;
    this.#slots[this.#at] = number;
    // Half of the places stay free.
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

import { type Key, type Keys, rangesOf } from '../keys/key-range.js';

/** One of so many calls is sampled. It is prime, so that a client that goes round its keys is sampled evenly. */
const EVERY = 31;
const SIZE = 128;
/** Characters that are kept of a key: as many as a boundary of shards may have. */
const MAX_KEY = 256;

/** Counts the calls of a replica, and keeps some of their last keys: a busy shard is split in the middle of those. */
export class CallSample {
  #count = 0;
  readonly #keys: Key[] = [];

  get count(): number {
    return this.#count;
  }

  /** In no order. */
  get keys(): readonly Key[] {
    return this.#keys;
  }

  add(keys: Keys): void {
    if (++this.#count % EVERY !== 0) return;
    const key = rangesOf(keys)[0]?.from.slice(0, MAX_KEY);
    if (key === undefined) return;
    if (this.#keys.length === SIZE) this.#keys.shift();
    this.#keys.push(key);
  }
}

import { type Key, type Keys, rangesOf } from '../keys/key-range.js';

/** One in this many calls is sampled. It is prime, so that a client that cycles through its keys is sampled evenly. */
const EVERY = 31;
const SIZE = 128;
/** Sampled keys are truncated to the maximum length of a shard boundary. */
const MAX_KEY = 256;

/** Counts a replica's calls, and samples their recent keys. A busy shard is split at the sample's median. */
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

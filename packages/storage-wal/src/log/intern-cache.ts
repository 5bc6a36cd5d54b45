/** How many distinct values are cached. */
const CAPACITY = 8;

/**
 * Interns byte strings that thousands of groups have in common, with their decoded values. Callers must not mutate
 * either. Without it, a loop that opens, loads and closes a store of 2,000 groups takes twice the CPU time.
 */
export class InternCache<T> {
  readonly #decode: (bytes: Uint8Array) => T;
  /** Oldest first. */
  #entries: { readonly bytes: Uint8Array; readonly value: T }[] = [];

  constructor(decode: (bytes: Uint8Array) => T) {
    this.#decode = decode;
  }

  /** @param bytes Copied if they are not cached yet. */
  intern(bytes: Uint8Array): { readonly bytes: Uint8Array; readonly value: T } {
    const known = this.#entries.findLast((each) => Buffer.compare(each.bytes, bytes) === 0);
    if (known !== undefined) return known;
    const own = new Uint8Array(bytes);
    const added = { bytes: own, value: this.#decode(own) };
    this.#entries = [...this.#entries.slice(1 - CAPACITY), added];
    return added;
  }
}

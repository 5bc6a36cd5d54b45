/** How many distinct values are cached. */
const KEPT = 8;

/**
 * Interns byte strings that thousands of groups have in common, with their decoded values. Callers must not mutate
 * either.
 */
export class Recent<T> {
  readonly #read: (bytes: Uint8Array) => T;
  /** Oldest first. */
  #kept: { readonly bytes: Uint8Array; readonly value: T }[] = [];

  constructor(read: (bytes: Uint8Array) => T) {
    this.#read = read;
  }

  /** @param bytes Copied if they are not cached yet. */
  of(bytes: Uint8Array): { readonly bytes: Uint8Array; readonly value: T } {
    const known = this.#kept.findLast((each) => Buffer.compare(each.bytes, bytes) === 0);
    if (known !== undefined) return known;
    const own = new Uint8Array(bytes);
    const added = { bytes: own, value: this.#read(own) };
    this.#kept = [...this.#kept.slice(1 - KEPT), added];
    return added;
  }
}

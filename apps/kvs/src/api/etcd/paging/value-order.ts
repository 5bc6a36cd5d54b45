import type { Version } from '../../../machine/tree/version.js';

/** A heap compares its root, or the item that it moves, with many others in a row. */
const CACHED_VALUES = 3;

/** Orders versions by their values, and caches the last ones that it has read from files. */
export class ValueOrder {
  readonly #sign: number;
  /** The least recently used comes first. */
  readonly #cache = new Map<Version, Uint8Array>();
  #readBytes = 0;

  constructor(isDescending: boolean) {
    this.#sign = isDescending ? -1 : 1;
  }

  compare(a: Version, b: Version): number {
    return this.#sign * Buffer.compare(this.#valueOf(a), this.#valueOf(b));
  }

  /** The bytes that were read from files since the last call. */
  takeReadBytes(): number {
    const bytes = this.#readBytes;
    this.#readBytes = 0;
    return bytes;
  }

  #valueOf(version: Version): Uint8Array {
    if (!version.isReference) return version.valueView;
    const value = this.#cache.get(version) ?? version.valueView;
    if (!this.#cache.delete(version)) this.#readBytes += value.length;
    const [oldest] = this.#cache.keys();
    if (oldest !== undefined && this.#cache.size === CACHED_VALUES) this.#cache.delete(oldest);
    this.#cache.set(version, value);
    return value;
  }
}

import type { KeyRange } from '../state/read-set.js';

/**
 * Finds the ranges that contain a key. All keys of a range begin with the common prefix of its bounds, so a search
 * looks only at the ranges under the prefixes of its key.
 */
export class RangeIndex<T> {
  readonly #byPrefix = new Map<string, Map<KeyRange, T>>();
  /** The lengths of all prefixes so far. */
  readonly #lengths = new Set<number>();

  get isEmpty(): boolean {
    return this.#byPrefix.size === 0;
  }

  /** The identity of `range` names the entry. */
  add(range: KeyRange, value: T): void {
    const prefix = prefixOf(range);
    this.#lengths.add(prefix.length);
    this.#byPrefix.set(prefix, (this.#byPrefix.get(prefix) ?? new Map<KeyRange, T>()).set(range, value));
  }

  delete(range: KeyRange): void {
    const prefix = prefixOf(range);
    const ranges = this.#byPrefix.get(prefix);
    ranges?.delete(range);
    if (ranges?.size === 0) this.#byPrefix.delete(prefix);
  }

  /** `found` may delete entries. Returns the number of ranges that it has examined. */
  search(key: string, found: (value: T) => void): number {
    let examined = 0;
    for (const length of this.#lengths) {
      if (length > key.length) continue;
      for (const [{ low, high }, value] of this.#byPrefix.get(key.slice(0, length)) ?? []) {
        examined++;
        if (low <= key && (high === undefined || key < high)) found(value);
      }
    }
    return examined;
  }

  *values(): Generator<T> {
    for (const ranges of this.#byPrefix.values()) yield* ranges.values();
  }
}

function prefixOf({ low, high = '' }: KeyRange): string {
  let length = 0;
  while (length < low.length && low[length] === high[length]) length++;
  return low.slice(0, length);
}

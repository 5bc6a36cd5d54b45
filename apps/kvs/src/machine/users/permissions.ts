import { lowerBound } from '@lolraft/app/parts/internal';
import { type Bounds, boundsOf, compareKeys, type Key, keyBytes } from '../tree/keys.js';

/** A kind of access to a key. */
export type Access = 'read' | 'write';

/** A permission of a role. `key` and `rangeEnd` mean the same as in requests. */
export interface Permission {
  readonly access: Access | 'readwrite';
  readonly key: Key;
  readonly rangeEnd: Key;
}

/** Ranges of keys as one set of keys. */
export class KeySet {
  /** The ranges of the set: sorted, and neither overlapping nor adjacent. */
  readonly #ranges: readonly Bounds[];

  constructor(permissions: readonly Permission[]) {
    const ranges = permissions
      .map(({ key, rangeEnd }) => boundsOf({ key: keyBytes(key), rangeEnd: keyBytes(rangeEnd) }))
      .filter(({ from, to }) => to === undefined || from < to)
      .sort((a, b) => compareKeys(a.from, b.from));
    const merged: Bounds[] = [];
    for (const range of ranges) {
      const last = merged.at(-1);
      if (last === undefined || (last.to !== undefined && last.to < range.from)) merged.push(range);
      else merged[merged.length - 1] = { from: last.from, to: laterEnd(last.to, range.to) };
    }
    this.#ranges = merged;
  }

  /** Whether every possible key of a range is in the set. */
  covers({ from, to }: Bounds): boolean {
    const range = this.#ranges[lowerBound(this.#ranges, (one) => one.from <= from) - 1];
    if (range === undefined) return false;
    return range.to === undefined || (from < range.to && to !== undefined && to <= range.to);
  }
}

function laterEnd(a: Key | undefined, b: Key | undefined): Key | undefined {
  return a === undefined || b === undefined ? undefined : a > b ? a : b;
}

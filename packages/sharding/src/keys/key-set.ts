import { commonRange, earlierEnd, endsAfter, isEmptyRange, type KeyRange } from './key-range.js';

export interface KeySetLimits {
  /** The maximum number of ranges. */
  readonly maxRanges: number;
  /** The maximum total length of the ranges' first keys. */
  readonly maxCharacters: number;
}

const UNLIMITED: KeySetLimits = { maxRanges: Infinity, maxCharacters: Infinity };

/**
 * A set of keys, stored as sorted, non-adjacent ranges. To stay within its limits it merges neighbouring ranges, and
 * so becomes a superset of what was added. It is deterministic.
 */
export class KeySet {
  readonly #limits: KeySetLimits;
  #ranges: KeyRange[];
  #characters = 0;

  /** @param ranges Sorted and non-adjacent, as the `ranges` getter returns them. */
  constructor(ranges: readonly KeyRange[] = [], limits: KeySetLimits = UNLIMITED) {
    this.#ranges = [...ranges];
    this.#limits = limits;
    this.#count();
  }

  get ranges(): readonly KeyRange[] {
    return [...this.#ranges];
  }

  /** Number of ranges. */
  get size(): number {
    return this.#ranges.length;
  }

  add(range: KeyRange): void {
    if (isEmptyRange(range)) return;
    // Merge with overlapping and adjacent ranges.
    const first = this.#firstEndingFrom(range.from);
    let { from, to } = range;
    let last = first;
    for (let each = this.#ranges[last]; each !== undefined && (to === undefined || each.from <= to); ) {
      if (each.from < from) from = each.from;
      if (endsAfter(each.to, to)) to = each.to;
      this.#characters -= each.from.length;
      each = this.#ranges[++last];
    }
    this.#ranges.splice(first, last - first, { from, to });
    this.#characters += from.length;
    while (this.#ranges.length > this.#limits.maxRanges || this.#characters > this.#limits.maxCharacters) {
      if (this.#ranges.length === 1) break;
      this.#closeGaps();
    }
  }

  delete(range: KeyRange): void {
    if (isEmptyRange(range)) return;
    this.#ranges = this.#ranges.flatMap((each) => {
      if (commonRange(each, range) === undefined) return [each];
      const before = { from: each.from, to: earlierEnd(each.to, range.from) };
      const after = range.to === undefined ? [] : [{ from: range.to, to: each.to }];
      return [before, ...after].filter((part) => !isEmptyRange(part));
    });
    this.#count();
  }

  /** Whether all keys of the range are in the set. */
  covers(range: KeyRange): boolean {
    const each = this.#ranges[this.#firstEndingFrom(range.from)];
    return each !== undefined && each.from <= range.from && !endsAfter(range.to, each.to);
  }

  /** The part of the set that lies in the range. */
  within(range: KeyRange): KeyRange[] {
    const parts: KeyRange[] = [];
    for (let i = this.#firstEndingFrom(range.from); i < this.#ranges.length; i++) {
      const each = this.#ranges[i] as KeyRange;
      if (range.to !== undefined && each.from >= range.to) break;
      const part = commonRange(each, range);
      if (part !== undefined) parts.push(part);
    }
    return parts;
  }

  /** Index of the first range that ends at or after `key`. */
  #firstEndingFrom(key: string): number {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const to = this.#ranges[middle]?.to;
      if (to !== undefined && to < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Closes every second gap, which halves the number of ranges. */
  #closeGaps(): void {
    const closed: KeyRange[] = [];
    for (let i = 0; i < this.#ranges.length; i += 2) {
      const range = this.#ranges[i] as KeyRange;
      closed.push({ from: range.from, to: (this.#ranges[i + 1] ?? range).to });
    }
    this.#ranges = closed;
    this.#count();
  }

  #count(): void {
    this.#characters = this.#ranges.reduce((sum, { from }) => sum + from.length, 0);
  }
}

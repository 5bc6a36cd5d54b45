import type { Bounds } from '../../machine/tree/keys.js';
import { RangeIndex } from './range-index.js';
import type { WatchedChange } from './watched-change.js';
import type { WatchSink, WatchFilter } from './watch-sink.js';

/** One watch of a hub. */
export class Watch {
  readonly bounds: Bounds;
  readonly only: WatchFilter['only'];
  readonly sink: WatchSink;
  /** The first revision that the watch still needs. Its cohort may be further ahead. */
  from: number;
  /** How many changes of the revision `from` the sink has taken. */
  taken = 0;
  /** The last revision that the watch gets; see `WatchHub.fence`. */
  until = Infinity;
  /** Undefined during backpressure, and once the watch has ended. */
  range: WatchedRange | undefined;
  /** The watch began in compacted history, and is about to be canceled. */
  startsCompacted = false;
  hasEnded = false;

  constructor({ bounds, from, only }: WatchFilter, sink: WatchSink) {
    this.bounds = bounds;
    this.from = from;
    this.only = only;
    this.sink = sink;
  }

  /** The sink has taken all matching changes up to this revision. */
  get revision(): number {
    return Math.max(this.from - 1, this.range?.cohort.revision ?? 0);
  }
}

/** The watches of a cohort that have the same range. */
export class WatchedRange {
  readonly bounds: Bounds;
  readonly watches = new Set<Watch>();
  cohort: Cohort;
  /** The matching changes of the revision that is being scanned. */
  found: WatchedChange[] = [];
  /** See `WatchedRevision.bytes`. */
  foundBytes = 0;

  constructor(bounds: Bounds, cohort: Cohort) {
    this.bounds = bounds;
    this.cohort = cohort;
  }
}

/** Watches at the same revision, which advance together. Each change is read and matched once for all of them. */
export class Cohort {
  /** All changes up to this revision have been scanned. */
  revision: number;
  readonly #ranges = new RangeIndex<WatchedRange>();

  constructor(revision: number) {
    this.revision = revision;
  }

  /** The number of distinct ranges. */
  get size(): number {
    return this.#ranges.size;
  }

  add(watch: Watch): void {
    let range = this.#ranges.get(watch.bounds);
    if (range === undefined) {
      range = new WatchedRange(watch.bounds, this);
      this.#ranges.add(watch.bounds, range);
    }
    range.watches.add(watch);
    watch.range = range;
  }

  /** Removes a watch of this cohort. */
  remove(watch: Watch): void {
    const { range } = watch;
    if (range === undefined) return;
    watch.range = undefined;
    range.watches.delete(watch);
    if (range.watches.size === 0) this.#ranges.delete(range.bounds);
  }

  /** Takes over the watches of a cohort at the same revision. That cohort must not be used afterwards. */
  absorb(other: Cohort): void {
    for (const range of other.#ranges.values()) {
      const own = this.#ranges.get(range.bounds);
      if (own === undefined) {
        range.cohort = this;
        this.#ranges.add(range.bounds, range);
        continue;
      }
      for (const watch of range.watches) {
        own.watches.add(watch);
        watch.range = own;
      }
    }
  }

  /** Calls the callback for each range that contains the key. */
  visit(key: string, callback: (range: WatchedRange) => void): void {
    this.#ranges.visit(key, callback);
  }

  *watches(): Generator<Watch, void, undefined> {
    for (const { watches } of this.#ranges.values()) yield* watches;
  }
}

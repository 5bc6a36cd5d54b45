import type { Bounds } from '../state/keys.js';
import { RangeIndex } from './range-index.js';
import type { WatchedChange } from './watched-change.js';
import type { WatchSink, WatchTerms } from './watch-sink.js';

/** One watch of a hub. */
export class Watch {
  readonly bounds: Bounds;
  readonly only: WatchTerms['only'];
  readonly sink: WatchSink;
  /** The first revision that the watch still needs. Its cohort may be further ahead. */
  from: number;
  /** How many changes of the revision `from` the sink has taken. */
  taken = 0;
  /** The last revision that the watch gets; see `WatchHub.fence`. */
  until = Infinity;
  /** Undefined during backpressure, and once the watch has ended. */
  interest: Interest | undefined;
  /** The watch began in compacted history, and is about to be canceled. */
  isLate = false;
  hasEnded = false;

  constructor({ bounds, from, only }: WatchTerms, sink: WatchSink) {
    this.bounds = bounds;
    this.from = from;
    this.only = only;
    this.sink = sink;
  }

  /** The sink has taken all matching changes up to this revision. */
  get revision(): number {
    return Math.max(this.from - 1, this.interest?.cohort.revision ?? 0);
  }
}

/** The watches of a cohort that have the same range. */
export class Interest {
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
  readonly #interests = new RangeIndex<Interest>();

  constructor(revision: number) {
    this.revision = revision;
  }

  /** The number of distinct ranges. */
  get size(): number {
    return this.#interests.size;
  }

  add(watch: Watch): void {
    let interest = this.#interests.get(watch.bounds);
    if (interest === undefined) {
      interest = new Interest(watch.bounds, this);
      this.#interests.add(watch.bounds, interest);
    }
    interest.watches.add(watch);
    watch.interest = interest;
  }

  /** Removes a watch of this cohort. */
  remove(watch: Watch): void {
    const { interest } = watch;
    if (interest === undefined) return;
    watch.interest = undefined;
    interest.watches.delete(watch);
    if (interest.watches.size === 0) this.#interests.delete(interest.bounds);
  }

  /** Takes over the watches of a cohort at the same revision. That cohort must not be used afterwards. */
  absorb(other: Cohort): void {
    for (const interest of other.#interests.values()) {
      const own = this.#interests.get(interest.bounds);
      if (own === undefined) {
        interest.cohort = this;
        this.#interests.add(interest.bounds, interest);
        continue;
      }
      for (const watch of interest.watches) {
        own.watches.add(watch);
        watch.interest = own;
      }
    }
  }

  /** Calls the callback for each range that contains the key. */
  visit(key: string, callback: (interest: Interest) => void): void {
    this.#interests.visit(key, callback);
  }

  *watches(): Generator<Watch, void, undefined> {
    for (const { watches } of this.#interests.values()) yield* watches;
  }
}

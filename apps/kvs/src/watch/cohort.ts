import type { Bounds } from '../state/keys.js';
import { RangeIndex } from './range-index.js';
import type { WatchedChange } from './watched-change.js';
import type { WatchSink, WatchTerms } from './watch-sink.js';

/** One watch of a hub. */
export class Watch {
  readonly bounds: Bounds;
  readonly only: WatchTerms['only'];
  readonly sink: WatchSink;
  /** Nothing before this revision is wanted any more. Its cohort may have come further. */
  from: number;
  /** So many changes of that revision have been taken. */
  taken = 0;
  /** Nothing behind this revision is wanted: see `WatchHub.fence`. */
  until = Infinity;
  /** Undefined while it waits for room, and once it has ended. */
  interest: Interest | undefined;
  /** It began with what is compacted, and is about to be told. */
  isLate = false;
  hasEnded = false;

  constructor({ bounds, from, only }: WatchTerms, sink: WatchSink) {
    this.bounds = bounds;
    this.from = from;
    this.only = only;
    this.sink = sink;
  }

  /** All that it wants up to this revision has been taken. */
  get revision(): number {
    return Math.max(this.from - 1, this.interest?.cohort.revision ?? 0);
  }
}

/** Those of a cohort who watch the same range. */
export class Interest {
  readonly bounds: Bounds;
  readonly watches = new Set<Watch>();
  cohort: Cohort;
  /** What was found of the revision that is being looked at. */
  found: WatchedChange[] = [];
  /** See `WatchedRevision.bytes`. */
  foundBytes = 0;

  constructor(bounds: Bounds, cohort: Cohort) {
    this.bounds = bounds;
    this.cohort = cohort;
  }
}

/** Watches that have come to the same revision, and go on together: each change is read, and sought, once for all. */
export class Cohort {
  /** Every change up to it has been looked at. */
  revision: number;
  readonly #interests = new RangeIndex<Interest>();

  constructor(revision: number) {
    this.revision = revision;
  }

  /** Different ranges. */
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

  /** Takes a watch out that is in it. */
  remove(watch: Watch): void {
    const { interest } = watch;
    if (interest === undefined) return;
    watch.interest = undefined;
    interest.watches.delete(watch);
    if (interest.watches.size === 0) this.#interests.delete(interest.bounds);
  }

  /** Takes all watches of a cohort that has come to the same revision, and is not used any more. */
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

  /** Calls for each range that has the key. */
  visit(key: string, callback: (interest: Interest) => void): void {
    this.#interests.visit(key, callback);
  }

  *watches(): Generator<Watch, void, undefined> {
    for (const { watches } of this.#interests.values()) yield* watches;
  }
}

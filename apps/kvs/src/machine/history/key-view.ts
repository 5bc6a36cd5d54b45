import { WorkBudget, type Stepwise } from '@lolraft/app/parts';
import { type Bounds, compareKeys, type Key, keyBytes, successor, toKey } from '../tree/keys.js';
import { RevisionView } from './revision-view.js';
import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import type { VersionTree } from '../tree/version-tree.js';

/** How many keys are read from a tree at a time. */
const BATCH_KEYS = 128;

/** A part of a range, and the revision at which it is read. */
export interface Segment {
  readonly bounds: Bounds;
  readonly revision: number;
}

/** Versions in batches. An undefined value is a point at which the reader may pause. */
export type Batches = Generator<readonly Version[] | undefined, void, undefined>;

/**
 * Splits a range as an operation within a transaction sees it. A transaction writes a key at most once, so a key has
 * either the transaction's revision or the one before.
 * @param written what earlier operations of the transaction have written.
 */
export function segmentsOf({ from, to }: Bounds, written: readonly Bounds[], before: number, after: number): Segment[] {
  const segments: Segment[] = [];
  let start: Key | undefined = from;
  const extend = (wanted: Key | undefined, revision: number): void => {
    const end = wanted === undefined || (to !== undefined && to < wanted) ? to : wanted;
    if (start === undefined || (end !== undefined && end <= start)) return;
    segments.push({ bounds: { from: start, to: end }, revision });
    start = end;
  };
  for (const bounds of written.toSorted((a, b) => compareKeys(a.from, b.from))) {
    extend(bounds.from, before);
    extend(bounds.to, after);
  }
  extend(to, before);
  return segments;
}

/** The keys of a range in a store that does not change any more. So the versions that it gives stay valid. */
export class KeyView {
  readonly #store: Store;
  readonly #segments: readonly Segment[];
  readonly #budget = new WorkBudget();

  /** @param segments in the order of keys. The store keeps their revisions. */
  constructor(store: Store, segments: readonly Segment[]) {
    this.#store = store;
    this.#segments = segments;
  }

  *batches(isDescending: boolean): Batches {
    for (const { bounds, revision } of isDescending ? this.#segments.toReversed() : this.#segments) {
      const source =
        revision < this.#store.revision ? yield* RevisionView.at(this.#store, revision, this.#budget) : this.#store;
      yield* isDescending ? this.#backwards(source, bounds) : this.#forwards(source, bounds);
    }
  }

  *#forwards(source: RevisionView | Store, bounds: Bounds): Batches {
    for (let { from } = bounds; ; ) {
      const batch = yield* this.#read(source, { from, to: bounds.to }, BATCH_KEYS);
      const last = batch[BATCH_KEYS - 1];
      yield batch;
      if (last === undefined) return;
      from = successor(last.key);
    }
  }

  /** Reads short parts from the end of the range, and reverses each. */
  *#backwards(source: RevisionView | Store, bounds: Bounds): Batches {
    const { live, history } = this.#store;
    for (let { to } = bounds; to === undefined || to > bounds.from; ) {
      // A key of an old revision is in one of the two trees, so both limit the part.
      const starts: Key[] = [bounds.from, batchStart(live, to), batchStart(history.deleted, to)];
      const from = starts.reduce((a, b) => (a > b ? a : b));
      yield (yield* this.#read(source, { from, to }, Infinity)).reverse();
      to = from;
    }
  }

  *#read(source: RevisionView | Store, bounds: Bounds, limit: number): Stepwise<Version[]> {
    const batch: Version[] = [];
    yield* source.visit(bounds, this.#budget, (found) => batch.push(found) < limit);
    return batch;
  }
}

/** The first key of the batch that ends before `to`; the empty key if the tree has fewer keys before it. */
function batchStart(tree: VersionTree, to: Key | undefined): Key {
  const key = tree.keyAt((to === undefined ? tree.size : tree.rank(keyBytes(to))) - BATCH_KEYS);
  return key === undefined ? '' : toKey(key);
}

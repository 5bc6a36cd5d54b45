import type { WorkBudget, Stepwise } from '@lolraft/app/parts';
import { type Bounds, type Key, keyBytes, successor, toKey } from '../tree/keys.js';
import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import type { VersionTree } from '../tree/version-tree.js';

/**
 * After this many consecutive keys that did not exist at the revision, a scan switches to a binary search, which costs
 * about as much.
 */
const MAX_MISSES = 1024;

/** The keys at a retained revision. The cost of a read hardly depends on how much has changed since. */
export class RevisionView {
  readonly #store: Store;
  readonly #revision: number;

  private constructor(store: Store, revision: number) {
    this.#store = store;
    this.#revision = revision;
  }

  static *at(store: Store, revision: number, budget: WorkBudget): Stepwise<RevisionView> {
    yield* store.history.sumUp(store.revision, budget);
    return new RevisionView(store, revision);
  }

  count(bounds: Bounds): number {
    return this.#store.count(bounds) - this.#store.history.netSince(this.#revision, bounds);
  }

  /** See `Store.visit`. */
  *visit(bounds: Bounds, budget: WorkBudget, callback: (found: Version) => boolean): Stepwise<void> {
    for (let from: Key | undefined = bounds.from; from !== undefined; ) {
      const next: Key | undefined = yield* this.#visitSome({ from, to: bounds.to }, budget, callback);
      from = next === undefined ? undefined : yield* this.#skip({ from: next, to: bounds.to }, budget);
    }
  }

  /** @returns the key at which to continue after too many misses; undefined if the visit is complete. */
  *#visitSome(
    { from, to }: Bounds,
    budget: WorkBudget,
    callback: (found: Version) => boolean,
  ): Generator<undefined, Key | undefined, undefined> {
    const end = to === undefined ? undefined : keyBytes(to);
    const live = this.#store.walk(from);
    const deleted = this.#store.history.deleted.walk(keyBytes(from));
    let one = live.next();
    let other = deleted.next();
    for (let missing = 0; ; ) {
      let newest = one;
      // Each key is in exactly one of the two trees.
      if (one !== undefined && (other === undefined || one.compareWith(other) < 0)) one = live.next();
      else {
        newest = other;
        other = deleted.next();
      }
      if (newest === undefined || (end !== undefined && newest.compareKey(end) >= 0)) return undefined;
      const version = this.#store.history.at(newest, this.#revision);
      if (!version.exists) missing++;
      else {
        missing = 0;
        if (!callback(version)) return undefined;
      }
      if (budget.spend(version.size)) yield;
      if (missing === MAX_MISSES) return successor(newest.key);
    }
  }

  /** Skips keys that did not exist at the revision. @returns where to continue; undefined if no key is left. */
  *#skip(bounds: Bounds, budget: WorkBudget): Stepwise<Key | undefined> {
    if (this.count(bounds) === 0) return undefined;
    // A key that existed then is live now, or has a tombstone.
    const one = yield* this.#lastMissing(this.#store.live, bounds, budget);
    const other = yield* this.#lastMissing(this.#store.history.deleted, bounds, budget);
    return one > other ? one : other;
  }

  /** The successor of the tree's last key up to which no key existed at the revision. */
  *#lastMissing(tree: VersionTree, { from, to }: Bounds, budget: WorkBudget): Stepwise<Key> {
    let low = tree.rank(keyBytes(from));
    let high = to === undefined ? tree.size : tree.rank(keyBytes(to));
    let found = from;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const next = successor(toKey(tree.keyAt(middle) ?? keyBytes(from)));
      if (this.count({ from, to: next }) > 0) high = middle;
      else {
        found = next;
        low = middle + 1;
      }
      // The cost of a count grows with the size of the history.
      if (budget.spend(this.#store.history.size / 16)) yield;
    }
    return found;
  }
}

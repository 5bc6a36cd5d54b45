import { ChangeLog } from '../state/change-log.js';
import type { LoggedChange } from '../state/chunk.js';
import { neverThere } from '../state/history.js';
import { within } from '../state/keys.js';
import type { Store } from '../state/store.js';
import { WatchedChange } from './watched-change.js';
import type { WatchTerms } from './watch-sink.js';

/** Of a revision that has changed more keys, none is kept. */
const MAX_CHANGES = 4_096;

/**
 * The changes of the oldest revision that a compacted store can still be read at. The store has given them up, with what
 * keys were before; etcd tells them all the same. So their keys are kept here, and nothing else of them.
 */
export class Boundary {
  readonly revision: number;
  readonly #changes: ChangeLog;

  private constructor(revision: number, changes: ChangeLog) {
    this.revision = revision;
    this.#changes = changes;
  }

  /** @param before is the store as it was when it still had them. @returns undefined if it had not, or they are too many. */
  static of({ history }: Store, revision: number): Boundary | undefined {
    const changes = ChangeLog.empty();
    for (let number = history.firstAfter(revision - 1); ; number++) {
      const change = history.logged(number);
      if (change?.revision !== revision) break;
      if (change.isMove) continue;
      if (changes.size === MAX_CHANGES) return undefined;
      changes.push(change.exists, revision, neverThere(change.replaced.keyBytes));
    }
    return changes.size === 0 ? undefined : new Boundary(revision, changes);
  }

  /** What is wanted of them, without what the keys were before. @param store is compacted up to this revision. */
  *changes(store: Store, { bounds, only }: Pick<WatchTerms, 'bounds' | 'only'>): Generator<WatchedChange> {
    for (let number = this.#changes.first; number < this.#changes.end; number++) {
      const change = this.#changes.at(number) as LoggedChange;
      const isWanted = only === undefined || change.exists === (only === 'puts');
      if (isWanted && within(change.replaced.key, bounds)) yield new WatchedChange(store, change, change.replaced);
    }
  }
}

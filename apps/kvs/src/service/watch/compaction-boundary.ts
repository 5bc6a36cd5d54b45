import { ChangeLog } from '../../machine/history/change-log.js';
import type { LoggedChange } from '../../machine/history/chunk.js';
import { absentVersion } from '../../machine/history/history.js';
import { within } from '../../machine/tree/keys.js';
import type { Store } from '../../machine/state/store.js';
import { WatchedChange } from './watched-change.js';
import type { WatchFilter } from './watch-sink.js';

/** A revision with more changes is not kept. */
const MAX_CHANGES = 4_096;

/**
 * The changes at the compacted revision, which is the oldest readable one. The store has dropped them and their
 * previous values, but etcd still sends them to watches. So their keys are kept here.
 */
export class CompactionBoundary {
  readonly revision: number;
  readonly #changes: ChangeLog;

  private constructor(revision: number, changes: ChangeLog) {
    this.revision = revision;
    this.#changes = changes;
  }

  /** That of the store's compacted revision, if it is known: `kept`, or an empty one after an import or a restore. */
  static current({ advancedTo, compactRevision }: Store, kept?: CompactionBoundary): CompactionBoundary | undefined {
    if (advancedTo === compactRevision) return new CompactionBoundary(compactRevision, ChangeLog.empty());
    return kept?.revision === compactRevision ? kept : undefined;
  }

  /** Copies the changes from a store that still has them. @returns undefined if there are none, or too many. */
  static of({ history }: Store, revision: number): CompactionBoundary | undefined {
    const changes = ChangeLog.empty();
    for (let number = history.firstAfter(revision - 1); ; number++) {
      const change = history.logged(number);
      if (change?.revision !== revision) break;
      if (change.isMove) continue;
      if (changes.size === MAX_CHANGES) return undefined;
      changes.push(change.exists, revision, absentVersion(change.replaced.keyBytes));
    }
    return changes.size === 0 ? undefined : new CompactionBoundary(revision, changes);
  }

  /** The matching changes, without previous values. @param store Is compacted up to this revision. */
  *changes(store: Store, { bounds, only }: Pick<WatchFilter, 'bounds' | 'only'>): Generator<WatchedChange> {
    for (let number = this.#changes.first; number < this.#changes.end; number++) {
      const change = this.#changes.at(number) as LoggedChange;
      const isWanted = only === undefined || change.exists === (only === 'puts');
      if (isWanted && within(change.replaced.key, bounds)) yield new WatchedChange(store, change, change.replaced);
    }
  }
}

import type { StoreId } from '../../model/ids.js';
import { isRolledBack, isOrdered, lacksStart } from '../../model/incarnation.js';
import type { Notes } from '../../model/notes.js';
import { SharedMaps } from '../../model/shared-maps.js';

/** Shared, because all groups of a host see the same starts. */
const STARTS = new SharedMaps<StoreId, number>();
const FLAGS = new SharedMaps<StoreId, boolean>();

/** The newest start seen of each peer's store. Used to detect old copies of a store (rule 22). */
export class PeerStarts implements Pick<Notes, 'starts' | 'withHistory'> {
  starts = STARTS.empty;
  withHistory = FLAGS.empty;

  constructor({ starts, withHistory }: Notes) {
    for (const [store, incarnation] of starts) this.#set(store, incarnation, withHistory?.has(store) === true);
  }

  /** Whether the store cannot be the one that this node has seen before. */
  isOldCopy(store: StoreId, incarnation: number, history: readonly number[] | undefined): boolean {
    const seen = this.starts.get(store);
    if (seen === undefined) return false;
    // A start under an older build is in no history.
    return isRolledBack(seen, incarnation) || (this.withHistory.has(store) && lacksStart(history ?? [], seen));
  }

  /** Returns whether the start is new. */
  note(store: StoreId, incarnation: number, history: readonly number[] | undefined): boolean {
    if (this.starts.get(store) === incarnation || !isOrdered(incarnation)) return false;
    this.#set(store, incarnation, history !== undefined);
    return true;
  }

  #set(store: StoreId, incarnation: number, hasHistory: boolean): void {
    // Move the store to the end, because the notes keep only the newest.
    this.starts = STARTS.with(STARTS.without(this.starts, store), store, incarnation);
    this.withHistory = hasHistory ? FLAGS.with(this.withHistory, store, true) : FLAGS.without(this.withHistory, store);
  }
}

import type { StoreId } from '../model/ids.js';
import { hasGoneBack, isOrdered, lacksStart } from '../model/incarnation.js';
import type { Notes } from '../model/notes.js';
import { SharedMaps } from '../model/shared-maps.js';

/** All groups of a host have met the same starts. */
const STARTS = new SharedMaps<StoreId, number>();
const FLAGS = new SharedMaps<StoreId, boolean>();

/** The newest start that this node has met of each peer's store. It tells the store from an old copy (rule 22). */
export class PeerStarts implements Pick<Notes, 'starts' | 'withHistory'> {
  starts = STARTS.empty;
  withHistory = FLAGS.empty;
  /** Stores that had no group at their handshake, so that their start was not durable yet. */
  #unused = FLAGS.empty;

  constructor({ starts, withHistory }: Notes) {
    for (const [store, incarnation] of starts) this.#set(store, incarnation, withHistory?.has(store) === true);
  }

  /** Whether the store cannot be the one that this node has met. */
  isOldCopy(store: StoreId, incarnation: number, history: readonly number[] | undefined): boolean {
    const seen = this.starts.get(store);
    if (seen === undefined || seen === incarnation) return false;
    if (hasGoneBack(seen, incarnation)) return true;
    // A start under an older build is in no history.
    return this.withHistory.has(store) && history !== undefined && lacksStart(history, seen);
  }

  /** Returns whether the start is new. */
  note(store: StoreId, incarnation: number, history: readonly number[] | undefined): boolean {
    if (!isOrdered(incarnation)) return false;
    this.#unused = history?.length === 0 ? FLAGS.with(this.#unused, store, true) : FLAGS.without(this.#unused, store);
    if (this.starts.get(store) === incarnation) return false;
    this.#set(store, incarnation, history !== undefined && history.length > 0);
    return true;
  }

  /** A group of the store has sent a message, so its history holds the start. Returns whether that is new. */
  heard(store: StoreId): boolean {
    if (!this.#unused.has(store)) return false;
    this.#unused = FLAGS.without(this.#unused, store);
    if (this.withHistory.has(store)) return false;
    this.withHistory = FLAGS.with(this.withHistory, store, true);
    return true;
  }

  #set(store: StoreId, incarnation: number, hasHistory: boolean): void {
    // It goes last, because the notes keep the newest.
    this.starts = STARTS.with(STARTS.without(this.starts, store), store, incarnation);
    this.withHistory = hasHistory ? FLAGS.with(this.withHistory, store, true) : FLAGS.without(this.withHistory, store);
  }
}

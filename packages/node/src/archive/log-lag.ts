/*
 * The lag of the archive is the age of the oldest applied entry that it is not known to have, whatever the terms.
 *
 * A node that leads takes on the entries that it has applied, and stays responsible for them after its term. So if the
 * terms are too short for the leader's check of its history, the former leaders store the log, and report its lag.
 * A follower does not see the uploads, so time counts only from when a node took entries on.
 */
import { pauseAfter } from './deps.js';

/** Milliseconds within which entries share a time. */
const PRECISION = 1_000;
/** Beyond this many, the marks get coarser. */
const MAX_MARKS = 1_024;
/** Milliseconds by which an upload may be late before a node stores the entries outside a term. */
const CATCH_UP_DELAY = 1_000;

/** Tracks the lag of the archived log during one era. Times are of `performance.now`. */
export class LogLag {
  /** The entries up to `index`, after the previous mark, were applied at `at` or later. */
  #marks: { index: number; readonly at: number }[] = [];
  #stored = 0;
  #owed: { readonly index: number; readonly since: number } | undefined;
  #nextCatchUpAt = 0;

  /** The lag in milliseconds. 0 if this node is responsible for no entry. */
  get lag(): number {
    const [oldest] = this.#marks;
    if (oldest === undefined || this.#owed === undefined) return 0;
    return performance.now() - Math.max(oldest.at, this.#owed.since);
  }

  /** Records the applied index. Call it regularly. */
  noteApplied(index: number, isLeader: boolean): void {
    if (index <= this.#stored) return;
    const [now, last] = [performance.now(), this.#marks.at(-1)];
    if (isLeader) this.#owed = { index, since: this.#owed?.since ?? now };
    if (last !== undefined && (index === last.index || now - last.at < PRECISION)) last.index = index;
    else this.#marks.push({ index, at: now });
    if (this.#marks.length <= MAX_MARKS) return;
    const marks = this.#marks;
    this.#marks = marks.flatMap((mark, i) => (i % 2 === 0 ? { ...mark, index: (marks[i + 1] ?? mark).index } : []));
  }

  noteStored(index: number): void {
    if (index <= this.#stored) return;
    this.#stored = index;
    this.#marks = this.#marks.filter((mark) => mark.index > index);
    if (index >= (this.#owed?.index ?? 0)) this.#owed = undefined;
  }

  /**
   * Stores the log if an upload is late. Call it regularly while no term uploads the log.
   * @param store stores what it can, and resolves to the last index in the archive.
   */
  async catchUp(logInterval: number, store: () => Promise<number>): Promise<void> {
    const startedAt = performance.now();
    if (this.lag <= logInterval + CATCH_UP_DELAY || startedAt < this.#nextCatchUpAt) return;
    this.#nextCatchUpAt = Infinity;
    const before = this.#stored;
    try {
      this.noteStored(await store());
    } finally {
      const pause = this.#stored > before ? 0 : Math.min(pauseAfter(startedAt), 5 * CATCH_UP_DELAY);
      this.#nextCatchUpAt = performance.now() + Math.max(logInterval, pause);
    }
  }
}

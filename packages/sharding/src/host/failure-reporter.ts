import { errorMessage } from '@lolraft/raft-core/internal';

/** How long a task must keep failing before a warning, and between warnings. A new group needs a moment to start. */
const WARN_AFTER_MS = 10_000;

interface FailureStreak {
  /** Time of the last warning, or else of the first failure. */
  since: number;
  last: number;
}

/** Warns about persistent failures, and ignores transient ones. */
export class FailureReporter {
  readonly #warn: (text: string) => void;
  readonly #now: () => number;
  readonly #streaks = new Map<string, FailureStreak>();

  constructor(warn: (text: string) => void, now: () => number = () => performance.now()) {
    this.#warn = warn;
    this.#now = now;
  }

  /** Records a failure of a task that will be retried. */
  add(what: string, error: unknown): void {
    const now = this.#now();
    for (const [name, { last }] of this.#streaks) if (now - last >= WARN_AFTER_MS) this.#streaks.delete(name);
    const streak = this.#streaks.get(what) ?? { since: now, last: now };
    this.#streaks.set(what, streak);
    streak.last = now;
    if (now - streak.since < WARN_AFTER_MS) return;
    streak.since = now;
    this.#warn(`${what}: ${errorMessage(error)}; it is tried again`);
  }
}

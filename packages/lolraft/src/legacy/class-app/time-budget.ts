/** The share of all time that a check may take. */
const SHARE = 0.01;
/** Milliseconds that can be saved up. With few writes, as in development, that is enough to check each of them. */
const MAX_CREDIT = 50;

/** Limits the time that an optional check takes. */
export class TimeBudget {
  #credit = MAX_CREDIT;
  #at = performance.now();

  /** Milliseconds until the check may run again; 0 if it may run now. */
  wait(): number {
    const now = performance.now();
    this.#credit = Math.min(MAX_CREDIT, this.#credit + (now - this.#at) * SHARE);
    this.#at = now;
    return this.#credit > 0 ? 0 : 1 - this.#credit / SHARE;
  }

  spend<T>(work: () => T): T {
    const began = performance.now();
    try {
      return work();
    } finally {
      this.#credit -= performance.now() - began;
    }
  }
}

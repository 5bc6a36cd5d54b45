/** Detects an app that takes too long to apply committed entries. */
export class ApplyLag {
  readonly #limit: number;
  #target = 0;
  #since = -Infinity;

  /** @param limit milliseconds that applying may take. */
  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Describes the lag if it exceeds the limit. The more often this is called, the sooner it detects a lag. */
  problem(now: number, applied: number, committed: number): string | undefined {
    if (applied >= this.#target) {
      this.#target = committed;
      this.#since = now;
      return undefined;
    }
    const elapsed = now - this.#since;
    if (elapsed <= this.#limit) return undefined;
    return `applied up to ${applied}; ${this.#target} was committed ${Math.round(elapsed)} ms ago`;
  }
}

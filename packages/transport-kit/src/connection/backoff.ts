import { backoff, warnOfUnknownOptions } from '@lolraft/raft-core/internal';

export interface BackoffOptions {
  /** Milliseconds: the longest wait before the first retry. */
  readonly first: number;
  /** Milliseconds: the longest wait before any retry. */
  readonly cap: number;
}

/**
 * Exponential backoff with full jitter: the delay is uniform below a bound that doubles up to the cap. The jitter
 * keeps nodes that lost the same peer from reconnecting in step.
 */
export class Backoff {
  readonly #options: BackoffOptions;
  readonly #random: () => number;
  #failures = 0;

  constructor(options: BackoffOptions, random: () => number = Math.random) {
    warnOfUnknownOptions('Backoff', options, { first: true, cap: true });
    this.#options = options;
    this.#random = random;
  }

  /** The next delay, in milliseconds. */
  next(): number {
    const { first, cap } = this.#options;
    return this.#random() * backoff({ min: first, max: cap }, ++this.#failures);
  }

  /** Raises the bound to the cap at once, for a peer that has explicitly refused. */
  exhaust(): void {
    this.#failures = 30;
  }

  reset(): void {
    this.#failures = 0;
  }
}

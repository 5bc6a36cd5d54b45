import type { RefusalDetails } from '@lolraft/raft-core/internal';

/** The size of the token bucket, and the milliseconds to refill one token. */
const BURST = 200;
const REFILL_MS = 50;

/** Rate-limits reports of refusals. A refused client can retry at once, and must not fill the disk with log lines. */
export class RefusalLog {
  readonly #report: (reason: string, remote: string, details?: RefusalDetails) => void;
  readonly #now: () => number;
  #tokens = BURST;
  #since: number;
  #suppressed = 0;

  /** @param now Milliseconds. */
  constructor(
    report: (reason: string, remote: string, details?: RefusalDetails) => void,
    now: () => number = () => performance.now(),
  ) {
    this.#report = report;
    this.#now = now;
    this.#since = now();
  }

  add(reason: string, remote: string, details?: RefusalDetails): void {
    const refill = Math.floor((this.#now() - this.#since) / REFILL_MS);
    this.#since += refill * REFILL_MS;
    this.#tokens = Math.min(BURST, this.#tokens + refill);
    if (this.#tokens === 0) {
      this.#suppressed++;
      return;
    }
    this.#tokens--;
    const suppressed = this.#suppressed;
    this.#suppressed = 0;
    this.#report(
      suppressed === 0 ? reason : `${reason} (and ${String(suppressed)} earlier refusals that were not logged)`,
      remote,
      details,
    );
  }
}

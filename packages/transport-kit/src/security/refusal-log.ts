/** The size of the token bucket, and the milliseconds to refill one token. */
const BURST = 200;
const REFILL = 50;

/** Rate-limits reports of refusals. A refused client can retry at once, and must not fill the disk with log lines. */
export class RefusalLog {
  readonly #tell: (reason: string, remote: string) => void;
  readonly #now: () => number;
  #room = BURST;
  #since: number;
  #untold = 0;

  /** @param now Milliseconds. */
  constructor(tell: (reason: string, remote: string) => void, now: () => number = () => performance.now()) {
    this.#tell = tell;
    this.#now = now;
    this.#since = now();
  }

  add(reason: string, remote: string): void {
    const refill = Math.floor((this.#now() - this.#since) / REFILL);
    this.#since += refill * REFILL;
    this.#room = Math.min(BURST, this.#room + refill);
    if (this.#room === 0) {
      this.#untold++;
      return;
    }
    this.#room--;
    const untold = this.#untold;
    this.#untold = 0;
    this.#tell(
      untold === 0 ? reason : `${reason} (and ${String(untold)} earlier refusals that were not logged)`,
      remote,
    );
  }
}

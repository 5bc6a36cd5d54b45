export interface KeepAliveOptions {
  /** Milliseconds without a byte from the other side after which it is pinged. */
  readonly interval: number;
  /** Milliseconds without a byte from the other side after which the connection is closed. */
  readonly timeout: number;
}

/** What to do about a connection now. */
export type Verdict = 'fine' | 'ping' | 'dead';

/** Detects an idle connection by polling a byte counter, which adds no cost to receiving. */
export class Silence {
  #bytes = -1;
  #since = 0;
  #pinged = false;

  /**
   * @param now The time of the `AwakeClock`, in milliseconds.
   * @param bytes A counter that grows with any activity of the remote side.
   */
  judge(now: number, bytes: number, { interval, timeout }: KeepAliveOptions): Verdict {
    if (bytes !== this.#bytes) {
      this.#bytes = bytes;
      this.#since = now;
      this.#pinged = false;
      return 'fine';
    }
    const silent = now - this.#since;
    if (silent >= timeout) return 'dead';
    if (this.#pinged || silent < interval) return 'fine';
    this.#pinged = true;
    return 'ping';
  }
}

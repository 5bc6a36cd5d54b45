export interface KeepAliveOptions {
  /** Milliseconds without a byte from the other side after which it is pinged. */
  readonly interval: number;
  /** Milliseconds without a byte from the other side after which the connection is closed. */
  readonly timeout: number;
}

/** The result of an idle check: the connection is fine, needs a ping, or is dead. */
export type Liveness = 'fine' | 'ping' | 'dead';

/** Detects an idle connection by polling a byte counter, which adds no cost to receiving. */
export class IdleDetector {
  #bytes = -1;
  #since = 0;
  #pinged = false;

  /**
   * @param now The time of the `AwakeClock`, in milliseconds.
   * @param bytes A counter that grows with any activity of the remote side.
   */
  judge(now: number, bytes: number, { interval, timeout }: KeepAliveOptions): Liveness {
    if (bytes !== this.#bytes) {
      this.#bytes = bytes;
      this.#since = now;
      this.#pinged = false;
      return 'fine';
    }
    const idleTime = now - this.#since;
    if (idleTime >= timeout) return 'dead';
    if (this.#pinged || idleTime < interval) return 'fine';
    this.#pinged = true;
    return 'ping';
  }
}

/** @limit Milliseconds in which an unfinished message of a client must end, or advance by 1 MiB. */
const ARRIVAL_PERIOD = 60_000;
const ARRIVAL_BYTES = 1024 * 1024;
/** The slowest link that is accepted. */
export const MIN_BYTES_PER_MS = ARRIVAL_BYTES / ARRIVAL_PERIOD;

export const TOO_SLOW = 'a message has moved less than 1 MiB in a minute: send smaller ones, or use a faster link';

/** A message may take as long as its link needs. But it holds memory, so a client that only trickles loses it. */
export class ArrivalTimer {
  #since: number | undefined;
  #bytes = 0;

  /** Call it when a message is complete, and while the delay is not the client's. */
  reset(): void {
    this.#since = undefined;
  }

  /**
   * Call it periodically while a message is unfinished. The first call starts the timer.
   * @param now in milliseconds.
   * @param bytes a counter that grows with the bytes of the message.
   */
  isLate(now: number, bytes: number): boolean {
    if (this.#since === undefined || bytes - this.#bytes >= ARRIVAL_BYTES) [this.#since, this.#bytes] = [now, bytes];
    return now - this.#since > ARRIVAL_PERIOD;
  }
}

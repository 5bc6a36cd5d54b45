import { ArrivalTimer } from '@lolraft/transport-kit/internal';
import { CHECK_INTERVAL_MS } from './timeouts.js';

/** An `ArrivalTimer` whose time passes only in the checks that find the client at fault. */
export class RequestTimer {
  readonly #timer = new ArrivalTimer();
  #now = 0;

  /** Counts a check. @param bytes A counter that grows with the bytes of the request. */
  isLate(bytes: number): boolean {
    // The bytes have arrived since the check before, so that is when their period begins.
    this.#timer.isLate(this.#now, bytes);
    this.#now += CHECK_INTERVAL_MS;
    return this.#timer.isLate(this.#now, bytes);
  }
}

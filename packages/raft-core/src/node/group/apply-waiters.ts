import { type RaftError, UnavailableError } from '../../model/errors.js';
import type { Clock } from '../../ports/clock.js';
import { bounded, type Settle } from '../calls/bounded-call.js';
import type { CallerOptions } from '../calls/call-options.js';
import type { WriteCaller, WriteResult } from './proposals.js';

/** Holds back the leader's responses to forwarded writes until this node has applied these writes too. */
export class ApplyWaiters {
  readonly #clock: Clock;
  /** The value is the index that the waiter needs. */
  readonly #waiters = new Map<Settle<undefined>, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** A failure has the outcome `unknown`, so that the caller does not repeat the write outside of a session. */
  add(result: WriteResult<Uint8Array | undefined>, options: CallerOptions, caller: WriteCaller): void {
    const waiter = bounded<undefined>(this.#clock, options, 'unknown', {
      resolve: () => {
        this.#waiters.delete(waiter);
        caller.resolve(result);
      },
      reject: (error) => {
        this.#waiters.delete(waiter);
        const text = `the leader has applied the write, but this node has not: ${error.message}`;
        caller.reject(new UnavailableError(text, 'unknown', error));
      },
    });
    this.#waiters.set(waiter, result.index);
  }

  /** This node has applied all entries up to `index`. */
  applied(index: number): void {
    for (const [waiter, needed] of this.#waiters) if (needed <= index) waiter.resolve(undefined);
  }

  failAll(error: () => RaftError): void {
    for (const waiter of this.#waiters.keys()) waiter.reject(error());
  }
}

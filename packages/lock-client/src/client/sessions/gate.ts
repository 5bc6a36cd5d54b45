import type { Clock, Timer } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { NotAcquiredError } from '../lock-error.js';

interface Waiter {
  readonly isShared: boolean;
  readonly grant: () => void;
}

/** A wait ends at the clock time `until`, or when the signal fires. */
export interface WaitLimit {
  readonly until: number;
  readonly signal: AbortSignal;
}

/**
 * A local FIFO read-write lock for one name within one session. A cluster below version 11 treats a session as one
 * holder, and would grant it a lock that it already holds.
 */
export class Gate {
  readonly #name: string;
  readonly #clock: Clock;
  readonly #onFree: () => void;
  readonly #waiting = new Set<Waiter>();
  #holders = 0;
  #isShared = false;

  /** `onFree` is called whenever the gate has no holders and no waiters. */
  constructor(name: string, clock: Clock, onFree: () => void) {
    this.#name = name;
    this.#clock = clock;
    this.#onFree = onFree;
  }

  /**
   * Acquires the gate, and resolves with a function that releases it.
   * @throws {NotAcquiredError} at the deadline, or the signal's reason if it fires.
   */
  async enter(isShared: boolean, { until, signal }: WaitLimit): Promise<() => void> {
    signal.throwIfAborted();
    if (this.#waiting.size === 0 && this.#fits(isShared)) return this.#grant(isShared);
    const left = until - this.#clock.now();
    if (left <= 0) throw new NotAcquiredError(this.#name);
    return new Promise((resolve, reject) => {
      const end = (): void => {
        timer?.cancel();
        stopListening();
        this.#waiting.delete(waiter);
      };
      const giveUp = (reason: unknown): void => {
        end();
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- the reason is the caller's own.
        reject(reason);
        this.#admit();
      };
      const waiter: Waiter = {
        isShared,
        grant: () => {
          end();
          resolve(this.#grant(isShared));
        },
      };
      const timer: Timer | undefined =
        left === Infinity ? undefined : this.#clock.setTimer(left, () => giveUp(new NotAcquiredError(this.#name)));
      const stopListening = onAbort(signal, () => giveUp(signal.reason));
      this.#waiting.add(waiter);
    });
  }

  #fits(isShared: boolean): boolean {
    return this.#holders === 0 || (isShared && this.#isShared);
  }

  #grant(isShared: boolean): () => void {
    this.#holders++;
    this.#isShared = isShared;
    let hasLeft = false;
    return () => {
      if (hasLeft) return;
      hasLeft = true;
      this.#holders--;
      this.#admit();
    };
  }

  #admit(): void {
    for (const next of this.#waiting) {
      if (!this.#fits(next.isShared)) return;
      next.grant();
    }
    if (this.#holders === 0) this.#onFree();
  }
}

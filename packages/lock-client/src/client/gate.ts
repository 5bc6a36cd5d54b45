import type { Clock, Timer } from '@lolraft/raft-core';
import { NotAcquiredError } from './lock-error.js';

interface Waiting {
  readonly isShared: boolean;
  readonly let: () => void;
}

/** A wait ends at the clock time `until`, or when the signal fires. */
export interface Patience {
  readonly until: number;
  readonly signal: AbortSignal;
}

/**
 * A local FIFO read-write lock for one name within one session. It is needed because the cluster treats a session as
 * one holder, and would grant it a lock that it already holds.
 */
export class Gate {
  readonly #name: string;
  readonly #clock: Clock;
  readonly #onFree: () => void;
  readonly #waiting = new Set<Waiting>();
  #inside = 0;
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
  async enter(isShared: boolean, { until, signal }: Patience): Promise<() => void> {
    signal.throwIfAborted();
    if (this.#waiting.size === 0 && this.#fits(isShared)) return this.#let(isShared);
    const left = until - this.#clock.now();
    if (left <= 0) throw new NotAcquiredError(this.#name);
    return new Promise((resolve, reject) => {
      const end = (): void => {
        timer?.cancel();
        signal.removeEventListener('abort', onAbort);
        this.#waiting.delete(waiting);
      };
      const onAbort = (): void => {
        giveUp(signal.reason);
      };
      const giveUp = (reason: unknown): void => {
        end();
        // eslint-disable-next-line @typescript-eslint/prefer-promise-reject-errors -- the reason is the caller's own.
        reject(reason);
        this.#admit();
      };
      const waiting: Waiting = {
        isShared,
        let: () => {
          end();
          resolve(this.#let(isShared));
        },
      };
      const timer: Timer | undefined =
        left === Infinity ? undefined : this.#clock.setTimer(left, () => giveUp(new NotAcquiredError(this.#name)));
      signal.addEventListener('abort', onAbort, { once: true });
      this.#waiting.add(waiting);
    });
  }

  #fits(isShared: boolean): boolean {
    return this.#inside === 0 || (isShared && this.#isShared);
  }

  #let(isShared: boolean): () => void {
    this.#inside++;
    this.#isShared = isShared;
    let hasLeft = false;
    return () => {
      if (hasLeft) return;
      hasLeft = true;
      this.#inside--;
      this.#admit();
    };
  }

  #admit(): void {
    for (const next of this.#waiting) {
      if (!this.#fits(next.isShared)) return;
      next.let();
    }
    if (this.#inside === 0) this.#onFree();
  }
}

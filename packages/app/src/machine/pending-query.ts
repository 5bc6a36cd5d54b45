import type { MaybePromise, RaftError } from '@lolraft/raft-core';
import type { RunningQuery } from './engine.js';

/** The call of a query. It has no time left once it has a result or an error, so its other statements are dropped. */
export class PendingQuery implements RunningQuery {
  readonly name: string;
  readonly reads: RunningQuery['reads'];
  limits: RunningQuery['limits'];
  readonly #timeLeft: (() => number) | undefined;
  #hasEnded = false;
  #error: RaftError | undefined;
  #reject: ((error: RaftError) => void) | undefined;
  #repeat: (() => void) | undefined;

  constructor(name: string, timeLeft: (() => number) | undefined, reads?: RunningQuery['reads']) {
    this.name = name;
    this.reads = reads;
    this.#timeLeft = timeLeft;
  }

  timeLeft(): number {
    return this.#hasEnded ? 0 : (this.#timeLeft?.() ?? Infinity);
  }

  abort(error: RaftError): void {
    this.#hasEnded = true;
    this.#error ??= error;
    this.#reject?.(this.#error);
  }

  repeat(): void {
    if (!this.#hasEnded) this.#repeat?.();
  }

  /**
   * Settles as `result` does, or with the error of an earlier abort.
   * @param runAgain gives the result after `repeat`.
   */
  settleWith<T>(result: Promise<T>, runAgain?: () => MaybePromise<T>): Promise<T> {
    const settled = new Promise<T>((resolve, reject) => {
      this.#reject = reject;
      if (this.#error !== undefined) reject(this.#error);
      this.#repeat = runAgain && (() => void new Promise<T>((again) => again(runAgain())).then(resolve, reject));
      result.then(resolve, reject);
    }).finally(() => (this.#hasEnded = true));
    // If the end of the transaction throws, the caller gets that error, and never this promise.
    void Promise.allSettled([settled]);
    return settled;
  }

  /** The app's function has returned or thrown. That ends the call, unless `settleWith` has got its promise. */
  returned(): void {
    if (this.#reject === undefined) this.#hasEnded = true;
  }
}

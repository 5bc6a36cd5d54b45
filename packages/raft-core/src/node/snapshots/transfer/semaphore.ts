import { onAbort } from '../../../internal/abort.js';
import { AbortedError } from '../../../model/errors.js';

/** A resizable FIFO semaphore. */
export class Semaphore {
  #count: number;
  /** May be negative after `resize` has lowered the count. */
  #free: number;
  readonly #waiters: (() => void)[] = [];

  constructor(count: number) {
    this.#count = count;
    this.#free = count;
  }

  /** Changes the number of slots. Current holders keep theirs. */
  resize(count: number): void {
    this.#free += count - this.#count;
    this.#count = count;
    while (this.#free > 0 && this.#waiters.length > 0) {
      this.#free--;
      this.#waiters.shift()?.();
    }
  }

  /** Resolves with a function that releases the slot. @throws {AbortedError} */
  async take(signal: AbortSignal): Promise<() => void> {
    if (this.#free > 0) this.#free--;
    else await this.#wait(signal);
    let isReleased = false;
    return () => {
      if (isReleased) return;
      isReleased = true;
      const next = this.#free < 0 ? undefined : this.#waiters.shift();
      if (next === undefined) this.#free++;
      else next();
    };
  }

  #wait(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const waiter = (): void => {
        stopListening();
        resolve();
      };
      if (signal.aborted) {
        reject(new AbortedError('not_applied', signal.reason));
        return;
      }
      const stopListening = onAbort(signal, () => {
        const at = this.#waiters.indexOf(waiter);
        if (at >= 0) this.#waiters.splice(at, 1);
        reject(new AbortedError('not_applied', signal.reason));
      });
      this.#waiters.push(waiter);
    });
  }
}

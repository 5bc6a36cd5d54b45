import { onAbort } from '../../../internal/abort.js';
import { AbortedError } from '../../../model/errors.js';

/** The waiters that share a signal, each with the function that rejects it. */
interface SignalWaiters {
  readonly rejects: Map<() => void, (error: AbortedError) => void>;
  readonly stopListening: () => void;
}

/** A resizable FIFO semaphore. */
export class Semaphore {
  #count: number;
  /** The number of free slots. It may be negative after `resize` has lowered the count. */
  #free: number;
  #waiters: (() => void)[] = [];
  /**
   * A signal gets one listener for all its waiters. Adding or removing a listener scans the others, so one for each
   * waiter would slow down all work that uses the signal.
   */
  readonly #bySignal = new Map<AbortSignal, SignalWaiters>();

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
    if (signal.aborted) return Promise.reject(new AbortedError('not_applied', signal.reason));
    const { rejects, stopListening } = this.#bySignal.get(signal) ?? this.#listen(signal);
    return new Promise((resolve, reject) => {
      const waiter = (): void => {
        rejects.delete(waiter);
        if (rejects.size === 0) {
          this.#bySignal.delete(signal);
          stopListening();
        }
        resolve();
      };
      rejects.set(waiter, reject);
      this.#waiters.push(waiter);
    });
  }

  #listen(signal: AbortSignal): SignalWaiters {
    const rejects: SignalWaiters['rejects'] = new Map();
    const stopListening = onAbort(signal, () => {
      this.#bySignal.delete(signal);
      this.#waiters = this.#waiters.filter((waiter) => !rejects.has(waiter));
      for (const reject of rejects.values()) reject(new AbortedError('not_applied', signal.reason));
    });
    const waiters = { rejects, stopListening };
    this.#bySignal.set(signal, waiters);
    return waiters;
  }
}

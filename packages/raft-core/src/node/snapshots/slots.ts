import { AbortedError } from '../../model/errors.js';

/** A resizable FIFO semaphore. */
export class Slots {
  #count: number;
  /** May be negative after `resize` has lowered the count. */
  #free: number;
  readonly #line: (() => void)[] = [];

  constructor(count: number) {
    this.#count = count;
    this.#free = count;
  }

  /** Changes the number of slots. Current holders keep theirs. */
  resize(count: number): void {
    this.#free += count - this.#count;
    this.#count = count;
    while (this.#free > 0 && this.#line.length > 0) {
      this.#free--;
      this.#line.shift()?.();
    }
  }

  /** Resolves with a function that releases the slot. @throws {AbortedError} */
  async take(signal: AbortSignal): Promise<() => void> {
    if (this.#free > 0) this.#free--;
    else await this.#wait(signal);
    let given = false;
    return () => {
      if (given) return;
      given = true;
      const next = this.#free < 0 ? undefined : this.#line.shift();
      if (next === undefined) this.#free++;
      else next();
    };
  }

  #wait(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const mine = (): void => {
        signal.removeEventListener('abort', leave);
        resolve();
      };
      const leave = (): void => {
        const at = this.#line.indexOf(mine);
        if (at >= 0) this.#line.splice(at, 1);
        reject(new AbortedError('not_applied', signal.reason));
      };
      if (signal.aborted) {
        reject(new AbortedError('not_applied', signal.reason));
        return;
      }
      signal.addEventListener('abort', leave, { once: true });
      this.#line.push(mine);
    });
  }
}

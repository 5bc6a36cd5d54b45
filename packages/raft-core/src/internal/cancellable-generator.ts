import { linkSignal } from './abort.js';

const DONE: IteratorReturnResult<undefined> = { done: true, value: undefined };

/**
 * Wraps a generator so that `return` cancels a pending `next`. A plain generator's `return` waits for the pending
 * item, which may never arrive.
 */
export class CancellableGenerator<T> implements AsyncGenerator<T, void, undefined> {
  readonly #items: AsyncGenerator<T, void, undefined>;
  readonly #controller = new AbortController();
  readonly #release: () => void;
  #hasReturned = false;

  /**
   * @param make Creates the generator, which must stop waiting when its signal aborts.
   * @param signal The reader's signal, which also aborts the generator's.
   */
  constructor(make: (signal: AbortSignal) => AsyncGenerator<T, void, undefined>, signal: AbortSignal | undefined) {
    this.#release = linkSignal(signal, this.#controller);
    this.#items = make(this.#controller.signal);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<T, void>> {
    try {
      const next = await this.#items.next();
      if (next.done === true) this.#release();
      return next;
    } catch (error) {
      this.#release();
      if (this.#hasReturned) return DONE;
      throw error;
    }
  }

  async return(): Promise<IteratorResult<T, void>> {
    this.#hasReturned = true;
    this.#release();
    this.#controller.abort();
    await this.#items.return();
    return DONE;
  }

  async throw(error: unknown): Promise<IteratorResult<T, void>> {
    await this.return();
    throw error;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }
}

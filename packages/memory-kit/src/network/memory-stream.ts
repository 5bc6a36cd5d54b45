interface Waiter<T> {
  readonly resolve: (result: IteratorResult<T>) => void;
  readonly reject: (error: Error) => void;
}

const DONE: IteratorResult<never> = { done: true, value: undefined };

export interface MemoryStreamOptions<T> {
  /** Called when the stream ends. `isEarly` means that the source had not finished. */
  onOver(isEarly: boolean): void;
  /** Called if the source fails. Returns the error for the reader. */
  onFault(error: unknown): Error;
  /** Copies an item, so that the reader shares nothing with the source. */
  copy(item: T): T;
  /** Number of items to prefetch from the source. Default: 0. */
  readonly ahead?: number;
}

/** Connects a source to a reader with backpressure: pulls on demand, and prefetches at most `ahead` items. */
export class MemoryStream<T> implements AsyncIterableIterator<T> {
  readonly #options: MemoryStreamOptions<T>;
  readonly #waiters: Waiter<T>[] = [];
  #ready: T[] = [];
  #source: AsyncIterator<T> | undefined;
  #isPulling = false;
  #isOver = false;
  /** The error that ended the stream, until `next` has reported it. */
  #failure: Error | undefined;

  constructor(options: MemoryStreamOptions<T>) {
    this.#options = options;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** Attaches the source and starts pulling. */
  open(source: () => AsyncIterable<T>): void {
    try {
      this.#source = source()[Symbol.asyncIterator]();
    } catch (error) {
      this.#sourceFailed(error);
      return;
    }
    this.#pull();
  }

  next(): Promise<IteratorResult<T>> {
    const [value] = this.#ready;
    if (value !== undefined) {
      this.#ready.shift();
      this.#pull();
      return Promise.resolve({ done: false, value });
    }
    const failure = this.#failure;
    if (failure !== undefined) {
      this.#failure = undefined;
      return Promise.reject(failure);
    }
    if (this.#isOver) return Promise.resolve(DONE);
    return new Promise((resolve, reject) => {
      this.#waiters.push({ resolve, reject });
      this.#pull();
    });
  }

  return(): Promise<IteratorResult<T>> {
    this.#ready = [];
    this.#cancel();
    this.#failure = undefined;
    return Promise.resolve(DONE);
  }

  /** Ends the stream with an error and discards buffered items. */
  fail(error: Error): void {
    if (this.#isOver) return;
    this.#ready = [];
    this.#cancel(error);
  }

  #pull(): void {
    const source = this.#source;
    const isWanted = this.#waiters.length > 0 || this.#ready.length < (this.#options.ahead ?? 0);
    if (source === undefined || this.#isPulling || !isWanted) return;
    this.#isPulling = true;
    source.next().then(
      (result) => {
        this.#isPulling = false;
        if (this.#isOver) return;
        if (result.done === true) {
          this.#end();
          this.#options.onOver(false);
          return;
        }
        const value = this.#options.copy(result.value);
        const waiter = this.#waiters.shift();
        if (waiter === undefined) this.#ready.push(value);
        else waiter.resolve({ done: false, value });
        this.#pull();
      },
      (error: unknown) => this.#sourceFailed(error),
    );
  }

  #sourceFailed(error: unknown): void {
    const failure = this.#options.onFault(error);
    if (this.#isOver) return;
    this.#end(failure);
    this.#options.onOver(false);
  }

  /** Closes the source without awaiting a pending item, which may itself be waiting for the cancellation. */
  #cancel(failure?: Error): void {
    if (this.#isOver) return;
    const source = this.#source;
    this.#end(failure);
    this.#options.onOver(true);
    source?.return?.().then(undefined, (error: unknown) => this.#options.onFault(error));
  }

  #end(failure?: Error): void {
    this.#isOver = true;
    this.#source = undefined;
    const [first, ...others] = this.#waiters.splice(0);
    if (failure === undefined) first?.resolve(DONE);
    else if (first === undefined) this.#failure = failure;
    else first.reject(failure);
    for (const { resolve } of others) resolve(DONE);
  }
}

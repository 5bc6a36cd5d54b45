interface Waiter<T> {
  readonly resolve: (result: IteratorResult<T>) => void;
  readonly reject: (error: Error) => void;
}

const DONE: IteratorResult<never> = { done: true, value: undefined };

export interface MemoryStreamOptions<T> {
  /** The stream is over, where `isEarly` before its source is. */
  onOver(isEarly: boolean): void;
  /** The source failed: with what the reader is told. */
  onFault(error: unknown): Error;
  /** What a wire would make of an item: nothing is shared with the source. */
  copy(item: T): T;
  /** Items that the source is asked for before the reader asks. Default: none. */
  readonly ahead?: number;
}

/** The two ends of a stream: asks the source for an item when its reader asks, and for no more before than it may. */
export class MemoryStream<T> implements AsyncIterableIterator<T> {
  readonly #options: MemoryStreamOptions<T>;
  readonly #waiters: Waiter<T>[] = [];
  #ready: T[] = [];
  #source: AsyncIterator<T> | undefined;
  #isAsking = false;
  #isOver = false;
  /** Why it ended, where no `next` has been told yet. */
  #failure: Error | undefined;

  constructor(options: MemoryStreamOptions<T>) {
    this.#options = options;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** The other side has been reached. */
  open(source: () => AsyncIterable<T>): void {
    try {
      this.#source = source()[Symbol.asyncIterator]();
    } catch (error) {
      this.#sourceFailed(error);
      return;
    }
    this.#ask();
  }

  next(): Promise<IteratorResult<T>> {
    const [value] = this.#ready;
    if (value !== undefined) {
      this.#ready.shift();
      this.#ask();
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
      this.#ask();
    });
  }

  return(): Promise<IteratorResult<T>> {
    this.#ready = [];
    this.#leave();
    this.#failure = undefined;
    return Promise.resolve(DONE);
  }

  /** Nothing more comes from the other side. */
  fail(error: Error): void {
    if (this.#isOver) return;
    this.#ready = [];
    this.#leave(error);
  }

  #ask(): void {
    const source = this.#source;
    const isWanted = this.#waiters.length > 0 || this.#ready.length < (this.#options.ahead ?? 0);
    if (source === undefined || this.#isAsking || !isWanted) return;
    this.#isAsking = true;
    source.next().then(
      (result) => {
        this.#isAsking = false;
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
        this.#ask();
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

  /** Puts the source away, without waiting for an item that is still being made: it may wait for this very end. */
  #leave(failure?: Error): void {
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

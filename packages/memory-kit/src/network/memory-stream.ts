import { AsyncQueue } from '@lolraft/raft-core/internal';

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
  readonly #queue = new AsyncQueue<T>({ onRead: () => this.#pull(), onWait: () => this.#pull() });
  #source: AsyncIterator<T> | undefined;
  #isPulling = false;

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
    return this.#queue.next();
  }

  return(): Promise<IteratorResult<T>> {
    this.#cancel();
    return this.#queue.return();
  }

  /** Ends the stream with an error and discards buffered items. */
  fail(error: Error): void {
    if (this.#queue.hasEnded) return;
    this.#queue.clear();
    this.#cancel(error);
  }

  #pull(): void {
    const source = this.#source;
    const isWanted = this.#queue.hasWaitingReader || this.#queue.size < (this.#options.ahead ?? 0);
    if (source === undefined || this.#isPulling || !isWanted) return;
    this.#isPulling = true;
    source.next().then(
      (result) => {
        this.#isPulling = false;
        if (this.#queue.hasEnded) return;
        if (result.done === true) {
          this.#end();
          this.#options.onOver(false);
          return;
        }
        this.#queue.push(this.#options.copy(result.value));
        this.#pull();
      },
      (error: unknown) => this.#sourceFailed(error),
    );
  }

  #sourceFailed(error: unknown): void {
    const failure = this.#options.onFault(error);
    if (this.#queue.hasEnded) return;
    this.#end(failure);
    this.#options.onOver(false);
  }

  /** Closes the source without awaiting a pending item, which may itself be waiting for the cancellation. */
  #cancel(failure?: Error): void {
    if (this.#queue.hasEnded) return;
    const source = this.#source;
    this.#end(failure);
    this.#options.onOver(true);
    source?.return?.().then(undefined, (error: unknown) => this.#options.onFault(error));
  }

  #end(failure?: Error): void {
    this.#source = undefined;
    if (failure === undefined) this.#queue.end();
    else this.#queue.fail(failure);
  }
}

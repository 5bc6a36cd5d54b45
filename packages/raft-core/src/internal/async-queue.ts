import { ClosedError } from '../model/errors.js';

export interface AsyncQueueHooks<T, Tag> {
  /** Called synchronously when a reader gets an item. */
  onRead?(item: T, tag: Tag): void;
  /** Called when a reader starts to wait. It may push an item or end the queue. */
  onWait?(): void;
}

interface Reader<T> {
  resolve(result: IteratorResult<T, undefined>): void;
  reject(error: unknown): void;
}

const DONE: IteratorReturnResult<undefined> = { done: true, value: undefined };

/**
 * An unbounded FIFO queue whose readers wait for items. Concurrent reads are served in order.
 *
 * Backpressure is up to the owner. For that, each item can have a tag that readers do not see, such as its credit.
 */
export class AsyncQueue<T, Tag = void> implements AsyncIterator<T, undefined> {
  readonly #hooks: AsyncQueueHooks<T, Tag>;
  readonly #buffer: { readonly item: T; readonly tag: Tag }[] = [];
  /** Empty unless the buffer is empty and the queue is open. */
  readonly #readers: Reader<T>[] = [];
  #hasEnded = false;
  #failure: { readonly error: unknown; isReported: boolean } | undefined;

  constructor(hooks: AsyncQueueHooks<T, Tag> = {}) {
    this.#hooks = hooks;
  }

  /** The number of buffered items. */
  get size(): number {
    return this.#buffer.length;
  }

  get hasWaitingReader(): boolean {
    return this.#readers.length > 0;
  }

  /** Whether the queue accepts no more items. Some may still be buffered. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Gives the item to the first waiting reader, or buffers it. Does nothing after the end. */
  push(item: T, tag: Tag): void {
    if (this.#hasEnded) return;
    const reader = this.#readers.shift();
    if (reader === undefined) this.#buffer.push({ item, tag });
    else {
      reader.resolve({ done: false, value: item });
      this.#hooks.onRead?.(item, tag);
    }
  }

  /** Ends the queue. Readers still get the buffered items. */
  end(): void {
    this.#hasEnded = true;
    for (const reader of this.#readers.splice(0)) this.#deliverEnd(reader);
  }

  /** Ends the queue with an error, which follows the buffered items. It replaces an earlier end or error. */
  fail(error: unknown): void {
    this.#failure = { error, isReported: false };
    this.end();
  }

  /** Discards the buffered items. @returns Their tags. */
  clear(): Tag[] {
    return this.#buffer.splice(0).map(({ tag }) => tag);
  }

  /** As in a generator, only one call rejects with the error. Later calls report the end. */
  next(): Promise<IteratorResult<T, undefined>> {
    const first = this.#shift();
    if (first !== undefined) return Promise.resolve({ done: false, value: first.item });
    return new Promise((resolve, reject) => this.#wait({ resolve, reject }));
  }

  /** Returns the next item. After the last one, every call rejects: with the error, or else with `ClosedError`. */
  take(): Promise<T> {
    const first = this.#shift();
    if (first !== undefined) return Promise.resolve(first.item);
    return new Promise((resolve, reject) => {
      const reader: Reader<T> = {
        resolve: (result) => {
          if (result.done !== true) resolve(result.value);
          else reader.reject(this.#failure === undefined ? new ClosedError('the queue') : this.#failure.error);
        },
        reject,
      };
      this.#wait(reader);
    });
  }

  /** Ends the queue, and discards the buffered items and the error. */
  return(): Promise<IteratorResult<T, undefined>> {
    this.clear();
    this.#failure = undefined;
    this.end();
    return Promise.resolve(DONE);
  }

  #shift(): { readonly item: T } | undefined {
    const first = this.#buffer.shift();
    if (first !== undefined) this.#hooks.onRead?.(first.item, first.tag);
    return first;
  }

  #wait(reader: Reader<T>): void {
    if (this.#hasEnded) this.#deliverEnd(reader);
    else {
      this.#readers.push(reader);
      this.#hooks.onWait?.();
    }
  }

  #deliverEnd(reader: Reader<T>): void {
    const failure = this.#failure;
    if (failure === undefined || failure.isReported) reader.resolve(DONE);
    else {
      failure.isReported = true;
      reader.reject(failure.error);
    }
  }
}

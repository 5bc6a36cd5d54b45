import { ProtocolError } from '@lolraft/raft-core';

interface Waiter<T> {
  resolve(result: IteratorResult<T>): void;
  reject(error: Error): void;
}

export interface InboxOptions {
  /** The sender's initial credit. */
  readonly window: number;
  /** Returns credit to the sender for messages that have been read. */
  grant(credit: number): void;
  /** Called with the credit of each message that is read or dropped. */
  onFreed?(credit: number): void;
}

const DONE: IteratorResult<never> = { done: true, value: undefined };

/**
 * The receiving end of one direction of a duplex call.
 *
 * The sender starts with one window of credit, and gets more only as messages are read. So a slow reader stops its
 * sender after a window plus one message. The connection is still read, and other calls are not delayed.
 */
export class Inbox<T> implements AsyncIterableIterator<T> {
  readonly #options: InboxOptions;
  readonly #waiters: Waiter<T>[] = [];
  #buffered: { readonly message: T; readonly credit: number }[] = [];
  /** The sender's remaining credit. */
  #credit: number;
  /** Credit for consumed messages that has not been returned yet. Grants are batched. */
  #owed = 0;
  /** No messages follow the buffered ones. */
  #isOver = false;
  /** The error that `next` throws once the buffer is empty. */
  #failure: Error | undefined;

  constructor(options: InboxOptions) {
    this.#options = options;
    this.#credit = options.window;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /**
   * @param credit The credit that the message consumes.
   * @throws {ProtocolError} if the sender has no credit left.
   */
  push(message: T, credit: number): void {
    if (this.#isOver) {
      this.#options.onFreed?.(credit);
      return;
    }
    if (this.#credit <= 0) throw new ProtocolError('a stream exceeded its credit');
    this.#credit -= credit;
    const waiter = this.#waiters.shift();
    if (waiter === undefined) this.#buffered.push({ message, credit });
    else {
      waiter.resolve({ done: false, value: message });
      this.#read(credit);
    }
  }

  #read(credit: number): void {
    this.#options.onFreed?.(credit);
    this.#owed += credit;
    if (this.#isOver || this.#owed < this.#options.window / 2) return;
    const owed = this.#owed;
    this.#owed = 0;
    this.#credit += owed;
    this.#options.grant(owed);
  }

  next(): Promise<IteratorResult<T>> {
    const first = this.#buffered.shift();
    if (first !== undefined) {
      this.#read(first.credit);
      return Promise.resolve({ done: false, value: first.message });
    }
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure !== undefined) return Promise.reject(failure);
    if (this.#isOver) return Promise.resolve(DONE);
    return new Promise((resolve, reject) => {
      this.#waiters.push({ resolve, reject });
    });
  }

  /** The sender has finished. The reader gets the buffered messages, and then the end or the error. */
  finish(error?: Error): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#failure = error;
    const waiters = this.#waiters.splice(0);
    if (error !== undefined && waiters.length > 0) {
      this.#failure = undefined;
      waiters.shift()?.reject(error);
    }
    for (const waiter of waiters) waiter.resolve(DONE);
  }

  /** Drops the buffered messages, and fails the reader immediately. */
  fail(error: Error): void {
    this.#drop();
    if (this.#isOver) this.#failure = error;
    else this.finish(error);
  }

  /** The reader has stopped iterating. */
  return(): Promise<IteratorResult<T>> {
    this.#drop();
    this.finish();
    this.#failure = undefined;
    return Promise.resolve(DONE);
  }

  #drop(): void {
    for (const { credit } of this.#buffered) this.#options.onFreed?.(credit);
    this.#buffered = [];
  }
}

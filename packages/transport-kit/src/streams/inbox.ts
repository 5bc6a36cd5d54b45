import { ProtocolError, AsyncQueue, warnOfUnknownOptions } from '@lolraft/raft-core/client/internal';

export interface InboxOptions {
  /** The sender's initial credit. */
  readonly window: number;
  /** Returns credit to the sender for messages that have been read. */
  grant(credit: number): void;
  /** Called with the credit of each message that is read or dropped. */
  onFreed?(credit: number): void;
}

/**
 * The receiving end of one direction of a duplex call.
 *
 * The sender starts with one window of credit, and gets more only as messages are read. So a slow reader stops its
 * sender after a window plus one message. The connection is still read, and other calls are not delayed.
 */
export class Inbox<T> implements AsyncIterableIterator<T> {
  readonly #options: InboxOptions;
  readonly #queue = new AsyncQueue<T, number>({ onRead: (_message, credit) => this.#read(credit) });
  /** The sender's remaining credit. */
  #credit: number;
  /** Credit for consumed messages that has not been returned yet. Grants are batched. */
  #owed = 0;

  constructor(options: InboxOptions) {
    warnOfUnknownOptions('Inbox', options, { window: true, grant: true, onFreed: true });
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
    if (this.#queue.hasEnded) {
      this.#options.onFreed?.(credit);
      return;
    }
    if (this.#credit <= 0) throw new ProtocolError('a stream exceeded its credit');
    this.#credit -= credit;
    this.#queue.push(message, credit);
  }

  #read(credit: number): void {
    this.#options.onFreed?.(credit);
    this.#owed += credit;
    if (this.#queue.hasEnded || this.#owed < this.#options.window / 2) return;
    const owed = this.#owed;
    this.#owed = 0;
    this.#credit += owed;
    this.#options.grant(owed);
  }

  next(): Promise<IteratorResult<T>> {
    return this.#queue.next();
  }

  /** The sender has finished. The reader gets the buffered messages, and then the end or the error. */
  finish(error?: Error): void {
    if (this.#queue.hasEnded) return;
    if (error === undefined) this.#queue.end();
    else this.#queue.fail(error);
  }

  /** Drops the buffered messages, and fails the reader immediately. */
  fail(error: Error): void {
    this.#drop();
    this.#queue.fail(error);
  }

  /** The reader has stopped iterating. */
  return(): Promise<IteratorResult<T>> {
    this.#drop();
    return this.#queue.return();
  }

  #drop(): void {
    for (const credit of this.#queue.clear()) this.#options.onFreed?.(credit);
  }
}

import { ErrorCode, Http2Error } from './frames.js';
import { BUFFER_OVERHEAD_BYTES, type MemoryAccount, retainable } from '../memory/memory-budget.js';
import { RequestTimer } from './request-timer.js';
import type { StreamHandler } from './stream.js';

/** Bytes that a client may send on a new stream. It is small, since every stream of a connection may use it. */
export const FIRST_WINDOW = 64 * 1024;
/** Bytes that a client may send on one stream before it gets credit for them, after `widen`. */
export const STREAM_WINDOW = 1024 * 1024;

/** The request side of one stream: the data that waits for the handler, its flow control, and its memory. */
export class StreamInput {
  readonly #handler: StreamHandler;
  readonly #account: MemoryAccount;
  /** The data that waits begins at `#head`. */
  #queue: (Buffer | undefined)[] = [];
  #head = 0;
  #queuedBytes = 0;
  #end: 'open' | 'received' | 'delivered' = 'open';
  /** Bytes that the client may still send. */
  #window = FIRST_WINDOW;
  #size: 'first' | 'awaited' | 'full' = 'first';
  /** The memory of the stream itself, and of the data that a handler without `bufferedBytes` keeps. */
  #keptBytes: number;
  #chargedBytes = 0;
  /** Exists once a check has found the present message unfinished. */
  #timer: RequestTimer | undefined;
  #hasMoved = false;
  /** The connection's bytes when this stream last moved. Streams share the link, so each only has to move. */
  #progress = 0;

  /** @param streamBytes The memory of the stream and its headers. */
  constructor(handler: StreamHandler, account: MemoryAccount, streamBytes: number) {
    this.#handler = handler;
    this.#account = account;
    this.#keptBytes = streamBytes;
  }

  /** Whether data or the end of the request waits for the handler. */
  get isPending(): boolean {
    return this.#queuedBytes > 0 || this.#end === 'received';
  }

  /** The memory of a request that a handler keeps until it is complete. */
  get keptBytes(): number {
    return this.#keptBytes;
  }

  /** Whether only the end of the request waits. */
  get isAtEnd(): boolean {
    return this.#queuedBytes === 0 && this.#end === 'received';
  }

  /**
   * @param frameBytes With the padding.
   * @throws {Http2Error} if the client ignores the window.
   */
  push(data: Buffer, frameBytes: number, isLast: boolean): void {
    this.#window -= frameBytes;
    if (this.#window < 0) throw new Http2Error(ErrorCode.FlowControl, 'a client exceeds the window of a stream');
    if (data.length === 0) return;
    this.#hasMoved = true;
    // The last frame is not copied: it is the only one of a small call.
    this.#queue.push(isLast ? data : retainable(data));
    this.#queuedBytes += data.length;
  }

  end(): void {
    if (this.#end === 'open') this.#end = 'received';
  }

  /** Gives the handler the next data, or the end of the request. Only while `isPending`. */
  deliver(): void {
    const handler = this.#handler;
    const data = this.#queue[this.#head];
    if (data === undefined) {
      this.#end = 'delivered';
      handler.inputEnded();
      return;
    }
    const used = handler.read?.(data) ?? this.#deliverAll(data);
    // The handler may have ended the stream.
    if (this.#queuedBytes === 0) return;
    if (handler.bufferedBytes === 0 || handler.isBusy === true) this.#timer = undefined;
    this.#queuedBytes -= used;
    if (used < data.length) this.#queue[this.#head] = data.subarray(used);
    else this.#queue[this.#head++] = undefined;
    if (this.#head * 2 < this.#queue.length) return;
    this.#queue = this.#queue.slice(this.#head);
    this.#head = 0;
  }

  #deliverAll(data: Buffer): number {
    this.#keptBytes += data.length + BUFFER_OVERHEAD_BYTES;
    this.#handler.data?.(data);
    return data.length;
  }

  /**
   * Returns true only once: when the handler has consumed half of the first window and more data is expected. The
   * caller must then arrange a call to `widen`.
   */
  startsWaitingForWindow(): boolean {
    if (this.#size !== 'first' || this.#end !== 'open' || this.#window + this.#queuedBytes > FIRST_WINDOW / 2)
      return false;
    this.#size = 'awaited';
    return true;
  }

  widen(): void {
    this.#size = 'full';
  }

  /** The credit that is due for delivered bytes. The caller sends it unless it is 0. */
  takeCredit(): number {
    const credit = STREAM_WINDOW - this.#window - this.#queuedBytes;
    if (this.#size !== 'full' || this.#end !== 'open' || credit <= STREAM_WINDOW / 2) return 0;
    this.#window += credit;
    return credit;
  }

  /** Updates the memory account. @returns false if the stream now holds more bytes than the account allows. */
  charge(): boolean {
    const queued = this.#queuedBytes + (this.#queue.length - this.#head) * BUFFER_OVERHEAD_BYTES;
    const more = this.#keptBytes + queued + (this.#handler.bufferedBytes ?? 0) - this.#chargedBytes;
    if (more > 0 && !this.#account.allows(more)) return false;
    this.#account.add(more);
    this.#chargedBytes += more;
    return true;
  }

  /** The memory that the stream held at the last `charge`. */
  get chargedBytes(): number {
    return this.#chargedBytes;
  }

  get #isUnfinished(): boolean {
    return this.#end === 'open' && this.#handler.bufferedBytes !== 0;
  }

  /** Whether the client owes the rest of a message. False while data is queued here or the client lacks window. */
  get waitsForClient(): boolean {
    return this.#isUnfinished && !this.isPending && this.#handler.isBusy !== true && this.#size !== 'awaited';
  }

  /** Whether the client cannot finish its request before `widen`. */
  get waitsForWindow(): boolean {
    return this.#end === 'open' && this.#size === 'awaited';
  }

  /** Counts a periodic check. @param connectionBytes All bytes that the connection has received. */
  isLate(connectionBytes: number): boolean {
    if (this.#hasMoved) this.#progress = connectionBytes;
    this.#hasMoved = false;
    if (!this.#isUnfinished) this.#timer = undefined;
    return this.waitsForClient && (this.#timer ??= new RequestTimer()).isLate(this.#progress);
  }

  /** Drops the queued input. */
  discard(): void {
    this.#queue = [];
    this.#head = this.#queuedBytes = 0;
    this.#end = 'delivered';
  }

  /** The stream is over. */
  release(): void {
    this.discard();
    this.#account.add(-this.#chargedBytes);
    this.#chargedBytes = 0;
  }
}

import type { Backpressure } from './backpressure.js';
import type { FrameWriter } from './frame-writer.js';
import { ErrorCode, Flag, FrameType, numberPayload } from './frames.js';
import { BUFFER_OVERHEAD_BYTES } from '../memory/memory-budget.js';
import { CHECK_INTERVAL_MS, RESPONSE_TIMEOUT_CHECKS } from './timeouts.js';

/** A stream may always queue this much, so that the short response to a write is never dropped. */
const SMALL_OUTPUT_BYTES = 16 * 1024;

/** Ends a response that has its headers already, and no trailers. */
export const NO_TRAILERS = new Uint8Array(0);

/** The server's handler of one request and its response. */
export interface StreamHandler {
  /** For a handler that needs the complete request. The bytes count as kept until the stream ends. */
  data?(bytes: Buffer): void;
  /**
   * In place of `data`, for a handler that works on each message as it comes.
   * @returns how many of the bytes it took: at least one, and no more than finish one message.
   */
  read?(bytes: Buffer): number;
  /** For a handler that keeps its request until the stream ends: how long the request is at most. */
  readonly requestBytes?: number | undefined;
  /** With `read`: the memory that the handler keeps. The request timeout runs while this is not 0. */
  readonly bufferedBytes?: number;
  /** With `read`: the handler is processing a message, and gets no input until it calls the stream's `resumeInput`. */
  readonly isBusy?: boolean;
  /** The client has sent END_STREAM. */
  inputEnded(): void;
  /** The stream has no more queued output. */
  drained(): void;
  /** The stream was reset or the connection has closed. The handler must still end its stream. */
  closed(): void;
  /** The server is stopping: a handler that would run indefinitely must end now. */
  stopping(): void;
}

/** The subset of a connection that its streams use. */
export interface StreamConnection {
  readonly writer: FrameWriter;
  readonly backpressure: Backpressure;
  /** Ends the stream at once. Its handler is notified asynchronously. */
  reset(stream: Http2Stream, code: ErrorCode): void;
  /** Delivers the input that waits for this stream. */
  resumeInput(stream: Http2Stream): void;
  /** This stream has ended. */
  ended(stream: Http2Stream): void;
}

/** One request and its response. Output that exceeds the client's window is queued here. */
export class Http2Stream {
  readonly id: number;
  readonly #connection: StreamConnection;
  /** Bytes granted by WINDOW_UPDATE frames minus bytes sent. Excludes the initial window. */
  #credit = 0;
  #queue: Uint8Array[] = [];
  /** Bytes of the first queued buffer that have been sent. */
  #sent = 0;
  /** The memory of the queue, as the connection has counted it. */
  #queuedBytes = 0;
  /** Checks in a row that found the client not reading. */
  #stalledChecks = 0;
  /** Set by `limitStall`. */
  #maxStalledChecks: number | undefined;
  #isDeferred = false;
  #trailers: Uint8Array | undefined;
  /** Ends the wait of `reserve`. */
  #settleReservation: ((isReserved: boolean) => void) | undefined;
  #hasInputEnded = false;
  #isClosed = false;

  constructor(id: number, connection: StreamConnection) {
    this.id = id;
    this.#connection = connection;
  }

  /** Sends the response headers. */
  respond(headers: Uint8Array): void {
    if (!this.#isClosed) this.#connection.writer.send(FrameType.Headers, Flag.EndHeaders, this.id, headers);
  }

  /**
   * @param bytes Must not be empty, or be modified afterwards.
   * @returns false for backpressure. The handler's `drained` or `closed` is then called later.
   */
  write(bytes: Uint8Array): boolean {
    if (this.#isClosed) return true;
    this.#queue.push(bytes);
    if (this.#queue.length === 1) this.resume(Infinity);
    if (this.#queue.length === 0) return true;
    const cost = bytes.length + BUFFER_OVERHEAD_BYTES;
    if (this.#queuedBytes + cost > SMALL_OUTPUT_BYTES && !this.#connection.backpressure.mayQueue(this, cost)) {
      // Avoid "resource exhausted": the request may have been applied, and etcd's clients resume a watch after
      // `Internal`.
      this.#connection.reset(this, ErrorCode.Internal);
      return false;
    }
    this.#count(cost);
    this.#connection.backpressure.addWaiting(this);
    return false;
  }

  /**
   * Whether the next write should wait, because the connection holds its share of responses. A write that does not
   * wait then resets the stream.
   * @param bytes What the write will take; 0 if that is not known.
   */
  mustDefer(bytes: number): boolean {
    const isSmall = bytes > 0 && bytes + BUFFER_OVERHEAD_BYTES <= SMALL_OUTPUT_BYTES;
    return !isSmall && !this.#isClosed && this.#connection.backpressure.isFull;
  }

  /** After `mustDefer`: calls `wake` once the client has read enough of earlier responses. */
  defer(bytes: number, wake: () => void): void {
    this.#isDeferred = true;
    this.#connection.backpressure.defer(this, bytes, () => {
      this.#isDeferred = false;
      wake();
    });
  }

  /**
   * Resets the stream if its client reads nothing for `timeout` milliseconds, even while the stream is deferred. Use
   * this for a response whose source holds memory.
   */
  limitStall(timeout: number): void {
    this.#maxStalledChecks = timeout / CHECK_INTERVAL_MS;
  }

  /**
   * Waits until the connection can hold a response of this many bytes, and reserves them until the stream ends.
   * @returns false if the stream ends first.
   */
  reserve(bytes: number): Promise<boolean> {
    if (this.#isClosed) return Promise.resolve(false);
    return new Promise((resolve) => {
      this.#settleReservation = resolve;
      this.#connection.backpressure.reserve(this, bytes, () => resolve(true));
    });
  }

  /** Ends the stream so that its client knows that the response is incomplete. */
  abort(): void {
    if (!this.#isClosed) this.#connection.reset(this, ErrorCode.Internal);
  }

  /** The handler is no longer busy. */
  resumeInput(): void {
    this.#connection.resumeInput(this);
  }

  #count(bytes: number): void {
    this.#queuedBytes += bytes;
    this.#connection.backpressure.queued(bytes);
  }

  /**
   * Counts a periodic check.
   * @param hasConnectionSent Whether the connection has sent data since the last check.
   * @returns whether the client has read nothing of the output that waits for too long.
   */
  checkStall(hasConnectionSent: boolean): boolean {
    // If the stream has window left and the connection is sending, the stream only waits for its turn.
    if (this.isWaiting && (this.window <= 0 || !hasConnectionSent)) this.#stalledChecks++;
    else if (this.#isDeferred && this.#maxStalledChecks !== undefined && !hasConnectionSent) this.#stalledChecks++;
    return this.#stalledChecks > (this.#maxStalledChecks ?? RESPONSE_TIMEOUT_CHECKS);
  }

  /** Sends the trailers after all queued output. If no headers were sent, the trailers serve as headers too. */
  end(trailers: Uint8Array): void {
    this.#trailers = trailers;
    if (this.#isClosed) this.#connection.ended(this);
    else if (this.#queue.length === 0) this.#finish(trailers);
  }

  /**
   * Sends as much queued data as the flow-control windows allow, up to `maxBytes`.
   * @returns whether anything was sent.
   */
  resume(maxBytes: number): boolean {
    let left = maxBytes;
    for (let first = this.#queue[0]; first !== undefined; first = this.#queue[0]) {
      const { capacity, maxFrameBytes } = this.#connection.writer;
      const size = Math.min(first.length - this.#sent, maxFrameBytes, capacity, this.window, left);
      if (size <= 0) return left < maxBytes;
      const end = this.#sent + size;
      this.#connection.writer.send(FrameType.Data, 0, this.id, first.subarray(this.#sent, end));
      this.#credit -= size;
      left -= size;
      this.#sent = end;
      this.#stalledChecks = 0;
      if (end < first.length) continue;
      this.#queue.shift();
      // A write that is sent at once was never counted.
      if (this.#queuedBytes > 0) this.#count(-first.length - BUFFER_OVERHEAD_BYTES);
      this.#sent = 0;
    }
    if (this.#trailers !== undefined) this.#finish(this.#trailers);
    return true;
  }

  #finish(trailers: Uint8Array): void {
    if (trailers === NO_TRAILERS) this.#connection.writer.send(FrameType.Data, Flag.EndStream, this.id, trailers);
    else this.#connection.writer.send(FrameType.Headers, Flag.EndHeaders | Flag.EndStream, this.id, trailers);
    // The response is complete, so the client need not send the rest of the request.
    if (!this.#hasInputEnded) this.#connection.writer.send(FrameType.Reset, 0, this.id, numberPayload(ErrorCode.None));
    this.#isClosed = true;
    this.#settleReservation?.(false);
    this.#connection.ended(this);
  }

  /** The client's flow control window for this stream (bytes). May be negative. */
  get window(): number {
    return this.#connection.writer.streamWindow + this.#credit;
  }

  /** Whether output is queued. */
  get isWaiting(): boolean {
    return this.#queue.length > 0;
  }

  /** Whether the stream has finished, was reset, or has lost its connection. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get hasInputEnded(): boolean {
    return this.#hasInputEnded;
  }

  /** Records the client's END_STREAM. */
  inputEnded(): void {
    this.#hasInputEnded = true;
  }

  /** Applies a WINDOW_UPDATE. */
  widen(bytes: number): void {
    this.#credit += bytes;
  }

  /** Drops the queued output, because the client will not read it. */
  abandon(): void {
    this.#isClosed = true;
    this.#settleReservation?.(false);
    this.#queue = [];
    this.#count(-this.#queuedBytes);
    if (this.#trailers !== undefined) this.#connection.ended(this);
  }
}

import type { Socket } from 'node:net';
import { Backpressure } from './backpressure.js';
import { CapacityQueue } from '../memory/capacity-queue.js';
import { FrameDecoder, MAX_HEADER_BYTES } from './frame-decoder.js';
import { FrameWriter } from './frame-writer.js';
import {
  DEFAULT_WINDOW,
  ErrorCode,
  Flag,
  type Frame,
  FrameType,
  Http2Error,
  MAX_WINDOW,
  numberPayload,
  Setting,
  withoutPadding,
} from './frames.js';
import type { Headers } from './headers.js';
import { FIRST_WINDOW, STREAM_WINDOW, StreamInput } from './input.js';
import { MemoryAccount, MemoryBudget } from '../memory/memory-budget.js';
import { Http2Stream, type StreamConnection, type StreamHandler } from './stream.js';
import { KEEP_ALIVE_MS, RESPONSE_TIMEOUT_CHECKS } from './timeouts.js';

/**
 * @limit Requests at once on one HTTP/2 connection to etcd's port, including cancelled ones that still run. One more
 * gets `UNAVAILABLE`.
 */
const MAX_STREAMS = 65_536;
/** Bytes that a client may send on all streams before it gets credit for them. */
const CONNECTION_WINDOW = 8 * STREAM_WINDOW;
/** The memory of an open stream without its headers and data. */
const STREAM_BYTES = 1024;
/** The memory of a header field without its text. */
const FIELD_BYTES = 64;

export interface Http2Handler {
  /** A request begins. Must not throw. */
  open(stream: Http2Stream, headers: Headers): StreamHandler;
  closed(connection: Http2Connection): void;
  /** Receives internal errors, as opposed to protocol errors. */
  onFault(error: unknown): void;
}

interface OpenStream {
  readonly stream: Http2Stream;
  readonly handler: StreamHandler;
  readonly input: StreamInput;
}

/**
 * The server side of one HTTP/2 connection (RFC 9113), optimized for many short requests: all output of one event loop
 * turn is one write. node:http2 needs several times as much CPU time per request.
 */
export class Http2Connection implements StreamConnection {
  readonly writer: FrameWriter;
  readonly backpressure: Backpressure;
  readonly #socket: Socket;
  readonly #handler: Http2Handler;
  readonly #decoder = new FrameDecoder({
    headers: (id, headers, blockBytes, isLast) => this.#onHeaders(id, headers, blockBytes, isLast),
    data: (frame) => this.#onData(frame),
    reset: (id) => this.#onReset(id),
    settings: (payload) => {
      this.writer.applySettings(payload);
      this.backpressure.resume();
    },
    ping: (payload) => this.writer.acknowledgePing(payload),
    windowUpdate: (id, bytes) => this.#onWindowUpdate(id, bytes),
  });
  readonly #streams = new Map<number, OpenStream>();
  /** Streams whose input waits for the connection: for the next turn, or for the end of the backpressure. */
  readonly #deferred = new Set<OpenStream>();
  readonly #requestMemory: MemoryAccount;
  /** Requests that are longer than the first window get their credit in turn, so that they fit the memory. */
  readonly #longRequests = new CapacityQueue();
  readonly #maxLongRequestBytes: number;
  #lastStream = 0;
  /** Bytes of data for which the client has no new credit yet. */
  #uncreditedBytes = 0;
  #receivedBytes = 0;
  #isClosing = false;
  #isStopping = false;
  #hasFailed = false;
  #hasClosed = false;

  constructor(socket: Socket, handler: Http2Handler, memory = new MemoryBudget()) {
    this.#requestMemory = new MemoryAccount(
      memory,
      'requests',
      () => this.#dropUnfinished(),
      () => this.#unfinished().reduce((bytes, { input }) => bytes + input.chargedBytes, 0),
    );
    this.#maxLongRequestBytes = memory.share / 2;
    this.writer = new FrameWriter(socket, () => {
      if (this.#isClosing && this.#streams.size === 0) socket.end();
      else if (!socket.writableNeedDrain) this.backpressure.resume();
    });
    this.backpressure = new Backpressure({
      memory,
      evict: () => this.destroy(),
      writer: this.writer,
      drained: ({ id }) => this.#drained(id),
      resumeInput: () => this.#deliverDeferred(),
    });
    this.#socket = socket;
    this.#handler = handler;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.on('data', this.#receive);
    socket.on('drain', () => {
      socket.resume();
      this.backpressure.resume();
    });
    socket.on('end', () => this.destroy());
    // A `close` event follows.
    socket.on('error', () => undefined);
    socket.on('close', () => this.#closed());
    const settings = [
      [Setting.MaxConcurrentStreams, MAX_STREAMS],
      [Setting.InitialWindowSize, FIRST_WINDOW],
      [Setting.MaxHeaderListSize, MAX_HEADER_BYTES],
    ] as const;
    const payload = Buffer.alloc(settings.length * 6);
    settings.forEach(([id, value], i) => payload.writeUInt32BE(value, payload.writeUInt16BE(id, i * 6)));
    this.writer.send(FrameType.Settings, 0, 0, payload);
    this.writer.send(FrameType.WindowUpdate, 0, 0, numberPayload(CONNECTION_WINDOW - DEFAULT_WINDOW));
    socket.resume();
  }

  get socket(): Socket {
    return this.#socket;
  }

  reset(stream: Http2Stream, code: ErrorCode): void {
    this.writer.send(FrameType.Reset, 0, stream.id, numberPayload(code));
    this.#abandon(stream);
    // The handler may be in the middle of a write.
    queueMicrotask(() => this.#streams.get(stream.id)?.handler.closed());
  }

  resumeInput(stream: Http2Stream): void {
    const open = this.#streams.get(stream.id);
    if (open !== undefined) this.#deliver(open);
  }

  #abandon(stream: Http2Stream): void {
    this.#streams.get(stream.id)?.input.discard();
    this.backpressure.abandon(stream);
    stream.abandon();
  }

  ended(stream: Http2Stream): void {
    const open = this.#streams.get(stream.id);
    if (open !== undefined) {
      open.input.release();
      this.#deferred.delete(open);
    }
    this.#streams.delete(stream.id);
    this.backpressure.release(stream);
    this.#longRequests.remove(stream.id);
    if (!this.#longRequests.isEmpty) this.#longRequests.wake(() => this.#maxLongRequestBytes);
    if (this.#isClosing && this.#streams.size === 0 && !this.writer.isFlushing) this.writer.flush();
  }

  #drained(id: number): void {
    const open = this.#streams.get(id);
    if (open === undefined) return;
    // Input first: a handler that always has more to send would otherwise never get its next request.
    this.#deliver(open);
    if (!open.stream.isWaiting && !open.stream.isClosed) open.handler.drained();
  }

  /** Delivers queued input to a handler, unless the client has yet to read earlier responses. */
  #deliver(open: OpenStream): void {
    const { stream, handler, input } = open;
    try {
      while (input.isPending && !stream.isWaiting && handler.isBusy !== true) {
        if (!this.backpressure.acceptsInput()) {
          this.#deferred.add(open);
          break;
        }
        // A request that is refused for its memory must not have run.
        if (input.isAtEnd && !input.charge()) break;
        this.backpressure.countDelivery(input.isAtEnd ? input.keptBytes : 0);
        input.deliver();
      }
    } catch (error) {
      this.#fail(error);
      return;
    }
    if (stream.isClosed) return;
    if (!input.charge()) {
      this.reset(stream, ErrorCode.EnhanceYourCalm);
      return;
    }
    if (input.startsWaitingForWindow()) this.#widen(open);
    else this.#giveCredit(open);
  }

  #widen(open: OpenStream): void {
    const wake = (): void => {
      open.input.widen();
      if (!open.stream.isClosed) this.#giveCredit(open);
    };
    const bytes = open.handler.requestBytes;
    if (bytes === undefined) wake();
    else this.#longRequests.reserve(open.stream.id, { bytes, wake }, this.#maxLongRequestBytes);
  }

  #giveCredit({ stream, input }: OpenStream): void {
    const credit = stream.isWaiting ? 0 : input.takeCredit();
    if (credit > 0) this.writer.send(FrameType.WindowUpdate, 0, stream.id, numberPayload(credit));
  }

  #deliverDeferred(): void {
    for (const open of this.#deferred) {
      if (!this.backpressure.acceptsInput()) break;
      this.#deferred.delete(open);
      this.#deliver(open);
    }
    this.#returnCredit();
  }

  /** Returns connection credit also for data that is still queued, so that one stream cannot block the others. */
  #returnCredit(): void {
    if (this.#uncreditedBytes <= CONNECTION_WINDOW / 2 || !this.backpressure.acceptsInput()) return;
    this.writer.send(FrameType.WindowUpdate, 0, 0, numberPayload(this.#uncreditedBytes));
    this.#uncreditedBytes = 0;
  }

  /**
   * The requests that the client has yet to finish, plus the requests that wait for credit behind them. Open watches,
   * and calls that wait for this node, are not the client's fault.
   */
  #unfinished(): OpenStream[] {
    const open = [...this.#streams.values()].filter(({ stream }) => !stream.isClosed);
    if (!open.some(({ input }) => input.waitsForClient)) return [];
    return open.filter(({ input }) => input.waitsForClient || input.waitsForWindow);
  }

  /** Resets the unfinished requests, because other connections need the memory. */
  #dropUnfinished(): void {
    for (const { stream } of this.#unfinished()) this.reset(stream, ErrorCode.EnhanceYourCalm);
  }

  /** Ends the streams, or the connection, that a client has left unfinished or unread for too long. */
  checkTimeouts(): void {
    const { stalledChecks, hasSentData } = this.writer.check();
    if (stalledChecks > RESPONSE_TIMEOUT_CHECKS) this.destroy();
    const isReading = !this.backpressure.isActive && !this.#socket.isPaused();
    for (const { stream, input } of this.#streams.values()) {
      if (stream.isClosed) continue;
      if (stream.checkStall(hasSentData)) this.reset(stream, ErrorCode.Internal);
      else if (isReading && !stream.isWaiting && input.isLate(this.#receivedBytes))
        this.reset(stream, ErrorCode.Cancel);
    }
  }

  readonly #receive = (chunk: Buffer): void => {
    this.#receivedBytes += chunk.length;
    try {
      this.#decoder.push(chunk);
    } catch (error) {
      this.#fail(error);
    }
  };

  #fail(error: unknown): void {
    if (!(error instanceof Http2Error)) this.#handler.onFault(error);
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    // The next frame boundary is unknown.
    this.#decoder.stop();
    this.#socket.off('data', this.#receive);
    for (const { input } of this.#streams.values()) input.discard();
    this.#sendGoAway(error instanceof Http2Error ? error.code : ErrorCode.Internal);
    this.writer.flush();
    this.#socket.destroySoon();
  }

  #onHeaders(id: number, headers: Headers, blockBytes: number, isLast: boolean): void {
    if (id <= this.#lastStream) {
      if (isLast) this.#onEndStream(id);
      return;
    }
    // GOAWAY has told the client that this stream is not processed.
    if (this.#isClosing) return;
    this.#lastStream = id;
    const streamBytes = STREAM_BYTES + blockBytes + headers.size * FIELD_BYTES;
    if (this.#streams.size >= MAX_STREAMS || !this.#requestMemory.allows(streamBytes)) {
      this.writer.send(FrameType.Reset, 0, id, numberPayload(ErrorCode.RefusedStream));
      return;
    }
    const stream = new Http2Stream(id, this);
    if (isLast) stream.inputEnded();
    const handler = this.#handler.open(stream, headers);
    if (stream.isClosed) {
      handler.closed();
      return;
    }
    const open = { stream, handler, input: new StreamInput(handler, this.#requestMemory, streamBytes) };
    this.#streams.set(id, open);
    if (isLast) open.input.end();
    this.#deliver(open);
  }

  #onEndStream(id: number): void {
    const open = this.#streams.get(id);
    if (open === undefined || open.stream.hasInputEnded) return;
    open.stream.inputEnded();
    open.input.end();
    this.#deliver(open);
    // A request of unknown length has reserved the maximum, and a watch would hold that reservation indefinitely.
    if (this.#longRequests.shrink(id, open.input.chargedBytes))
      this.#longRequests.wake(() => this.#maxLongRequestBytes);
  }

  #onData(frame: Frame): void {
    const { stream: id, flags, payload } = frame;
    this.#uncreditedBytes += payload.length;
    if (this.#uncreditedBytes > CONNECTION_WINDOW)
      throw new Http2Error(ErrorCode.FlowControl, 'a client exceeds the window of its connection');
    this.#returnCredit();
    const open = this.#streams.get(id);
    if (open === undefined || open.stream.hasInputEnded || open.stream.isClosed) return;
    const isLast = (flags & Flag.EndStream) !== 0;
    open.input.push(withoutPadding(frame), payload.length, isLast);
    if (isLast) this.#onEndStream(id);
    else this.#deliver(open);
  }

  #onReset(id: number): void {
    const open = this.#streams.get(id);
    if (open === undefined) return;
    this.#abandon(open.stream);
    this.#streams.get(id)?.handler.closed();
  }

  #onWindowUpdate(id: number, bytes: number): void {
    const open = this.#streams.get(id);
    if (id === 0) this.writer.widen(bytes);
    else if (open !== undefined) {
      open.stream.widen(bytes);
      if (open.stream.window > MAX_WINDOW) throw new Http2Error(ErrorCode.FlowControl, 'a window is too large');
      if (!open.stream.isWaiting) return;
    }
    this.backpressure.resume();
  }

  #sendGoAway(code: ErrorCode): void {
    this.#isClosing = true;
    this.writer.send(FrameType.GoAway, 0, 0, Buffer.concat([numberPayload(this.#lastStream), numberPayload(code)]));
  }

  /** Stops accepting requests, and closes once the open ones have finished. Idempotent. */
  drain(): void {
    if (!this.#isClosing) this.#sendGoAway(ErrorCode.None);
  }

  /** Like `drain`, but also ends the streams that would never finish. */
  close(): void {
    if (this.#isStopping || this.#hasFailed) return;
    this.#isStopping = true;
    this.drain();
    for (const { handler } of [...this.#streams.values()]) handler.stopping();
  }

  /** Closes immediately. */
  destroy(): void {
    this.#socket.destroy();
  }

  #closed(): void {
    if (this.#hasClosed) return;
    this.#hasClosed = true;
    this.#decoder.stop();
    this.writer.stop();
    for (const { stream, handler } of [...this.#streams.values()]) {
      this.#abandon(stream);
      handler.closed();
    }
    this.#handler.closed(this);
  }
}

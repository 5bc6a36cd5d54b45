import type { Socket } from 'node:net';
import { CapacityQueue } from './capacity-queue.js';
import {
  DEFAULT_FRAME_BYTES,
  DEFAULT_WINDOW,
  ErrorCode,
  Flag,
  type Frame,
  FrameReader,
  FrameType,
  Http2Error,
  MAX_WINDOW,
  numberPayload,
  Setting,
  withoutPadding,
} from './frames.js';
import { HeaderDecoder, type Headers } from './headers.js';
import { STREAM_WINDOW, StreamInput } from './input.js';
import { MemoryAccount, MemoryBudget } from './memory.js';
import { FrameOutput } from './output.js';
import { Http2Stream, type StreamCarrier, type StreamHandler } from './stream.js';
import { KEEP_ALIVE_MS, REQUEST_TIMEOUT_CHECKS, RESPONSE_TIMEOUT_CHECKS } from './timeouts.js';

/** Requests at a time; those count too whose answers nobody wants any more. */
const MAX_STREAMS = 65_536;
/** Bytes that a client may send on all streams before it gets credit for them. */
const CONNECTION_WINDOW = 8 * STREAM_WINDOW;
/** Of one request, as they are sent. */
const MAX_HEADER_BYTES = 64 * 1024;
/** Data beyond this waits until the socket has room (bytes). */
const MAX_UNSENT = 256 * 1024;
/** Headers and control frames have no flow control. If they fill the socket beyond this, it is not read (bytes). */
const MAX_SOCKET_BYTES = 4 * MAX_UNSENT;
/** The memory of an open stream without its headers and data. */
const STREAM_BYTES = 1024;
/** The memory of a header field without its text. */
const FIELD_BYTES = 64;
/** After this many deliveries to handlers, the event loop gets a turn. */
const DELIVERIES_PER_TURN = 1024;
/** Answers to what the other side asks of the connection itself, while it does not read them. */
const MAX_UNREAD_REPLIES = 10_000;
/** Data of one stream that goes before that of the next one, if all have to wait (bytes). */
const SLICE_BYTES = 64 * 1024;
/**
 * For how long the answer to a ping may wait for something else to be sent (milliseconds). gRPC's clients for Go send a ping for
 * nearly every answer, to measure the way, and each write costs both sides as much as a small answer does.
 */
const PING_ANSWER_MS = 10;

export interface Http2Handler {
  /** A request begins. Must not throw. */
  open(stream: Http2Stream, headers: Headers): StreamHandler;
  closed(connection: Http2Connection): void;
  /** Something failed that is the fault of neither side of the protocol. */
  onFault(error: unknown): void;
}

const NOTHING = new Uint8Array(0);
/**
 * Sets the size of the header table for responses to 0, which suits every limit that a client sets. A client with a
 * limit below the default requires such an update (RFC 7541, section 4.2).
 */
const EMPTY_TABLE = Uint8Array.of(0x20);

interface Open {
  readonly stream: Http2Stream;
  readonly handler: StreamHandler;
  readonly input: StreamInput;
}

/**
 * The server's side of one HTTP/2 connection (RFC 9113), for many short requests: what one turn of the event loop has to say is one
 * write. node:http2 takes several times the processor time for each request.
 */
export class Http2Connection implements StreamCarrier {
  readonly #socket: Socket;
  readonly #handler: Http2Handler;
  readonly #reader = new FrameReader();
  readonly #headers = new HeaderDecoder();
  readonly #output = new FrameOutput();
  readonly #streams = new Map<number, Open>();
  readonly #waiting = new Set<Http2Stream>();
  /** Streams whose input waits for the connection: for the next turn, or for the end of the backpressure. */
  readonly #deferred = new Set<Open>();
  readonly #awaitingCapacity = new CapacityQueue();
  readonly #memory: MemoryBudget;
  readonly #requestMemory: MemoryAccount;
  readonly #responseMemory: MemoryAccount;
  /** With more bytes of responses waiting, the connection takes no input. */
  readonly #backpressureBytes: number;
  #deliveries = 0;
  #isTurnScheduled = false;
  /** Whether input or credit was held back because of backpressure. */
  #hasHeldBack = false;
  /** Since the last check. */
  #hasSentData = false;
  /** The bytes that the socket had passed on at the last check, and for how many checks that has not changed. */
  #flushedBytes = 0;
  #stalledChecks = 0;
  /** Headers that go on in the next frame. */
  #unfinished: { readonly frame: Frame; readonly parts: Buffer[]; bytes: number } | undefined;
  #lastStream = 0;
  /** What the other side takes. */
  #window = DEFAULT_WINDOW;
  #streamWindow = DEFAULT_WINDOW;
  #maxFrameBytes = DEFAULT_FRAME_BYTES;
  #unreported = 0;
  #unreadReplies = 0;
  #hasSentHeaders = false;
  #isFlushing = false;
  #pingTimer: NodeJS.Timeout | undefined;
  #isClosing = false;
  #hasFailed = false;
  #hasClosed = false;

  constructor(socket: Socket, handler: Http2Handler, memory = new MemoryBudget()) {
    this.#memory = memory;
    this.#requestMemory = new MemoryAccount(memory);
    this.#responseMemory = new MemoryAccount(memory);
    this.#backpressureBytes = memory.share / 2;
    this.#socket = socket;
    this.#handler = handler;
    socket.setNoDelay(true);
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.on('data', this.#receive);
    socket.on('drain', () => {
      socket.resume();
      this.#resume();
    });
    socket.on('end', () => this.destroy());
    // It closes then.
    socket.on('error', () => undefined);
    socket.on('close', () => this.#closed());
    const settings = [
      [Setting.MaxConcurrentStreams, MAX_STREAMS],
      [Setting.InitialWindowSize, STREAM_WINDOW],
      [Setting.MaxHeaderListSize, MAX_HEADER_BYTES],
    ] as const;
    const payload = Buffer.alloc(settings.length * 6);
    settings.forEach(([id, value], i) => payload.writeUInt32BE(value, payload.writeUInt16BE(id, i * 6)));
    this.send(FrameType.Settings, 0, 0, payload);
    this.send(FrameType.WindowUpdate, 0, 0, numberPayload(CONNECTION_WINDOW - DEFAULT_WINDOW));
    socket.resume();
  }

  get socket(): Socket {
    return this.#socket;
  }

  get streamWindow(): number {
    return this.#streamWindow;
  }

  get maxFrameBytes(): number {
    return this.#maxFrameBytes;
  }

  get room(): number {
    return Math.min(this.#window, MAX_UNSENT - this.#output.length - this.#socket.writableLength);
  }

  send(type: number, flags: number, stream: number, payload: Uint8Array): void {
    if (this.#hasClosed) return;
    if (type === FrameType.Headers && !this.#hasSentHeaders) {
      this.#hasSentHeaders = true;
      this.#output.frame(type, flags, stream, Buffer.concat([EMPTY_TABLE, payload]));
    } else this.#output.frame(type, flags, stream, payload);
    if (type === FrameType.Data) {
      this.#window -= payload.length;
      this.#hasSentData = true;
    }
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    setImmediate(this.#flush);
  }

  readonly #flush = (): void => {
    this.#isFlushing = false;
    if (this.#hasClosed) return;
    const socket = this.#socket;
    if (socket.writableLength === 0) this.#unreadReplies = 0;
    const parts = this.#output.take();
    if (parts.length > 1) socket.cork();
    for (const part of parts) socket.write(part);
    if (parts.length > 1) socket.uncork();
    if (socket.writableLength > MAX_SOCKET_BYTES) socket.pause();
    if (this.#isClosing && this.#streams.size === 0) socket.end();
    else if (!socket.writableNeedDrain) this.#resume();
  };

  waits(stream: Http2Stream): void {
    this.#waiting.add(stream);
  }

  mayQueue(stream: Http2Stream, bytes: number): boolean {
    if (this.#responseMemory.allows(bytes)) return true;
    // Reads may have filled the share since the reservation. The reservations bound what is beyond it.
    return this.#awaitingCapacity.hasReserved(stream.id) && this.#memory.free > 0;
  }

  reserve(stream: Http2Stream, bytes: number, wake: () => void): void {
    this.#awaitingCapacity.reserve(stream.id, { bytes, wake }, this.#backpressureBytes - this.#responseMemory.bytes);
  }

  get isFull(): boolean {
    // Without responses of its own, nothing that this client reads would wake a stream.
    return this.#responseMemory.bytes > 0 && !this.#responseMemory.allows(Infinity);
  }

  defer(stream: Http2Stream, bytes: number, wake: () => void): void {
    this.#awaitingCapacity.add(stream.id, { bytes, wake });
  }

  queued(bytes: number): void {
    this.#responseMemory.add(bytes);
    if (bytes < 0 && (this.#hasHeldBack || !this.#awaitingCapacity.isEmpty)) this.#scheduleTurn();
  }

  reset(stream: Http2Stream, code: ErrorCode): void {
    this.send(FrameType.Reset, 0, stream.id, numberPayload(code));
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
    this.#waiting.delete(stream);
    stream.gone();
  }

  ended(stream: Http2Stream): void {
    const open = this.#streams.get(stream.id);
    if (open !== undefined) {
      open.input.release();
      this.#deferred.delete(open);
    }
    this.#streams.delete(stream.id);
    this.#waiting.delete(stream);
    this.#awaitingCapacity.remove(stream.id);
    if (!this.#awaitingCapacity.isEmpty) this.#scheduleTurn();
    if (this.#isClosing && this.#streams.size === 0 && !this.#isFlushing) this.#flush();
  }

  /** Sends what has waited, in turn, so that a long answer holds up no short one. */
  #resume(): void {
    for (const stream of this.#waiting) {
      if (this.room <= 0) return;
      if (!stream.resume(SLICE_BYTES)) continue;
      this.#waiting.delete(stream);
      if (stream.isWaiting) this.#waiting.add(stream);
      else this.#drained(stream);
    }
  }

  #drained(stream: Http2Stream): void {
    const open = this.#streams.get(stream.id);
    if (open === undefined) return;
    // Input first: a handler that always has more to send would otherwise never get its next request.
    this.#deliver(open);
    if (!stream.isWaiting && !stream.isOver) open.handler.drained();
  }

  /** One long response alone holds up no other call. */
  get #hasBackpressure(): boolean {
    return this.#waiting.size > 1 && this.#responseMemory.bytes > this.#backpressureBytes;
  }

  /** Whether the connection takes input now. If not, `#nextTurn` runs when it may again. */
  #takesInput(): boolean {
    if (this.#hasBackpressure) this.#hasHeldBack = true;
    else if (this.#deliveries >= DELIVERIES_PER_TURN) this.#scheduleTurn();
    else return true;
    return false;
  }

  /** Gives a handler the input that waits, unless its client has yet to read earlier responses. */
  #deliver(open: Open): void {
    const { stream, handler, input } = open;
    try {
      while (input.isPending && !stream.isWaiting && handler.isBusy !== true) {
        if (!this.#takesInput()) {
          this.#deferred.add(open);
          break;
        }
        // A request that is refused for its memory must not have run.
        if (input.isAtEnd && !input.charge()) break;
        this.#deliveries++;
        input.deliver();
      }
    } catch (error) {
      this.#fail(error);
      return;
    }
    if (stream.isOver) return;
    if (!input.charge()) {
      this.reset(stream, ErrorCode.EnhanceYourCalm);
      return;
    }
    const credit = stream.isWaiting ? 0 : input.takeCredit();
    if (credit > 0) this.send(FrameType.WindowUpdate, 0, stream.id, numberPayload(credit));
  }

  #scheduleTurn(): void {
    if (!this.#isTurnScheduled) setImmediate(this.#nextTurn);
    this.#isTurnScheduled = true;
  }

  readonly #nextTurn = (): void => {
    this.#isTurnScheduled = this.#hasHeldBack = false;
    this.#deliveries = 0;
    this.#awaitingCapacity.wake(() => this.#backpressureBytes - this.#responseMemory.bytes);
    for (const open of this.#deferred) {
      if (!this.#takesInput()) break;
      this.#deferred.delete(open);
      this.#deliver(open);
    }
    this.#returnCredit();
  };

  /** Data that waits for one stream gets the connection's credit, so that it holds up no other stream. */
  #returnCredit(): void {
    if (this.#unreported <= CONNECTION_WINDOW / 2 || !this.#takesInput()) return;
    this.send(FrameType.WindowUpdate, 0, 0, numberPayload(this.#unreported));
    this.#unreported = 0;
  }

  /** Ends the streams, or the connection, that a client has left unfinished or unread for too long. */
  checkTimeouts(): void {
    const socket = this.#socket;
    const flushedBytes = socket.bytesWritten - socket.writableLength;
    const isStalled = socket.writableLength > 0 && flushedBytes === this.#flushedBytes;
    this.#flushedBytes = flushedBytes;
    this.#stalledChecks = isStalled ? this.#stalledChecks + 1 : 0;
    if (this.#stalledChecks > RESPONSE_TIMEOUT_CHECKS) this.destroy();
    const isReading = !this.#hasBackpressure && !socket.isPaused();
    for (const { stream, input } of this.#streams.values()) {
      if (stream.isOver) continue;
      if (stream.check(this.#hasSentData) > RESPONSE_TIMEOUT_CHECKS) this.reset(stream, ErrorCode.Internal);
      else if (isReading && !stream.isWaiting && input.check() > REQUEST_TIMEOUT_CHECKS)
        this.reset(stream, ErrorCode.Cancel);
    }
    this.#hasSentData = false;
  }

  readonly #receive = (chunk: Buffer): void => {
    try {
      this.#reader.push(chunk, this.#take);
    } catch (error) {
      this.#fail(error);
    }
  };

  #fail(error: unknown): void {
    if (!(error instanceof Http2Error)) this.#handler.onFault(error);
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    // Nobody knows where the next frame begins.
    this.#socket.off('data', this.#receive);
    for (const { input } of this.#streams.values()) input.discard();
    this.#sayGoodbye(error instanceof Http2Error ? error.code : ErrorCode.Internal);
    this.#flush();
    this.#socket.destroySoon();
  }

  /** @throws {Http2Error} */
  readonly #take = (frame: Frame): void => {
    const { type, flags, stream, payload } = frame;
    if (this.#hasClosed || this.#hasFailed) return;
    if (this.#unfinished !== undefined && (type !== FrameType.Continuation || stream !== this.#unfinished.frame.stream))
      throw new Http2Error(ErrorCode.Protocol, 'headers are not finished');
    switch (type) {
      case FrameType.Data:
        this.#onData(frame);
        return;
      case FrameType.Headers:
        this.#onHeaders(frame);
        return;
      case FrameType.Continuation:
        this.#onMoreHeaders(frame);
        return;
      case FrameType.Reset:
        this.#onReset(stream);
        return;
      case FrameType.Settings:
        if ((flags & Flag.Ack) === 0) this.#onSettings(payload);
        return;
      case FrameType.Ping:
        if ((flags & Flag.Ack) === 0) this.#onPing(payload);
        return;
      case FrameType.WindowUpdate:
        this.#onWindowUpdate(stream, payload);
        return;
      case FrameType.PushPromise:
        throw new Http2Error(ErrorCode.Protocol, 'a client has promised something');
    }
    // Others, known or not, ask for nothing.
  };

  #onHeaders(frame: Frame): void {
    if (frame.stream % 2 === 0) throw new Http2Error(ErrorCode.Protocol, 'a stream has an even number');
    let block = withoutPadding(frame);
    if ((frame.flags & Flag.Priority) !== 0) block = block.subarray(5);
    if ((frame.flags & Flag.EndHeaders) === 0) this.#unfinished = { frame, parts: [block], bytes: block.length };
    else this.#begin(frame, block);
  }

  #onMoreHeaders({ flags, payload }: Frame): void {
    const unfinished = this.#unfinished;
    if (unfinished === undefined) throw new Http2Error(ErrorCode.Protocol, 'there are no headers to go on with');
    unfinished.parts.push(payload);
    // Each counts, however little it brings.
    unfinished.bytes += payload.length + 1;
    if (unfinished.bytes > MAX_HEADER_BYTES) throw new Http2Error(ErrorCode.EnhanceYourCalm, 'headers are too long');
    if ((flags & Flag.EndHeaders) === 0) return;
    this.#unfinished = undefined;
    this.#begin(unfinished.frame, Buffer.concat(unfinished.parts));
  }

  #begin({ stream: id, flags }: Frame, block: Buffer): void {
    // Whatever comes of it: later headers are told in terms of these.
    const headers = this.#headers.decode(block);
    const isWhole = (flags & Flag.EndStream) !== 0;
    if (id <= this.#lastStream) {
      if (isWhole) this.#heardAll(id);
      return;
    }
    // The other side knows from the goodbye that this was not heard.
    if (this.#isClosing) return;
    this.#lastStream = id;
    const streamBytes = STREAM_BYTES + block.length + headers.size * FIELD_BYTES;
    if (this.#streams.size >= MAX_STREAMS || !this.#requestMemory.allows(streamBytes)) {
      this.send(FrameType.Reset, 0, id, numberPayload(ErrorCode.RefusedStream));
      return;
    }
    const stream = new Http2Stream(id, this);
    if (isWhole) stream.heardAll();
    const handler = this.#handler.open(stream, headers);
    if (stream.isOver) {
      handler.closed();
      return;
    }
    const open = { stream, handler, input: new StreamInput(handler, this.#requestMemory, streamBytes) };
    this.#streams.set(id, open);
    if (isWhole) open.input.end();
    this.#deliver(open);
  }

  #heardAll(id: number): void {
    const open = this.#streams.get(id);
    if (open === undefined || open.stream.hasHeardAll) return;
    open.stream.heardAll();
    open.input.end();
    this.#deliver(open);
  }

  #onData(frame: Frame): void {
    const { stream: id, flags, payload } = frame;
    this.#unreported += payload.length;
    if (this.#unreported > CONNECTION_WINDOW)
      throw new Http2Error(ErrorCode.FlowControl, 'a client exceeds the window of its connection');
    this.#returnCredit();
    const open = this.#streams.get(id);
    if (open === undefined || open.stream.hasHeardAll || open.stream.isOver) return;
    const isLast = (flags & Flag.EndStream) !== 0;
    open.input.push(withoutPadding(frame), payload.length, isLast);
    if (isLast) this.#heardAll(id);
    else this.#deliver(open);
  }

  #onReset(id: number): void {
    const open = this.#streams.get(id);
    if (open === undefined) return;
    this.#abandon(open.stream);
    this.#streams.get(id)?.handler.closed();
  }

  #onSettings(payload: Buffer): void {
    for (let at = 0; at + 6 <= payload.length; at += 6) {
      const value = payload.readUInt32BE(at + 2);
      const id = payload.readUInt16BE(at);
      if (id === Setting.MaxFrameSize) this.#maxFrameBytes = Math.max(DEFAULT_FRAME_BYTES, value);
      if (id !== Setting.InitialWindowSize) continue;
      if (value > MAX_WINDOW) throw new Http2Error(ErrorCode.FlowControl, 'a window is too large');
      this.#streamWindow = value;
    }
    this.#countReply();
    this.send(FrameType.Settings, Flag.Ack, 0, NOTHING);
    this.#resume();
  }

  #onPing(payload: Buffer): void {
    this.#countReply();
    this.#output.frame(FrameType.Ping, Flag.Ack, 0, payload);
    this.#pingTimer ??= setTimeout(() => {
      this.#pingTimer = undefined;
      if (this.#output.length > 0 && !this.#isFlushing) this.#flush();
    }, PING_ANSWER_MS);
  }

  #onWindowUpdate(id: number, payload: Buffer): void {
    if (payload.length !== 4) throw new Http2Error(ErrorCode.FrameSize, 'an update of a window is no number');
    const bytes = payload.readUInt32BE() & MAX_WINDOW;
    const open = this.#streams.get(id);
    if (id === 0) {
      this.#window += bytes;
      if (this.#window > MAX_WINDOW) throw new Http2Error(ErrorCode.FlowControl, 'a window is too large');
    } else if (open !== undefined) {
      open.stream.widen(bytes);
      if (open.stream.window > MAX_WINDOW) throw new Http2Error(ErrorCode.FlowControl, 'a window is too large');
      if (!open.stream.isWaiting) return;
    }
    this.#resume();
  }

  /** @throws {Http2Error} */
  #countReply(): void {
    if (++this.#unreadReplies > MAX_UNREAD_REPLIES)
      throw new Http2Error(ErrorCode.EnhanceYourCalm, 'a client asks, and does not read the answers');
  }

  #sayGoodbye(code: ErrorCode): void {
    this.#isClosing = true;
    this.send(FrameType.GoAway, 0, 0, Buffer.concat([numberPayload(this.#lastStream), numberPayload(code)]));
  }

  /** Takes no more requests, and ends when all that it has are answered. Idempotent. */
  close(): void {
    if (this.#isClosing) return;
    this.#sayGoodbye(ErrorCode.None);
    for (const { handler } of [...this.#streams.values()]) handler.stopping();
  }

  /** Ends now. */
  destroy(): void {
    this.#socket.destroy();
  }

  #closed(): void {
    if (this.#hasClosed) return;
    this.#hasClosed = true;
    clearTimeout(this.#pingTimer);
    for (const { stream, handler } of [...this.#streams.values()]) {
      this.#abandon(stream);
      handler.closed();
    }
    this.#waiting.clear();
    this.#handler.closed(this);
  }
}

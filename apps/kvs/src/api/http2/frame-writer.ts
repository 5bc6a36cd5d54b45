import type { Socket } from 'node:net';
import {
  DEFAULT_FRAME_BYTES,
  DEFAULT_WINDOW,
  ErrorCode,
  Flag,
  FrameType,
  Http2Error,
  MAX_WINDOW,
  Setting,
} from './frames.js';
import { FrameOutput } from './output.js';

/** Data beyond this waits until the socket has drained (bytes). */
const MAX_UNSENT = 256 * 1024;
/** Headers and control frames have no flow control. If they fill the socket beyond this, it is not read (bytes). */
const MAX_SOCKET_BYTES = 4 * MAX_UNSENT;
/** Limit on the acknowledgements of PING and SETTINGS that the client has not read. */
const MAX_UNREAD_REPLIES = 10_000;
/**
 * How long a ping acknowledgement may wait to share a write with other frames. Go's gRPC client pings after nearly
 * every response, and each write costs both sides as much as a small response.
 */
const PING_ACK_DELAY_MS = 10;

const EMPTY = new Uint8Array(0);
/**
 * Sets the size of the header table for responses to 0, which suits every limit that a client sets. A client with a
 * limit below the default requires such an update (RFC 7541, section 4.2).
 */
const EMPTY_TABLE = Uint8Array.of(0x20);

/** Writes the frames of a connection, within the client's settings and window: one write in each turn. */
export class FrameWriter {
  readonly #socket: Socket;
  readonly #onFlush: () => void;
  readonly #output = new FrameOutput();
  /** Since the last check. */
  #hasSentData = false;
  /** The bytes that the socket had flushed at the last check, and for how many checks that has not changed. */
  #flushedBytes = 0;
  #stalledChecks = 0;
  /** The client's flow control window for the connection. */
  #window = DEFAULT_WINDOW;
  #streamWindow = DEFAULT_WINDOW;
  #maxFrameBytes = DEFAULT_FRAME_BYTES;
  #unreadReplies = 0;
  #hasSentHeaders = false;
  #isFlushing = false;
  #pingTimer: NodeJS.Timeout | undefined;
  #isStopped = false;

  /** @param onFlush Is called after each write to the socket. */
  constructor(socket: Socket, onFlush: () => void) {
    this.#socket = socket;
    this.#onFlush = onFlush;
  }

  /** The initial window of each stream (bytes). */
  get streamWindow(): number {
    return this.#streamWindow;
  }

  get maxFrameBytes(): number {
    return this.#maxFrameBytes;
  }

  /** Bytes of data that can be sent now. */
  get capacity(): number {
    return Math.min(this.#window, MAX_UNSENT - this.#output.length - this.#socket.writableLength);
  }

  /** @param payload Must not be modified afterwards. */
  send(type: number, flags: number, stream: number, payload: Uint8Array): void {
    if (this.#isStopped) return;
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
    setImmediate(this.flush);
  }

  readonly flush = (): void => {
    this.#isFlushing = false;
    if (this.#isStopped) return;
    const socket = this.#socket;
    if (socket.writableLength === 0) this.#unreadReplies = 0;
    const parts = this.#output.take();
    if (parts.length > 1) socket.cork();
    for (const part of parts) socket.write(part);
    if (parts.length > 1) socket.uncork();
    if (socket.writableLength > MAX_SOCKET_BYTES) socket.pause();
    this.#onFlush();
  };

  /** Whether a flush is scheduled. */
  get isFlushing(): boolean {
    return this.#isFlushing;
  }

  /** Applies and acknowledges the client's settings. @throws {Http2Error} */
  applySettings(payload: Buffer): void {
    for (let offset = 0; offset + 6 <= payload.length; offset += 6) {
      const value = payload.readUInt32BE(offset + 2);
      const id = payload.readUInt16BE(offset);
      if (id === Setting.MaxFrameSize) this.#maxFrameBytes = Math.max(DEFAULT_FRAME_BYTES, value);
      if (id !== Setting.InitialWindowSize) continue;
      if (value > MAX_WINDOW) throw new Http2Error(ErrorCode.FlowControl, 'a window is too large');
      this.#streamWindow = value;
    }
    this.#countReply();
    this.send(FrameType.Settings, Flag.Ack, 0, EMPTY);
  }

  /** @throws {Http2Error} */
  acknowledgePing(payload: Buffer): void {
    this.#countReply();
    this.#output.frame(FrameType.Ping, Flag.Ack, 0, payload);
    this.#pingTimer ??= setTimeout(() => {
      this.#pingTimer = undefined;
      if (this.#output.length > 0 && !this.#isFlushing) this.flush();
    }, PING_ACK_DELAY_MS);
  }

  /** Applies a WINDOW_UPDATE for the connection. @throws {Http2Error} */
  widen(bytes: number): void {
    this.#window += bytes;
    if (this.#window > MAX_WINDOW) throw new Http2Error(ErrorCode.FlowControl, 'a window is too large');
  }

  /** @throws {Http2Error} */
  #countReply(): void {
    if (++this.#unreadReplies > MAX_UNREAD_REPLIES)
      throw new Http2Error(ErrorCode.EnhanceYourCalm, 'a client does not read its acknowledgements');
  }

  /** Counts a periodic check. `stalledChecks` counts consecutive checks at which the socket had flushed nothing. */
  check(): { readonly stalledChecks: number; readonly hasSentData: boolean } {
    const socket = this.#socket;
    const flushedBytes = socket.bytesWritten - socket.writableLength;
    const isStalled = socket.writableLength > 0 && flushedBytes === this.#flushedBytes;
    this.#flushedBytes = flushedBytes;
    this.#stalledChecks = isStalled ? this.#stalledChecks + 1 : 0;
    const hasSentData = this.#hasSentData;
    this.#hasSentData = false;
    return { stalledChecks: this.#stalledChecks, hasSentData };
  }

  /** The socket has closed. */
  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#pingTimer);
  }
}

import { errorMessage } from '@lolraft/raft-core/internal';
import type { Channel, ChannelEvents, ChannelSecurity } from '@lolraft/transport-kit';
import { securityOf } from '@lolraft/transport-kit/internal';
import type { Socket } from 'node:net';
import type { StreamCodec } from './stream-codec.js';

/** The interface that the client and server sides of a bidirectional stream share. */
export interface BytesStream {
  write(bytes: Uint8Array, callback: (error?: Error | null) => void): boolean;
  on(event: 'data', listener: (bytes: Uint8Array) => void): unknown;
  on(event: 'end', listener: () => void): unknown;
  pause(): unknown;
  resume(): unknown;
}

/** The operations that differ between the client and server sides. */
export interface StreamSide {
  readonly remote: string;
  /** The underlying socket; undefined if it has already closed. */
  readonly socket: Socket | undefined;
  readonly ended: Promise<void>;
  /** Flushes unsent data and half-closes, or ends the entire stream if no more input is expected. */
  end(code: number, reason: string): void;
  /** Ends this side after the other side's goodbye or half-close. */
  acknowledgeClose(): void;
  terminate(): void;
}

/** Adapts a bidirectional gRPC stream to a `Channel`. */
export class StreamChannel implements Channel {
  readonly remote: string;
  readonly ended: Promise<void>;
  reportsPongs = true;
  readonly #stream: BytesStream;
  readonly #side: StreamSide;
  readonly #codec: StreamCodec;
  #events: ChannelEvents | undefined;
  #state: 'open' | 'closing' | 'over' = 'open';
  #unsent = 0;
  #taken = 0;
  #received = 0;
  #pings = 0;
  /** The remote side has received at least this many pings. */
  #pongs = 0;
  /** The sequence of the remote side's latest ping. */
  #remotePing: number | undefined;
  #isPongUnsent = false;
  /** The code and reason of the other side's goodbye. */
  #remoteClose: { readonly code: number; readonly reason: string } | undefined;

  constructor(stream: BytesStream, side: StreamSide, codec: StreamCodec) {
    this.#stream = stream;
    this.#side = side;
    this.#codec = codec;
    this.remote = side.remote;
    this.ended = side.ended;
    stream.on('data', (bytes) => this.#onData(bytes));
    stream.on('end', () => this.#onEnd());
  }

  attach(events: ChannelEvents): void {
    this.#events = events;
  }

  get security(): ChannelSecurity | undefined {
    const { socket } = this.#side;
    return socket === undefined ? undefined : securityOf(socket);
  }

  get isOpen(): boolean {
    return this.#state === 'open' && this.#remoteClose === undefined;
  }

  get unsent(): number {
    return this.#unsent;
  }

  get received(): number {
    return this.#side.socket?.bytesRead ?? this.#received;
  }

  get taken(): number {
    return this.#taken;
  }

  // HTTP/2 already coalesces the writes of one event loop turn.
  cork(): void {}
  uncork(): void {}

  write(frame: Uint8Array): void {
    this.#write(this.#codec.frame(frame));
  }

  #write(message: Uint8Array, onSent?: () => void): void {
    const { length } = message;
    this.#unsent += length;
    // The callback runs once the bytes reach the socket, so it reflects HTTP/2 flow control.
    this.#stream.write(message, () => {
      this.#unsent -= length;
      this.#taken += length;
      onSent?.();
      if (this.isOpen) this.#events?.onDrain();
    });
  }

  ping(): void {
    if (!this.isOpen) return;
    this.#write(this.#codec.ping(++this.#pings));
  }

  challenge(): () => boolean {
    const earlier = this.#pings;
    this.ping();
    return () => this.#pongs > earlier;
  }

  pause(paused: boolean): void {
    if (paused) this.#stream.pause();
    else this.#stream.resume();
  }

  #onData(bytes: Uint8Array): void {
    this.#received += bytes.length;
    if (this.#state === 'over') return;
    try {
      const message = this.#codec.read(bytes);
      if (message.type === 'frame') this.#events?.onFrame(message.frame);
      else if (message.type === 'ping') this.#sendPong(message.sequence);
      else if (message.type === 'pong') this.#onPong(message.sequence);
      else {
        this.#remoteClose = message;
        this.#side.acknowledgeClose();
      }
    } catch (error) {
      this.#events?.onViolation(errorMessage(error));
    }
  }

  /** An older build sends no sequence, but at most one pong for each ping. */
  #onPong(sequence: number | undefined): void {
    this.reportsPongs = sequence !== undefined;
    if (sequence === undefined) this.#pongs++;
    else if (sequence > this.#pongs && sequence <= this.#pings) this.#pongs = sequence;
    this.#events?.onPong?.();
  }

  /** At most one pong is unsent, so that a peer that pings and does not read fills no memory. */
  #sendPong(sequence: number | undefined): void {
    this.#remotePing = sequence;
    if (!this.isOpen || this.#isPongUnsent) return;
    this.#isPongUnsent = true;
    this.#write(this.#codec.pong(sequence), () => {
      this.#isPongUnsent = false;
      if (this.#remotePing !== sequence) this.#sendPong(this.#remotePing);
    });
  }

  #onEnd(): void {
    if (this.#state === 'over') return;
    if (this.#state === 'closing' || this.#remoteClose !== undefined) this.#side.acknowledgeClose();
    else this.#events?.onHalfClosed();
  }

  close(code: number, reason: string): void {
    if (this.#state !== 'open') return;
    this.#state = 'closing';
    const goodbye = this.#remoteClose === undefined ? this.#codec.goodbye(code, reason) : undefined;
    if (goodbye !== undefined) this.#write(goodbye);
    this.#side.end(code, reason);
  }

  terminate(): void {
    this.#side.terminate();
  }

  /** Reports that the stream has ended. `reason` is used only if no goodbye was received. */
  streamEnded(reason: string): void {
    if (this.#state === 'over') return;
    this.#state = 'over';
    const { code, reason: closeReason } = this.#remoteClose ?? { code: ABNORMAL, reason };
    this.#events?.onClosed(code, closeReason);
  }
}

/** The WebSocket code for an abnormal closure (RFC 6455 section 7.1.5). */
const ABNORMAL = 1006;

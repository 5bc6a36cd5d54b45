import type { Channel, ChannelEvents, ChannelSecurity } from '@lolraft/transport-kit';
import { CloseCode, securityOf } from '@lolraft/transport-kit/client/internal';
import type { Socket } from 'node:net';
import type { WebSocket } from 'ws';

const SEND_OPTIONS = { binary: true, compress: false };

/** Adapts a WebSocket to a `Channel`, with one binary message per frame. */
export class WsChannel implements Channel {
  readonly remote: string;
  readonly ended: Promise<void>;
  readonly socket: Socket;
  readonly freesFrames: boolean;
  readonly reportsPongs = true;
  readonly #ws: WebSocket;
  #events: ChannelEvents | undefined;
  #error: string | undefined;
  /** The number of the last challenge, and the highest one that a pong has echoed. */
  #challenges = 0;
  #echoed = 0;
  /** Messages still to come that `deliverEarly` has delivered. */
  #duplicates = 0;

  constructor(ws: WebSocket, socket: Socket, remote: string) {
    this.#ws = ws;
    this.socket = socket;
    this.remote = remote;
    // A write to a TLS socket always completes asynchronously.
    this.freesFrames = !('encrypted' in socket);
    ws.on('message', (data, isBinary) => {
      if (this.#duplicates > 0) this.#duplicates--;
      else if (isBinary) this.#events?.onFrame(data as Buffer);
      else this.#events?.onViolation('a text message');
    });
    ws.on('pong', (data) => {
      const echoed = Number(data.toString());
      if (!(echoed > this.#echoed && echoed <= this.#challenges)) return;
      this.#echoed = echoed;
      this.#events?.onPong?.();
    });
    // `close` follows, and reports it.
    ws.on('error', (error) => (this.#error ??= error.message));
    socket.on('drain', () => this.#events?.onDrain());
    // The remote process has closed its side, or died, so no closing handshake can follow.
    socket.once('end', () => ws.terminate());
    this.ended = new Promise((resolve) => {
      ws.once('close', (code, reason) => {
        resolve();
        if (this.#error === undefined) this.#events?.onClosed(code, reason.toString());
        else this.#events?.onClosed(CloseCode.Protocol, this.#error);
      });
    });
  }

  attach(events: ChannelEvents): void {
    this.#events = events;
  }

  /** Delivers copies of the first messages, and drops the originals. Call it after `attach`, in the same turn. */
  deliverEarly(frames: readonly Uint8Array[]): void {
    this.#duplicates = frames.length;
    for (const frame of frames) if (this.isOpen) this.#events?.onFrame(frame);
  }

  get security(): ChannelSecurity | undefined {
    return securityOf(this.socket);
  }

  get isOpen(): boolean {
    return this.#ws.readyState === this.#ws.OPEN;
  }

  get unsent(): number {
    return this.socket.writableLength;
  }

  get received(): number {
    return this.socket.bytesRead;
  }

  get taken(): number {
    return this.socket.bytesWritten - this.socket.writableLength;
  }

  cork(): void {
    this.socket.cork();
  }

  uncork(): void {
    this.socket.uncork();
  }

  write(frame: Uint8Array): void {
    this.#ws.send(frame, SEND_OPTIONS);
  }

  ping(): void {
    this.#ws.ping(this.#challenges === 0 ? undefined : String(this.#challenges));
  }

  /** A pong repeats the payload of its ping (RFC 6455 section 5.5.3), and no earlier ping had this one. */
  challenge(): () => boolean {
    const challenge = ++this.#challenges;
    this.ping();
    return () => this.#echoed >= challenge;
  }

  pause(paused: boolean): void {
    if (paused) this.#ws.pause();
    else this.#ws.resume();
  }

  close(code: number, reason: string): void {
    this.#ws.close(code, reason);
  }

  terminate(): void {
    this.#ws.terminate();
  }
}

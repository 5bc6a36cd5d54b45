// Frames over a TCP socket: the length, a letter for the kind, the bytes.
import type { Socket } from 'node:net';
import { remoteOf, type Channel, type ChannelEvents, type CloseCode } from '@lolraft/transport-kit';

const FRAME = 'F'.charCodeAt(0);
const PING = 'P'.charCodeAt(0);
const PONG = 'O'.charCodeAt(0);
const CLOSE = 'C'.charCodeAt(0);
const HEAD_BYTES = 5;
/** The maximum size of a close frame's body: the code, and the 123 bytes of the longest reason. */
const MAX_CLOSE_BYTES = 125;

export class TcpChannel implements Channel {
  readonly security = undefined;
  readonly remote: string;
  readonly ended: Promise<void>;
  readonly socket: Socket;
  readonly #maxFrameBytes: number;
  #events: ChannelEvents | undefined;
  #unread = Buffer.alloc(0);
  #end = { code: 1006, reason: '' };
  isOpen = true;

  constructor(socket: Socket, maxFrameBytes: number) {
    this.socket = socket.setNoDelay();
    this.remote = remoteOf(socket);
    this.#maxFrameBytes = Math.max(maxFrameBytes, MAX_CLOSE_BYTES);
    socket.on('data', (bytes: Buffer) => this.#read(bytes));
    socket.on('drain', () => this.#events?.onDrain());
    socket.on('error', ({ message }) => (this.#end = { code: 1006, reason: message }));
    socket.on('end', () => socket.destroy());
    this.ended = new Promise((resolve) => {
      socket.once('close', () => {
        this.isOpen = false;
        resolve();
        this.#events?.onClosed(this.#end.code, this.#end.reason);
      });
    });
  }

  #read(bytes: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#unread.length >= HEAD_BYTES) {
      const length = this.#unread.readUInt32LE();
      if (length > this.#maxFrameBytes) return this.#events?.onViolation('a frame is too large');
      if (this.#unread.length < HEAD_BYTES + length) return;
      const kind = this.#unread[4];
      const body = this.#unread.subarray(HEAD_BYTES, HEAD_BYTES + length);
      this.#unread = this.#unread.subarray(HEAD_BYTES + length);
      if (kind === FRAME) this.#events?.onFrame(body);
      else if (kind === PING) this.#send(PONG);
      else if (kind === CLOSE) {
        if (length < 2) return this.#events?.onViolation('a close frame has no code');
        // The side that closes first gives the reason. The other side confirms, and closes.
        if (this.isOpen) this.#end = { code: body.readUInt16LE(), reason: body.toString('utf8', 2) };
        this.isOpen = false;
        this.socket.end();
      } else if (kind !== PONG) this.#events?.onViolation('a frame has an unknown kind');
    }
  }

  #send(kind: number, body: Uint8Array = new Uint8Array()): void {
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeUInt32LE(body.length);
    head[4] = kind;
    if (this.socket.writable) this.socket.write(Buffer.concat([head, body]));
  }

  attach = (events: ChannelEvents) => void (this.#events = events);
  cork = () => this.socket.cork();
  uncork = () => this.socket.uncork();
  write = (frame: Uint8Array) => this.#send(FRAME, frame);
  ping = () => this.#send(PING);
  pause = (paused: boolean) => {
    this.socket[paused ? 'pause' : 'resume']();
  };
  terminate = () => void this.socket.destroy();

  close(code: CloseCode, reason: string): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#end = { code, reason };
    const body = Buffer.from(`  ${reason}`);
    body.writeUInt16LE(code);
    this.#send(CLOSE, body);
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
}

import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { Flag, type Frame, FrameReader, FrameType, PREFACE } from '../../src/api/http2/frames.js';
import { headerBlock } from '../../src/api/http2/headers.js';
import { FrameOutput } from '../../src/api/http2/output.js';

export const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export function frameBytes(type: number, flags: number, stream: number, payload: Uint8Array): Buffer {
  const output = new FrameOutput();
  output.frame(type, flags, stream, payload);
  return Buffer.concat(output.take());
}

/** A client without a network, which sends any frame and returns credit only if a test does. */
export class RawClient {
  readonly socket: Socket;
  readonly received: Frame[] = [];
  /** If false, the socket's writes never finish. */
  isReading = true;

  constructor() {
    const reader = new FrameReader();
    reader.push(PREFACE, () => undefined);
    const duplex = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _encoding, done) => {
        if (!this.isReading) return;
        reader.push(chunk, (frame) => this.received.push(frame));
        done();
      },
    });
    const ignore = (): void => undefined;
    const socket = { setNoDelay: ignore, setKeepAlive: ignore, destroySoon: () => duplex.destroy(), bytesWritten: 0 };
    this.socket = Object.assign(duplex, socket) as unknown as Socket;
  }

  write(bytes: Buffer): void {
    this.socket.emit('data', bytes);
  }

  send(type: number, flags: number, stream: number, payload: Uint8Array): void {
    this.write(frameBytes(type, flags, stream, payload));
  }

  open(stream: number, path: string): void {
    this.send(FrameType.Headers, Flag.EndHeaders, stream, headerBlock([[':path', path]]));
  }

  /** The integer payloads (credit or error codes) of a stream's received frames of this type. */
  numbers(type: number, stream: number): number[] {
    const frames = this.received.filter((frame) => frame.type === type && frame.stream === stream);
    return frames.map(({ payload }) => payload.readUInt32BE(payload.length - 4));
  }
}

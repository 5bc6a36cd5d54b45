import { ProtocolError } from '@lolraft/raft-core';
import { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import { promisify } from 'node:util';
import { deflate, gzip } from 'node:zlib';
import { PREFIX_BYTES } from '../serve/message-boundaries.js';
import type { DialOptions } from '../settings.js';
import type { BytesStream } from '../stream-channel.js';

const COMPRESSORS = { gzip: promisify(gzip), deflate: promisify(deflate) };

/** gRPC's length-prefixed messages on the dialling side of a stream. Invalid input destroys it with an error. */
export class MessageStream extends EventEmitter implements BytesStream {
  readonly #stream: Duplex;
  readonly #options: Omit<DialOptions, 'windowBytes'>;
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  /** The length of the arriving message. Undefined until its prefix is complete. */
  #length: number | undefined;
  /** Keeps compressed messages in order. Never rejects. */
  #compressing: Promise<unknown> = Promise.resolve();

  constructor(stream: Duplex, options: Omit<DialOptions, 'windowBytes'>) {
    super();
    this.#stream = stream;
    this.#options = options;
  }

  /** Begins to emit `data`, with messages that the receiver owns. */
  startReading(): void {
    this.#stream.on('data', (chunk: Buffer) => this.#read(chunk));
  }

  #read(chunk: Buffer): void {
    for (let at = 0; !this.#stream.destroyed; ) {
      const needed = this.#length ?? PREFIX_BYTES;
      const piece = chunk.subarray(at, at + needed - this.#bufferedBytes);
      if (piece.length > 0) this.#chunks.push(piece);
      this.#bufferedBytes += piece.length;
      at += piece.length;
      if (this.#bufferedBytes < needed) return;
      const bytes = Buffer.concat(this.#chunks, needed);
      this.#chunks = [];
      this.#bufferedBytes = 0;
      if (this.#length === undefined) this.#readPrefix(bytes);
      else {
        this.#length = undefined;
        this.emit('data', bytes);
      }
    }
  }

  #readPrefix(prefix: Buffer): void {
    const { maxReceivedBytes } = this.#options;
    this.#length = prefix.readUInt32BE(1);
    if (prefix[0] !== 0) this.#stream.destroy(new ProtocolError('a response is compressed, which was not offered'));
    else if (this.#length > maxReceivedBytes)
      this.#stream.destroy(
        new ProtocolError(`a message of ${this.#length} bytes is over the limit of ${maxReceivedBytes} bytes`),
      );
  }

  write(bytes: Uint8Array, callback?: (error?: Error | null) => void): boolean {
    const { compression } = this.#options;
    if (compression === undefined) return this.#stream.write(withPrefix(bytes, false), callback);
    this.#compressing = this.#compressing
      .then(async () => this.#stream.write(withPrefix(await COMPRESSORS[compression](bytes), true), callback))
      .catch((error: unknown) => this.#stream.destroy(error as Error));
    return false;
  }

  /** Half-closes the stream after all messages. */
  end(onFlushed?: () => void): void {
    void this.#compressing.then(() => this.#stream.end(onFlushed));
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }
}

function withPrefix(bytes: Uint8Array, isCompressed: boolean): Buffer {
  const message = Buffer.allocUnsafe(PREFIX_BYTES + bytes.length);
  message[0] = Number(isCompressed);
  message.writeUInt32BE(bytes.length, 1);
  message.set(bytes, PREFIX_BYTES);
  return message;
}

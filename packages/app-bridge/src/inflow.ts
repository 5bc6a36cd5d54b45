import { ProtocolError, type RaftError } from '@lolraft/raft-core';
import { AsyncQueue } from '@lolraft/raft-core/internal';

/** A byte stream from an app. Credit bounds the buffer, and is returned as the bytes are consumed. */
export class Inflow {
  readonly #grant: (bytes: number) => void;
  readonly #window: number;
  /** Bytes that the app may still send. Its last frame may make this negative. */
  #credit: number;
  #consumed = 0;
  readonly #chunks = new AsyncQueue<Uint8Array>();
  #error: RaftError | undefined;

  constructor(window: number, grant: (bytes: number) => void) {
    this.#window = window;
    this.#credit = window;
    this.#grant = grant;
  }

  /** Whether a reader is waiting for the app's next chunk. */
  get isWaiting(): boolean {
    return this.#chunks.hasWaitingReader;
  }

  /** @throws {ProtocolError} if the app had no credit left. */
  push(chunk: Uint8Array): void {
    if (this.#credit <= 0) throw new ProtocolError('a stream has exceeded its credit');
    this.#credit -= chunk.length;
    this.#chunks.push(chunk);
  }

  end(): void {
    this.#chunks.end();
  }

  /** Fails the stream and drops the buffered chunks, which are useless without the rest. */
  fail(error: RaftError): void {
    this.#error ??= error;
    this.#chunks.clear();
    this.#chunks.end();
  }

  /** The next chunk; undefined at the end. Calls must not overlap. */
  async next(): Promise<Uint8Array | undefined> {
    const { value: chunk } = await this.#chunks.next();
    // Every read throws the error, so that a failed stream never looks complete.
    if (this.#error !== undefined) throw this.#error;
    if (chunk !== undefined) this.#count(chunk.length);
    return chunk;
  }

  #count(bytes: number): void {
    this.#consumed += bytes;
    if (this.#chunks.hasEnded || this.#consumed < this.#window / 2) return;
    this.#credit += this.#consumed;
    this.#grant(this.#consumed);
    this.#consumed = 0;
  }
}

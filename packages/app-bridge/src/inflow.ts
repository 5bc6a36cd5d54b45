import { ProtocolError, type RaftError } from '@lolraft/raft-core';

/** A byte stream from an app. Credit bounds the buffer, and is returned as the bytes are consumed. */
export class Inflow {
  readonly #grant: (bytes: number) => void;
  readonly #window: number;
  /** Bytes that the app may still send. Its last frame may make this negative. */
  #credit: number;
  #consumed = 0;
  #chunks: Uint8Array[] = [];
  #ended = false;
  #error: RaftError | undefined;
  #waiting: { readonly wake: () => void } | undefined;

  constructor(window: number, grant: (bytes: number) => void) {
    this.#window = window;
    this.#credit = window;
    this.#grant = grant;
  }

  /** Whether a reader is waiting for the app's next chunk. */
  get isWaiting(): boolean {
    return this.#waiting !== undefined;
  }

  /** @throws {ProtocolError} if the app had no credit left. */
  push(chunk: Uint8Array): void {
    if (this.#credit <= 0) throw new ProtocolError('a stream has exceeded its credit');
    this.#credit -= chunk.length;
    this.#chunks.push(chunk);
    this.#wake();
  }

  end(): void {
    this.#ended = true;
    this.#wake();
  }

  /** Fails the stream and drops the buffered chunks, which are useless without the rest. */
  fail(error: RaftError): void {
    this.#error ??= error;
    this.#chunks = [];
    this.#wake();
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting?.wake();
  }

  /** The next chunk; undefined at the end. Calls must not overlap. */
  async next(): Promise<Uint8Array | undefined> {
    while (this.#chunks.length === 0 && this.#error === undefined && !this.#ended)
      await new Promise<void>((wake) => {
        this.#waiting = { wake };
      });
    if (this.#error !== undefined) throw this.#error;
    const chunk = this.#chunks.shift();
    if (chunk !== undefined) this.#count(chunk.length);
    return chunk;
  }

  #count(bytes: number): void {
    this.#consumed += bytes;
    if (this.#ended || this.#consumed < this.#window / 2) return;
    this.#credit += this.#consumed;
    this.#grant(this.#consumed);
    this.#consumed = 0;
  }
}

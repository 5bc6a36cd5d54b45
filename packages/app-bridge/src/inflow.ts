import { ProtocolError, type RaftError } from '@lolraft/raft-core';

/** A byte stream from an app. Credit bounds the buffer, and is returned as the bytes are consumed. */
export class Inflow {
  readonly #grant: (bytes: number) => void;
  readonly #window: number;
  /** Bytes that the app may still send. Its last frame may make this negative. */
  #credit: number;
  #taken = 0;
  #pieces: Uint8Array[] = [];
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
  push(piece: Uint8Array): void {
    if (this.#credit <= 0) throw new ProtocolError('more bytes of a stream than there was credit for');
    this.#credit -= piece.length;
    this.#pieces.push(piece);
    this.#wake();
  }

  end(): void {
    this.#ended = true;
    this.#wake();
  }

  /** Fails the stream and drops the buffered chunks, which are useless without the rest. */
  fail(error: RaftError): void {
    this.#error ??= error;
    this.#pieces = [];
    this.#wake();
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting?.wake();
  }

  /** The next chunk; undefined at the end. Calls must not overlap. */
  async next(): Promise<Uint8Array | undefined> {
    while (this.#pieces.length === 0 && this.#error === undefined && !this.#ended)
      await new Promise<void>((wake) => {
        this.#waiting = { wake };
      });
    if (this.#error !== undefined) throw this.#error;
    const piece = this.#pieces.shift();
    if (piece !== undefined) this.#count(piece.length);
    return piece;
  }

  #count(bytes: number): void {
    this.#taken += bytes;
    if (this.#ended || this.#taken < this.#window / 2) return;
    this.#credit += this.#taken;
    this.#grant(this.#taken);
    this.#taken = 0;
  }
}

import { ProtocolError } from '@lolraft/raft-core';
import { HEAD_BYTES, LENGTH_BYTES, type Frame } from './frame.js';

/** Splits a byte stream into frames. Buffers at most one partial frame, and checks its length before allocating. */
export class FrameReader {
  readonly #maxFrameBytes: number;
  readonly #length = new Uint8Array(LENGTH_BYTES);
  #lengthRead = 0;
  #frame: Uint8Array | undefined;
  #frameRead = 0;

  constructor(maxFrameBytes: number) {
    this.#maxFrameBytes = maxFrameBytes;
  }

  /** Whether no frame is half read. */
  get isEmpty(): boolean {
    return this.#frame === undefined && this.#lengthRead === 0;
  }

  /** Frame bodies are copies, never views of `chunk`. @throws {ProtocolError} on an invalid length. */
  *read(chunk: Uint8Array): Generator<Frame, void, undefined> {
    let offset = 0;
    while (offset < chunk.length) {
      if (this.#frame === undefined) {
        const count = Math.min(LENGTH_BYTES - this.#lengthRead, chunk.length - offset);
        this.#length.set(chunk.subarray(offset, offset + count), this.#lengthRead);
        this.#lengthRead += count;
        offset += count;
        if (this.#lengthRead < LENGTH_BYTES) return;
        this.#frame = this.#allocate(new DataView(this.#length.buffer).getUint32(0));
      }
      const taken = Math.min(this.#frame.length - this.#frameRead, chunk.length - offset);
      this.#frame.set(chunk.subarray(offset, offset + taken), this.#frameRead);
      this.#frameRead += taken;
      offset += taken;
      if (this.#frameRead < this.#frame.length) return;
      const frame = this.#frame;
      this.#frame = undefined;
      this.#lengthRead = 0;
      yield {
        type: frame[0] ?? 0,
        id: new DataView(frame.buffer).getUint32(1),
        body: frame.subarray(HEAD_BYTES),
      };
    }
  }

  #allocate(length: number): Uint8Array {
    if (length < HEAD_BYTES) throw new ProtocolError(`a frame of ${length} bytes is too short for a type and an id`);
    if (length > this.#maxFrameBytes)
      throw new ProtocolError(`a frame of ${length} bytes is over the limit of ${this.#maxFrameBytes} bytes`);
    this.#frameRead = 0;
    return new Uint8Array(length);
  }
}

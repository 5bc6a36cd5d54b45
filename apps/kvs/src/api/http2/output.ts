import { FRAME_HEADER_BYTES } from './frames.js';

const BLOCK_BYTES = 16 * 1024;
/**
 * Payloads up to this size are copied. Longer ones are sent by reference. Without the copy, a loop that sends 64
 * responses of 256 bytes over a local socket takes 3 times the CPU time.
 */
const COPIED_BYTES = 2 * 1024;

/** Collects frames, so that all frames of one event loop turn go out in one write. */
export class FrameOutput {
  #block = Buffer.allocUnsafeSlow(BLOCK_BYTES);
  /** The part of the block that is written and not yet taken. */
  #from = 0;
  #to = 0;
  #parts: Uint8Array[] = [];
  #length = 0;

  /** Bytes collected since the last `take`. */
  get length(): number {
    return this.#length;
  }

  /** @param payload Must not be modified until it is sent. */
  frame(type: number, flags: number, stream: number, payload: Uint8Array): void {
    const { length } = payload;
    const isCopied = length <= COPIED_BYTES;
    const needed = FRAME_HEADER_BYTES + (isCopied ? length : 0);
    if (this.#to + needed > BLOCK_BYTES) {
      this.#cut();
      this.#block = Buffer.allocUnsafeSlow(BLOCK_BYTES);
      this.#from = this.#to = 0;
    }
    const block = this.#block;
    let offset = this.#to;
    // With the write methods of `Buffer`, a loop that sends 64 responses of 256 bytes takes 1.4 times the CPU time.
    block[offset++] = length >>> 16;
    block[offset++] = length >>> 8;
    block[offset++] = length;
    block[offset++] = type;
    block[offset++] = flags;
    block[offset++] = stream >>> 24;
    block[offset++] = stream >>> 16;
    block[offset++] = stream >>> 8;
    block[offset++] = stream;
    if (isCopied) block.set(payload, offset);
    this.#to += needed;
    this.#length += FRAME_HEADER_BYTES + length;
    if (isCopied) return;
    this.#cut();
    this.#parts.push(payload);
  }

  #cut(): void {
    if (this.#to > this.#from) this.#parts.push(this.#block.subarray(this.#from, this.#to));
    this.#from = this.#to;
  }

  /** Removes and returns the collected output, in order. */
  take(): readonly Uint8Array[] {
    this.#cut();
    const parts = this.#parts;
    this.#parts = [];
    this.#length = 0;
    return parts;
  }
}

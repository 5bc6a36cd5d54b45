import { combineCrc32c, crc32c } from '../../../model/crc32c.js';
import type { WrittenBytes } from '../../../ports/app.js';

/** Small pieces are joined up to this many bytes. */
export const FILL_BYTES = 64 * 1024;
/** The initial buffer size. Most states are small, or come in large pieces. */
const FIRST_FILL_BYTES = 1024;

/**
 * Tracks the size and checksum of the state that an app has produced so far, and buffers small pieces until they fill
 * a block. The buffer grows by doubling.
 */
export class BlockBuffer implements WrittenBytes {
  /** The first `#length` bytes are in use. */
  #buffer = new Uint8Array(0);
  #length = 0;
  /** The size and checksum of the bytes already emitted. */
  #size = 0;
  #checksum = 0;

  /** All bytes so far, emitted or buffered. */
  get size(): number {
    return this.#size + this.#length;
  }

  get checksum(): number {
    return crc32c(this.#buffer, 0, this.#length, this.#checksum);
  }

  /** Whether no bytes are buffered. */
  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /** Whether the buffered bytes fill a block. */
  get isFull(): boolean {
    return this.#length === FILL_BYTES;
  }

  /** Buffers as much of a piece as fits. @returns the number of bytes taken. */
  hold(piece: Uint8Array): number {
    const taken = Math.min(piece.length, FILL_BYTES - this.#length);
    const length = this.#length + taken;
    if (length > this.#buffer.length) {
      const size = Math.min(FILL_BYTES, Math.max(2 * this.#buffer.length, length, FIRST_FILL_BYTES));
      const grown = new Uint8Array(size);
      grown.set(this.#buffer.subarray(0, this.#length));
      this.#buffer = grown;
    }
    this.#buffer.set(piece.subarray(0, taken), this.#length);
    this.#length = length;
    return taken;
  }

  /** Takes the buffered bytes, which are valid until the next `hold`. The caller must pass them to `add`. */
  join(): Uint8Array {
    const joined = this.#buffer.subarray(0, this.#length);
    this.#length = 0;
    return joined;
  }

  /** Counts bytes as emitted. The buffer must be empty. @returns their checksum. */
  add(bytes: Uint8Array): number {
    const checksum = crc32c(bytes);
    this.#checksum = combineCrc32c(this.#checksum, checksum, bytes.length);
    this.#size += bytes.length;
    return checksum;
  }
}

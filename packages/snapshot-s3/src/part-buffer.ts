import { createHash, type Hash } from 'node:crypto';
import { crc32c } from '@lolraft/raft-core';
import type { TimeSlicer } from '@lolraft/raft-core/internal';
import type { Body } from './bucket.js';
import { SLICE_BYTES } from './time-slicer.js';

/** Collects the bytes of one part from chunks of any size, and hashes them incrementally. */
export class PartBuffer {
  // The OS commits pages only when they are written, so a small snapshot uses little memory.
  readonly #bytes: Uint8Array;
  readonly #withMd5: boolean;
  #md5: Hash | undefined;
  #sha256 = createHash('sha256');
  #filled = 0;

  constructor(size: number, withMd5: boolean) {
    this.#bytes = Buffer.allocUnsafeSlow(size);
    this.#withMd5 = withMd5;
  }

  get size(): number {
    return this.#bytes.length;
  }

  get filled(): number {
    return this.#filled;
  }

  get isFull(): boolean {
    return this.#filled === this.#bytes.length;
  }

  /** Copies as much of `chunk` as fits, starting at `at`. Returns the next offset and the running checksum. */
  async fill(
    chunk: Uint8Array,
    at: number,
    checksum: number,
    slicer: TimeSlicer,
  ): Promise<{ at: number; checksum: number }> {
    while (at < chunk.length && !this.isFull) {
      const size = Math.min(SLICE_BYTES, chunk.length - at, this.#bytes.length - this.#filled);
      const piece = chunk.subarray(at, at + size);
      this.#bytes.set(piece, this.#filled);
      if (this.#withMd5) {
        this.#md5 ??= createHash('md5');
        this.#md5.update(piece);
      }
      this.#sha256.update(piece);
      checksum = crc32c(piece, 0, size, checksum);
      this.#filled += size;
      at += size;
      await slicer.yieldIfDue();
    }
    return { at, checksum };
  }

  /** The contents and their hashes. Call `clear` before the next `fill`. */
  body(): Body {
    const hash = this.#withMd5 ? (this.#md5 ?? createHash('md5')) : undefined;
    const sha256 = this.#sha256.digest('hex');
    this.#md5 = undefined;
    this.#sha256 = createHash('sha256');
    return { bytes: this.#bytes.subarray(0, this.#filled), md5: hash?.digest('base64'), sha256 };
  }

  clear(): void {
    this.#filled = 0;
  }
}

import { createHash, createHmac } from 'node:crypto';
import { SLICE_BYTES, newTimeSlicer } from './time-slicer.js';

type Data = string | ArrayBuffer | ArrayBufferView;

/**
 * SHA-256 for the SDK, which signs entire parts over plain HTTP. Hashes in time slices, because hashing a part in one
 * call blocks the event loop for 20 ms or more.
 */
export class SlicedSha256 {
  readonly #key: Uint8Array | undefined;
  #pieces: Uint8Array[] = [];

  constructor(key?: Data) {
    this.#key = key === undefined ? undefined : bytesOf(key);
  }

  /** The data must stay as it is until `digest` has resolved. */
  update(data: Data): void {
    this.#pieces.push(bytesOf(data));
  }

  async digest(): Promise<Uint8Array> {
    const hash = this.#key === undefined ? createHash('sha256') : createHmac('sha256', this.#key);
    const slicer = newTimeSlicer();
    for (const piece of this.#pieces) {
      for (let at = 0; at < piece.length; at += SLICE_BYTES) {
        hash.update(piece.subarray(at, at + SLICE_BYTES));
        await slicer.yieldIfDue();
      }
    }
    return new Uint8Array(hash.digest());
  }

  reset(): void {
    this.#pieces = [];
  }
}

function bytesOf(data: Data): Uint8Array {
  if (typeof data === 'string') return Buffer.from(data, 'utf8');
  if (data instanceof ArrayBuffer) return new Uint8Array(data);
  return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
}

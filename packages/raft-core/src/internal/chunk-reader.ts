import { checkedBytes } from '../model/copy-bytes.js';

/** The maximum ratio of a buffer's size to the bytes received so far, because a requested length may be corrupt. */
const MAX_GROWTH = 32;

/** Reads exact byte counts from a stream. It copies each chunk before it requests the next one. */
export class ChunkReader {
  readonly #source: AsyncIterator<Uint8Array>;
  #buffered: Uint8Array = new Uint8Array(0);
  /** The buffer that is reused between reads. Set only with `reusesMemory`. */
  #memory: Uint8Array | undefined;

  /** @param reusesMemory makes all results valid only until the next `take` or `fill`. */
  constructor(source: AsyncIterator<Uint8Array>, reusesMemory = false) {
    this.#source = source;
    if (reusesMemory) this.#memory = this.#buffered;
  }

  /** The bytes that were read from the stream, and not yet taken. */
  get buffered(): Uint8Array {
    return this.#buffered;
  }

  /** The next `length` bytes, or fewer if the stream ends first. By default, they stay valid. */
  async take(length: number): Promise<Uint8Array> {
    if (this.#buffered.length < length) await this.fill(length);
    const taken = this.#buffered.subarray(0, length);
    this.#buffered = this.#buffered.subarray(length);
    return taken;
  }

  /** Reads until at least `length` bytes are buffered. Returns false if the stream ends first. */
  async fill(length: number): Promise<boolean> {
    let buffer = this.#buffered;
    let size = buffer.length;
    while (size < length) {
      const next = await this.#source.next();
      if (next.done === true) break;
      const chunk = checkedBytes(next.value, 'each chunk of a stream');
      const end = size + chunk.length;
      if (end > buffer.length) {
        // Further chunks of this size then fit without another copy.
        const expected = size + Math.ceil((length - size) / chunk.length) * chunk.length;
        const larger = this.#allocate(Math.min(expected, MAX_GROWTH * end));
        larger.set(buffer.subarray(0, size));
        buffer = larger;
      }
      buffer.set(chunk, size);
      size = end;
    }
    this.#buffered = buffer.subarray(0, size);
    return size >= length;
  }

  #allocate(length: number): Uint8Array {
    if (this.#memory === undefined) return new Uint8Array(length);
    if (this.#memory.length < length) this.#memory = new Uint8Array(length);
    return this.#memory;
  }
}

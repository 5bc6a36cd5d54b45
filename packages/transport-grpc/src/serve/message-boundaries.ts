/** Before each message of gRPC: a byte that says whether it is compressed, and its length. */
const PREFIX_BYTES = 5;
/** Deflate cannot compress more than this. */
const MAX_COMPRESSION_RATIO = 1032;

/** Finds where the messages of a stream end, and keeps none of their bytes. */
export class MessageBoundaries {
  readonly #maxMessageBytes: number;
  /** Bytes that were read of the present message, with its prefix. */
  #read = 0;
  #length = 0;
  #isCompressed = false;

  constructor(maxMessageBytes: number) {
    this.#maxMessageBytes = maxMessageBytes;
  }

  get isWithinMessage(): boolean {
    return this.#read > 0;
  }

  /**
   * @param sizes Gets the most that each message which ends in the chunk can take after its decompression (bytes).
   * @returns the sum of those sizes.
   */
  read(chunk: Uint8Array, sizes: number[]): number {
    let sum = 0;
    for (let at = 0; at < chunk.length; ) {
      const used = this.#read < PREFIX_BYTES ? 1 : Math.min(chunk.length - at, this.#missing);
      if (this.#read === 0) this.#isCompressed = chunk[at] === 1;
      else if (this.#read < PREFIX_BYTES) this.#length = this.#length * 256 + (chunk[at] ?? 0);
      this.#read += used;
      at += used;
      if (this.#missing > 0) continue;
      const size = Math.min(this.#length * (this.#isCompressed ? MAX_COMPRESSION_RATIO : 1), this.#maxMessageBytes);
      sizes.push(size);
      sum += size;
      this.#read = this.#length = 0;
    }
    return sum;
  }

  get #missing(): number {
    return PREFIX_BYTES + this.#length - this.#read;
  }
}

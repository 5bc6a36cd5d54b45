/** Before each message of gRPC: a byte that says whether it is compressed, and its length. */
export const PREFIX_BYTES = 5;

/** Finds where the messages of a stream end, and keeps none of their bytes. */
export class MessageBoundaries {
  /** Bytes that were read of the present message, with its prefix. */
  #read = 0;
  #length = 0;

  get isWithinMessage(): boolean {
    return this.#read > 0;
  }

  /** @returns the total length of the messages that end in the chunk; undefined if none does. */
  read(chunk: Uint8Array): number | undefined {
    let sum: number | undefined;
    for (let at = 0; at < chunk.length; ) {
      const used = this.#read < PREFIX_BYTES ? 1 : Math.min(chunk.length - at, this.#missing);
      if (this.#read > 0 && this.#read < PREFIX_BYTES) this.#length = this.#length * 256 + (chunk[at] ?? 0);
      this.#read += used;
      at += used;
      if (this.#missing > 0) continue;
      sum = (sum ?? 0) + this.#length;
      this.#read = this.#length = 0;
    }
    return sum;
  }

  get #missing(): number {
    return PREFIX_BYTES + this.#length - this.#read;
  }
}

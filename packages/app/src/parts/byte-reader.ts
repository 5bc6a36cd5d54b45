/** A varint has up to 53 bits, seven in each byte. */
const MAX_VARINT_BYTES = 8;

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Reads fields from bytes that may be corrupt. Accepts only the canonical encoding of each field. */
export class ByteReader {
  #bytes: Uint8Array;
  readonly #malformed: (why: string) => Error;
  #offset = 0;
  #end: number;

  /** @param malformed Creates the error to throw for invalid bytes. */
  constructor(bytes: Uint8Array, malformed: (why: string) => Error) {
    this.#bytes = bytes;
    this.#end = bytes.length;
    this.#malformed = malformed;
  }

  /** Switches to `bytes[start, end)`. For millions of items, this is much faster than a view and a reader per item. */
  moveTo(bytes: Uint8Array, start: number, end: number): void {
    this.#bytes = bytes;
    this.#offset = start;
    this.#end = end;
  }

  /** The offset of the next field in the underlying array. */
  get position(): number {
    return this.#offset;
  }

  fail(why: string): never {
    throw this.#malformed(why);
  }

  byte(): number {
    if (this.#offset >= this.#end) this.fail('it is cut short');
    return this.#bytes[this.#offset++] as number;
  }

  /** Reads an unsigned integer of 32 bits, little endian. */
  uint32(): number {
    return this.byte() + this.byte() * 0x100 + this.byte() * 0x1_0000 + this.byte() * 0x100_0000;
  }

  /** Reads an integer in base 128, as in Protocol Buffers, up to 2^53 - 1. */
  varint(): number {
    const first = this.byte();
    return first < 0x80 ? first : this.#longVarint(first);
  }

  #longVarint(first: number): number {
    let value = first & 0x7f;
    let unit = 0x80;
    for (let i = 1; i < MAX_VARINT_BYTES; i++) {
      const byte = this.byte();
      value += (byte & 0x7f) * unit;
      if (byte >= 0x80) {
        unit *= 0x80;
        continue;
      }
      // Accept only the shortest encoding, so that each value has exactly one.
      if (!Number.isSafeInteger(value) || byte === 0) break;
      return value;
    }
    return this.fail('a number is not in its form');
  }

  /** Returns the next `length` bytes as a view, not a copy. */
  raw(length: number): Uint8Array {
    const start = this.#offset;
    return this.#bytes.subarray(start, start + this.skip(length));
  }

  /** Returns a view of all remaining bytes. */
  rest(): Uint8Array {
    return this.raw(this.#end - this.#offset);
  }

  /** Skips `length` bytes, by default all that remain. @returns the number of bytes skipped. */
  skip(length = this.#end - this.#offset): number {
    if (this.#offset + length > this.#end) this.fail('it is cut short');
    this.#offset += length;
    return length;
  }

  /** Reads a length, and returns a copy of that many bytes. */
  bytes(): Uint8Array {
    return new Uint8Array(this.raw(this.varint()));
  }

  text(): string {
    try {
      return decoder.decode(this.raw(this.varint()));
    } catch (error) {
      if (error instanceof TypeError) return this.fail('a text is not UTF-8');
      throw error;
    }
  }

  hex(digits: number): string {
    return Buffer.from(this.raw(digits / 2)).toString('hex');
  }

  /** Throws if bytes remain. */
  end(): void {
    if (this.#offset !== this.#end) this.fail('it goes on behind its end');
  }
}

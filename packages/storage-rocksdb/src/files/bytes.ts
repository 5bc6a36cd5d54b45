const TWO_32 = 0x1_0000_0000;

/** Writes the fields of a record in sequence, little endian, into a growing buffer. */
export class ByteWriter {
  #buffer = Buffer.alloc(256);
  #length = 0;

  u8(value: number): this {
    const offset = this.#reserve(1);
    this.#buffer.writeUInt8(value, offset);
    return this;
  }

  u32(value: number): this {
    const offset = this.#reserve(4);
    this.#buffer.writeUInt32LE(value, offset);
    return this;
  }

  /** A safe integer, in eight bytes. */
  u64(value: number): this {
    const offset = this.#reserve(8);
    this.#buffer.writeUInt32LE(value >>> 0, offset);
    this.#buffer.writeUInt32LE(Math.floor(value / TWO_32), offset + 4);
    return this;
  }

  /** Length-prefixed bytes. */
  bytes(value: Uint8Array): this {
    this.u32(value.length);
    const offset = this.#reserve(value.length);
    this.#buffer.set(value, offset);
    return this;
  }

  text(value: string): this {
    return this.bytes(Buffer.from(value, 'utf8'));
  }

  /** The bytes written. Shares memory with the writer. */
  finish(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  #reserve(bytes: number): number {
    const offset = this.#length;
    this.#length += bytes;
    if (this.#length > this.#buffer.length) {
      const larger = Buffer.alloc(Math.max(this.#length, this.#buffer.length * 2));
      larger.set(this.#buffer.subarray(0, offset));
      this.#buffer = larger;
    }
    return offset;
  }
}

/** Reads the output of `ByteWriter`. Throws a `RangeError` past the end, or if a number is not a safe integer. */
export class ByteReader {
  readonly #buffer: Buffer;
  #offset = 0;

  constructor(bytes: Uint8Array) {
    this.#buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  u8(): number {
    const value = this.#buffer.readUInt8(this.#offset);
    this.#offset += 1;
    return value;
  }

  u32(): number {
    const value = this.#buffer.readUInt32LE(this.#offset);
    this.#offset += 4;
    return value;
  }

  u64(): number {
    const value = this.u32() + this.u32() * TWO_32;
    if (!Number.isSafeInteger(value)) throw new RangeError('a number is out of range');
    return value;
  }

  /** Returns a view, not a copy. */
  bytes(): Uint8Array {
    const length = this.u32();
    if (length > this.#buffer.length - this.#offset) throw new RangeError('a length is beyond the end');
    const value = new Uint8Array(this.#buffer.buffer, this.#buffer.byteOffset + this.#offset, length);
    this.#offset += length;
    return value;
  }

  text(): string {
    return Buffer.from(this.bytes()).toString('utf8');
  }

  end(): void {
    if (this.#offset !== this.#buffer.length) throw new RangeError('there is more than the format has');
  }
}

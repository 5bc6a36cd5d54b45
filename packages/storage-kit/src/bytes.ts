const TWO_32 = 0x1_0000_0000;

/** Writes fields in sequence, little endian, into a growing, reusable buffer. */
export class ByteWriter {
  #buffer: Buffer;
  #length = 0;

  constructor(capacity = 256) {
    this.#buffer = Buffer.allocUnsafeSlow(capacity);
  }

  get length(): number {
    return this.#length;
  }

  get capacity(): number {
    return this.#buffer.length;
  }

  u8(value: number): this {
    const offset = this.skip(1);
    this.#buffer[offset] = value;
    return this;
  }

  u32(value: number): this {
    const offset = this.skip(4);
    this.#buffer.writeUInt32LE(value, offset);
    return this;
  }

  /** A safe integer, in eight bytes. */
  u64(value: number): this {
    const offset = this.skip(8);
    this.#buffer.writeUInt32LE(value >>> 0, offset);
    this.#buffer.writeUInt32LE(Math.floor(value / TWO_32), offset + 4);
    return this;
  }

  /** Bytes without a length prefix. */
  raw(value: Uint8Array): this {
    const offset = this.skip(value.length);
    this.#buffer.set(value, offset);
    return this;
  }

  /** Length-prefixed bytes. */
  bytes(value: Uint8Array): this {
    return this.u32(value.length).raw(value);
  }

  /** A length-prefixed UTF-8 string. */
  text(value: string): this {
    return this.bytes(Buffer.from(value, 'utf8'));
  }

  /** A length-prefixed string of at most 255 ASCII characters. */
  name(value: string): this {
    this.u8(value.length);
    const offset = this.skip(value.length);
    this.#buffer.write(value, offset, 'latin1');
    return this;
  }

  /** Reserves uninitialized bytes, and returns their offset. */
  skip(bytes: number): number {
    const offset = this.#length;
    this.#length += bytes;
    if (this.#length > this.#buffer.length) {
      const larger = Buffer.allocUnsafeSlow(Math.max(this.#length, this.#buffer.length * 2));
      larger.set(this.#buffer.subarray(0, offset));
      this.#buffer = larger;
    }
    return offset;
  }

  /** A view of the bytes written, valid until the next write. */
  view(from = 0, to = this.#length): Buffer {
    return this.#buffer.subarray(from, to);
  }

  clear(): void {
    this.#length = 0;
  }
}

/** Reads the output of `ByteWriter`. Throws a `RangeError` past the end, or if a number is not a safe integer. */
export class ByteReader {
  readonly #buffer: Buffer;
  readonly #end: number;
  offset: number;

  constructor(bytes: Uint8Array, from = 0, to = bytes.length) {
    this.#buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.offset = from;
    this.#end = to;
  }

  get isAtEnd(): boolean {
    return this.offset === this.#end;
  }

  u8(): number {
    return this.#buffer[this.skip(1)] as number;
  }

  u32(): number {
    return this.#buffer.readUInt32LE(this.skip(4));
  }

  u64(): number {
    const value = this.u32() + this.u32() * TWO_32;
    if (!Number.isSafeInteger(value)) throw new RangeError('a number is out of range');
    return value;
  }

  /** Returns a view, not a copy. */
  bytes(): Buffer {
    const length = this.u32();
    const offset = this.skip(length);
    return this.#buffer.subarray(offset, offset + length);
  }

  text(): string {
    return this.bytes().toString('utf8');
  }

  name(): string {
    const length = this.u8();
    const offset = this.skip(length);
    return this.#buffer.toString('latin1', offset, offset + length);
  }

  /** @throws {RangeError} if bytes are left. */
  end(): void {
    if (!this.isAtEnd) throw new RangeError('unexpected trailing bytes');
  }

  /** Skips bytes, and returns their offset. */
  skip(bytes: number): number {
    const offset = this.offset;
    if (bytes > this.#end - offset) throw new RangeError('a field reaches beyond the end');
    this.offset += bytes;
    return offset;
  }
}

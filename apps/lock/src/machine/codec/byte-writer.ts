import { writeVarint, copyBytes } from '@lolraft/raft-core/internal';

/** A growable byte buffer. */
export class ByteWriter {
  #bytes = Buffer.allocUnsafe(128);
  #offset = 0;

  /** Returns a copy of the bytes written. */
  finish(): Uint8Array {
    return copyBytes(this.#bytes.subarray(0, this.#offset));
  }

  clear(): void {
    this.#offset = 0;
  }

  #ensureCapacity(length: number): void {
    if (this.#offset + length <= this.#bytes.length) return;
    const grown = Buffer.allocUnsafe(Math.max(2 * this.#bytes.length, this.#offset + length));
    grown.set(this.#bytes.subarray(0, this.#offset));
    this.#bytes = grown;
  }

  byte(value: number): void {
    this.#ensureCapacity(1);
    this.#bytes[this.#offset++] = value;
  }

  /** Writes a base-128 varint, as in Protocol Buffers. @param value A non-negative safe integer. */
  varint(value: number): void {
    this.#ensureCapacity(8);
    this.#offset = writeVarint(this.#bytes, this.#offset, value);
  }

  raw(bytes: Uint8Array): void {
    this.#ensureCapacity(bytes.length);
    this.#bytes.set(bytes, this.#offset);
    this.#offset += bytes.length;
  }

  bytes(bytes: Uint8Array): void {
    this.varint(bytes.length);
    this.raw(bytes);
  }

  text(text: string): void {
    const length = Buffer.byteLength(text);
    this.varint(length);
    this.#ensureCapacity(length);
    this.#offset += this.#bytes.write(text, this.#offset);
  }

  /** Writes each pair of hexadecimal digits as one byte. */
  hex(digits: string): void {
    this.#ensureCapacity(digits.length / 2);
    this.#offset += this.#bytes.write(digits, this.#offset, 'hex');
  }
}

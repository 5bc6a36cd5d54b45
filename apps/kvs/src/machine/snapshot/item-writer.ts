import { LENGTH_BYTES, PIECE_BYTES } from '@lolraft/app/parts/internal';
import { crc32c, type WrittenBytes } from '@lolraft/raft-core';
import { copyInto, writeVarint } from '../tree/bytes.js';
import type { Version } from '../tree/version.js';

/** The maximum size of an item without its key and value. */
const ITEM_OVERHEAD_BYTES = 256;

/** Buffers complete items, and yields them in pieces. */
export class ItemWriter {
  #buffer = Buffer.allocUnsafe(PIECE_BYTES);
  /** The write offset. */
  #at = 0;
  /** The offset of the current item. */
  #start = 0;
  #checksum = 0;
  readonly #consumed: WrittenBytes | undefined;

  /** @param consumed The consumer's running checksum of the pieces. Without it, the writer computes the checksum. */
  constructor(consumed?: WrittenBytes) {
    this.#consumed = consumed;
  }

  /** The checksum of all pieces so far. */
  get checksum(): number {
    return this.#consumed?.checksum ?? this.#checksum;
  }

  /** Whether an item with this many bytes of key and value fits without a flush. */
  fits(content: number): boolean {
    return this.#at + content + ITEM_OVERHEAD_BYTES <= this.#buffer.length;
  }

  /**
   * Yields the buffered bytes, and makes space for an item of this size. Each piece is valid until the iterator
   * advances.
   */
  *flush(content = 0): Generator<Uint8Array, void, undefined> {
    for (let at = 0; at < this.#at; at += PIECE_BYTES) {
      const piece = this.#buffer.subarray(at, Math.min(at + PIECE_BYTES, this.#at));
      if (this.#consumed === undefined) this.#checksum = crc32c(piece, 0, piece.length, this.#checksum);
      yield piece;
    }
    this.#at = 0;
    const size = Math.max(PIECE_BYTES, content + ITEM_OVERHEAD_BYTES);
    if (size !== this.#buffer.length) this.#buffer = Buffer.allocUnsafe(size);
  }

  begin(): void {
    this.#start = this.#at;
    this.#at += LENGTH_BYTES;
  }

  end(): void {
    const length = this.#at - this.#start - LENGTH_BYTES;
    for (let i = 0; i < LENGTH_BYTES; i++) this.#buffer[this.#start + i] = length >>> (8 * i);
  }

  byte(value: number): void {
    this.#buffer[this.#at++] = value;
  }

  uint32(value: number): void {
    this.#at = this.#buffer.writeUInt32LE(value, this.#at);
  }

  /** @param value A non-negative safe integer. */
  varint(value: number): void {
    this.#at = writeVarint(this.#buffer, this.#at, value);
  }

  key(key: string): void {
    this.varint(key.length);
    this.#at += this.#buffer.write(key, this.#at, 'latin1');
  }

  raw(bytes: Uint8Array, start: number, end: number): void {
    copyInto(this.#buffer, this.#at, bytes, start, end);
    this.#at += end - start;
  }

  /** Copies a record with its value. For a key that does not exist, that is only the key. */
  record(version: Version): void {
    version.copyRecord(this.#buffer, this.#at);
    this.#at += version.recordLength;
  }
}

/** How the records of a state are written. */
export interface RecordFormat {
  /** The argument for `ItemWriter.fits`. */
  size(version: Version): number;
  write(items: ItemWriter, version: Version): void;
}

/** The records of a snapshot. */
export const RECORDS_WITH_VALUES: RecordFormat = {
  size: ({ size }) => size,
  write: (items, version) => items.record(version),
};

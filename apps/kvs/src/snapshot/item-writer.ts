import { LENGTH_BYTES, PIECE_BYTES } from '@lolraft/app-kit';
import { crc32c, type GivenBytes } from '@lolraft/raft-core';
import { copyInto, writeVarint } from '../state/bytes.js';
import type { Version } from '../state/version.js';

/** Room for an item around the key and value that it holds. */
const ITEM_ROOM = 256;

/** Collects whole items until they are worth a piece. */
export class ItemWriter {
  #buffer = Buffer.allocUnsafe(PIECE_BYTES);
  /** End of what is written. */
  #at = 0;
  /** Where the item begins that is being written. */
  #start = 0;
  #checksum = 0;
  readonly #given: GivenBytes | undefined;

  /** @param given sums up all that `pieces` gives. Without it, the writer does so. */
  constructor(given?: GivenBytes) {
    this.#given = given;
  }

  /** Of all that `pieces` has given. */
  get checksum(): number {
    return this.#given?.checksum ?? this.#checksum;
  }

  /** Whether an item with so much of key and value has its place without `pieces` being called first. */
  hasRoom(content: number): boolean {
    return this.#at + content + ITEM_ROOM <= this.#buffer.length;
  }

  /**
   * Gives everything that is written, and makes room for an item of this size. Each piece is valid until the next one
   * is asked for.
   */
  *pieces(content = 0): Generator<Uint8Array, void, undefined> {
    for (let at = 0; at < this.#at; at += PIECE_BYTES) {
      const piece = this.#buffer.subarray(at, Math.min(at + PIECE_BYTES, this.#at));
      if (this.#given === undefined) this.#checksum = crc32c(piece, 0, piece.length, this.#checksum);
      yield piece;
    }
    this.#at = 0;
    const size = Math.max(PIECE_BYTES, content + ITEM_ROOM);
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

  /** @param value is a safe integer that is not negative. */
  varint(value: number): void {
    this.#at = writeVarint(this.#buffer, this.#at, value);
  }

  key(key: string): void {
    this.varint(key.length);
    this.#at += this.#buffer.write(key, this.#at, 'latin1');
  }

  /** As it lies in memory; of a key that is not there only its name. */
  record({ bytes, start, recordEnd }: Version): void {
    copyInto(this.#buffer, this.#at, bytes, start, recordEnd);
    this.#at += recordEnd - start;
  }
}

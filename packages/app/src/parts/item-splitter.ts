import { CorruptionError, crc32c } from '@lolraft/raft-core';

/** The size of the length prefix of each item. */
export const LENGTH_BYTES = 4;

const EMPTY = new Uint8Array(0);

/** Splits a byte stream, chunked at arbitrary offsets, into items. Buffers at most one incomplete item. */
export class ItemSplitter {
  #buffered: Uint8Array[] = [];
  #bufferedBytes = 0;
  /** The number of buffered bytes needed to make progress. */
  #needed: number;
  #started = false;
  /** The buffer being parsed. */
  #bytes: Uint8Array = EMPTY;
  #view: DataView | undefined;
  /** The offset of the next item. */
  #offset = 0;
  /** The offset of the last item returned, or its end once no complete item remains. */
  #itemStart = 0;
  /** The checksum of all bytes before `#checksumEnd`. */
  #checksum = 0;
  #checksumEnd = 0;
  readonly #checkVersion: (version: number) => void;
  readonly #maxItemBytes: number;

  /**
   * @param checkVersion Receives the first byte, and throws if the version is unknown.
   * @param maxItemBytes Bounds memory use: a longer item counts as corruption.
   */
  constructor(checkVersion: (version: number) => void, maxItemBytes: number) {
    this.#checkVersion = checkVersion;
    this.#maxItemBytes = maxItemBytes;
    this.#needed = 1;
  }

  /** CRC-32C of everything before the last item that was returned. */
  get checksum(): number {
    this.#updateChecksum();
    return this.#checksum;
  }

  /** Runs on demand and once per piece. Updating the checksum for each item is much slower. */
  #updateChecksum(): void {
    this.#checksum = crc32c(this.#bytes, this.#checksumEnd, this.#itemStart, this.#checksum);
    this.#checksumEnd = this.#itemStart;
  }

  /** The number of buffered bytes that do not form a complete item yet. */
  get left(): number {
    return this.#bufferedBytes;
  }

  /**
   * Returns the items that are complete with this piece. Each is a view that is valid until the next call.
   * @throws {CorruptionError}
   */
  *add(piece: Uint8Array): Generator<Uint8Array, void, undefined> {
    this.#append(piece);
    while (this.#next()) yield this.#bytes.subarray(this.#itemStart + LENGTH_BYTES, this.#offset);
  }

  /** Like `add`, but for millions of items: `visit` gets each as `bytes[start, end)`, so no view is allocated. */
  visit(piece: Uint8Array, visit: (bytes: Uint8Array, start: number, end: number) => void): void {
    this.#append(piece);
    while (this.#next()) visit(this.#bytes, this.#itemStart + LENGTH_BYTES, this.#offset);
  }

  #append(piece: Uint8Array): void {
    this.#bufferedBytes += piece.length;
    if (this.#bufferedBytes < this.#needed) {
      // Copy the piece, because the caller may reuse it. `Buffer.slice` would not copy.
      this.#buffered.push(new Uint8Array(piece));
      return;
    }
    const { buffer, byteOffset, length } = Buffer.concat([...this.#buffered, piece]);
    // A plain array: views of a `Buffer` cost more.
    const bytes = new Uint8Array(buffer, byteOffset, length);
    this.#offset = this.#start(bytes);
    this.#bytes = bytes;
    this.#view = new DataView(buffer, byteOffset, length);
  }

  /** Advances to the next item. If it is incomplete, buffers its bytes and returns false. */
  #next(): boolean {
    if (this.#view === undefined) return false;
    const bytes = this.#bytes;
    const offset = this.#offset;
    this.#itemStart = offset;
    this.#needed = this.#neededAt(this.#view, offset);
    if (offset + this.#needed <= bytes.length) {
      this.#offset += this.#needed;
      return true;
    }
    this.#updateChecksum();
    this.#bytes = EMPTY;
    this.#view = undefined;
    this.#itemStart = this.#checksumEnd = 0;
    this.#buffered = offset === bytes.length ? [] : [bytes.subarray(offset)];
    this.#bufferedBytes = bytes.length - offset;
    return false;
  }

  #start(bytes: Uint8Array): number {
    const [version] = bytes;
    if (this.#started || version === undefined) return 0;
    this.#checkVersion(version);
    this.#started = true;
    return 1;
  }

  /**
   * The size of the item at `offset`, including its length prefix. Only the prefix size if the prefix is incomplete.
   */
  #neededAt(view: DataView, offset: number): number {
    if (offset + LENGTH_BYTES > this.#bytes.length) return LENGTH_BYTES;
    const length = view.getUint32(offset, true);
    if (length > this.#maxItemBytes) throw new CorruptionError(`an item of the state claims ${String(length)} bytes`);
    return LENGTH_BYTES + length;
  }
}

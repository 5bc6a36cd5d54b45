import { CorruptionError, crc32c } from '@lolraft/raft-core';

/** The size of the length prefix of each item. */
export const LENGTH_BYTES = 4;

const NOTHING = new Uint8Array(0);

/** Splits a byte stream, chunked at arbitrary offsets, into items. Buffers at most one incomplete item. */
export class ItemSplitter {
  #waiting: Uint8Array[] = [];
  #held = 0;
  /** The number of buffered bytes needed to make progress. */
  #needed: number;
  #started = false;
  /** The buffer being parsed. */
  #bytes: Uint8Array = NOTHING;
  #view: DataView | undefined;
  /** The offset of the next item. */
  #at = 0;
  /** The offset of the last item returned, or its end once no complete item remains. */
  #last = 0;
  /** The checksum of all bytes before `#summed`. */
  #checksum = 0;
  #summed = 0;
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
    this.#sumUp();
    return this.#checksum;
  }

  /** Runs on demand and once per piece. Updating the checksum for each item is much slower. */
  #sumUp(): void {
    this.#checksum = crc32c(this.#bytes, this.#summed, this.#last, this.#checksum);
    this.#summed = this.#last;
  }

  /** The number of buffered bytes that do not form a complete item yet. */
  get left(): number {
    return this.#held;
  }

  /**
   * Returns the items that are complete with this piece. Each is a view that is valid until the next call.
   * @throws {CorruptionError}
   */
  *add(piece: Uint8Array): Generator<Uint8Array, void, undefined> {
    this.#take(piece);
    while (this.#next()) yield this.#bytes.subarray(this.#last + LENGTH_BYTES, this.#at);
  }

  /** As `add`, for millions of items: `visit` gets each as `bytes[start, end)`, which needs no view. */
  visit(piece: Uint8Array, visit: (bytes: Uint8Array, start: number, end: number) => void): void {
    this.#take(piece);
    while (this.#next()) visit(this.#bytes, this.#last + LENGTH_BYTES, this.#at);
  }

  #take(piece: Uint8Array): void {
    this.#held += piece.length;
    if (this.#held < this.#needed) {
      // Copy the piece, because the caller may reuse it. `Buffer.slice` would not copy.
      this.#waiting.push(new Uint8Array(piece));
      return;
    }
    const { buffer, byteOffset, length } = Buffer.concat([...this.#waiting, piece]);
    // A plain array: views of a `Buffer` cost more.
    const bytes = new Uint8Array(buffer, byteOffset, length);
    this.#at = this.#start(bytes);
    this.#bytes = bytes;
    this.#view = new DataView(buffer, byteOffset, length);
  }

  /** Advances to the next item. If it is incomplete, buffers its bytes and returns false. */
  #next(): boolean {
    if (this.#view === undefined) return false;
    const bytes = this.#bytes;
    const at = this.#at;
    this.#last = at;
    this.#needed = this.#neededAt(this.#view, at);
    if (at + this.#needed <= bytes.length) {
      this.#at += this.#needed;
      return true;
    }
    this.#sumUp();
    this.#bytes = NOTHING;
    this.#view = undefined;
    this.#last = this.#summed = 0;
    this.#waiting = at === bytes.length ? [] : [bytes.subarray(at)];
    this.#held = bytes.length - at;
    return false;
  }

  #start(bytes: Uint8Array): number {
    const [version] = bytes;
    if (this.#started || version === undefined) return 0;
    this.#checkVersion(version);
    this.#started = true;
    return 1;
  }

  /** The size of the item at `at`, including its length prefix. Only the prefix size if the prefix is incomplete. */
  #neededAt(view: DataView, at: number): number {
    if (at + LENGTH_BYTES > this.#bytes.length) return LENGTH_BYTES;
    const length = view.getUint32(at, true);
    if (length > this.#maxItemBytes) throw new CorruptionError(`an item of the state claims ${String(length)} bytes`);
    return LENGTH_BYTES + length;
  }
}

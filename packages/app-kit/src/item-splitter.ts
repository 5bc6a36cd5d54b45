import { CorruptionError, crc32c } from '@lolraft/raft-core';

/** Bytes of the length that comes before each item. */
export const LENGTH_BYTES = 4;

const NOTHING = new Uint8Array(0);

/** Finds the items in a stream whose pieces may be cut anywhere. It holds at most one unfinished item. */
export class ItemSplitter {
  #waiting: Uint8Array[] = [];
  #held = 0;
  /** With how many bytes there is more to be found than there was. */
  #needed: number;
  #started = false;
  /** Where the items are that `add` is finding. */
  #bytes: Uint8Array = NOTHING;
  #view: DataView | undefined;
  /** Where the next item begins. */
  #at = 0;
  /** Where the last item begins that was returned; behind the last one once all are. */
  #last = 0;
  /** Of all before `#summed`. */
  #checksum = 0;
  #summed = 0;
  readonly #checkVersion: (version: number) => void;
  readonly #maxItemBytes: number;

  /**
   * @param checkVersion gets the first byte, and throws if it does not know this version.
   * @param maxItemBytes limits the memory: a longer item counts as damage.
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

  /** Only when somebody asks, and once for each piece: item by item it takes much longer. */
  #sumUp(): void {
    this.#checksum = crc32c(this.#bytes, this.#summed, this.#last, this.#checksum);
    this.#summed = this.#last;
  }

  /** Number of bytes that are not part of a whole item yet. */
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
      // Copied, because its owner may use it again; a Buffer's own slice() would not.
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

  /** Goes to the next item. If it is not whole, keeps what there is of it, and returns false. */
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

  /** How long the item is that begins here, its length included, as far as that is known. */
  #neededAt(view: DataView, at: number): number {
    if (at + LENGTH_BYTES > this.#bytes.length) return LENGTH_BYTES;
    const length = view.getUint32(at, true);
    if (length > this.#maxItemBytes) throw new CorruptionError(`an item of the state claims ${String(length)} bytes`);
    return LENGTH_BYTES + length;
  }
}

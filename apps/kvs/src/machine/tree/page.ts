import { commonLength, compareWith, copyInto } from './bytes.js';
import { MAX_INLINE_BYTES, type Span } from './encode-version.js';
import { Version } from './version.js';

/** A page that needs more is split. Offsets within a page have 16 bits. */
export const MAX_PAGE_BYTES = 8 * 1024;
/** The capacity of a page is a multiple of this. */
const STEP_BYTES = 512;
/** Longer than any key. */
const ALL = 2 ** 30;
/** The size of a length, an offset or a hint. */
const NUMBER_BYTES = 2;
/** The size of a slot: the offset of an entry, and its hint. */
const SLOT_BYTES = 4;

/**
 * A slotted page with versions in key order. Entries grow from the start of the buffer, in insertion order: the length
 * of a version and the version, or 0 and an index into `#large`. Slots grow backwards from the end, in key order. Each
 * has the offset of an entry and a hint: the first two bytes of the key after the common prefix of all keys. So a
 * binary search reads only one or two entries, which are far apart in memory.
 *
 * A returned version is valid until the page changes.
 */
export class Page {
  /** The tree that may change it; see `VersionTree`. */
  readonly owner: object;
  #bytes: Buffer;
  #count = 0;
  /** Where the next entry goes. */
  #end = 0;
  /** The bytes before `#end` that no entry uses any more. */
  #dead = 0;
  /** The versions that have their own buffer; undefined for a removed one. */
  #large: (Buffer | undefined)[] = [];
  /** The length of the common prefix of all keys. */
  #prefixLength = 0;

  constructor(owner: object, bytes = STEP_BYTES) {
    this.owner = owner;
    this.#bytes = Buffer.allocUnsafeSlow(bytes);
  }

  /** A copy for another owner. */
  copy(owner: object): Page {
    const copy = new Page(owner, this.#bytes.length);
    copy.#bytes.set(this.#bytes);
    copy.#count = this.#count;
    copy.#end = this.#end;
    copy.#dead = this.#dead;
    copy.#large = [...this.#large];
    copy.#prefixLength = this.#prefixLength;
    return copy;
  }

  /** Number of versions. */
  get size(): number {
    return this.#count;
  }

  /** Bytes that are in use. */
  get used(): number {
    return this.#end - this.#dead + SLOT_BYTES * this.#count;
  }

  /** Bytes of memory, without those of large versions. */
  get capacity(): number {
    return this.#bytes.length;
  }

  /** The offset of an entry's slot. */
  #slot(index: number): number {
    return this.#bytes.length - SLOT_BYTES * (index + 1);
  }

  #offsetAt(index: number): number {
    return this.#number(this.#slot(index));
  }

  #setOffset(index: number, offset: number): void {
    this.#setNumber(this.#slot(index), offset);
  }

  #updateHint(index: number): void {
    const { bytes, start, end } = this.#keyAt(index);
    const hint = hintOf(bytes, start + this.#prefixLength, end);
    this.#setNumber(this.#slot(index) + NUMBER_BYTES, hint);
  }

  #number(at: number): number {
    return (this.#bytes[at] as number) | ((this.#bytes[at + 1] as number) << 8);
  }

  #setNumber(at: number, value: number): void {
    this.#bytes[at] = value & 0xff;
    this.#bytes[at + 1] = value >> 8;
  }

  /** The index of the key; if it is absent, -1 minus its insertion index. */
  search(key: Uint8Array): number {
    const shared = this.#prefixLength;
    const hint = hintOf(key, shared, key.length);
    let low = 0;
    let high = this.#count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const order = this.#number(this.#slot(middle) + NUMBER_BYTES) - hint || this.#compare(middle, key, shared, ALL);
      if (order === 0) return this.#checkPrefix(key, middle, middle);
      if (order < 0) low = middle + 1;
      else high = middle;
    }
    return this.#checkPrefix(key, 0, -1 - low);
  }

  /**
   * Corrects the result of a search, which assumes that the key has the common prefix.
   * @param index Any entry, to compare the prefix with.
   */
  #checkPrefix(key: Uint8Array, index: number, found: number): number {
    if (this.#prefixLength === 0 || this.#count === 0) return found;
    const order = this.#compare(index, key, 0, this.#prefixLength);
    if (order === 0) return found;
    return -1 - (order > 0 ? 0 : this.#count);
  }

  /** Compares only the bytes `[from, to)` of the keys. */
  #compare(index: number, key: Uint8Array, from: number, to: number): number {
    const { bytes, start, end } = this.#keyAt(index);
    return compareWith(bytes, start + from, Math.min(end - start, to) - from, key, from, Math.min(key.length, to));
  }

  /** The location of an entry's key. */
  #keyAt(index: number): Span {
    let at = this.#offsetAt(index);
    let bytes = this.#bytes;
    const length = this.#number(at);
    at += NUMBER_BYTES;
    if (length === 0) {
      bytes = this.#large[this.#number(at)] as Buffer;
      at = 0;
    }
    let keyLength = bytes[at++] as number;
    if (keyLength >= 0x80) {
      const next = bytes[at++] as number;
      keyLength += (next - 1) * 0x80;
      // The longest key has 64 KiB.
      if (next >= 0x80) keyLength += ((bytes[at++] as number) - 1) * 0x4000;
    }
    return { bytes, start: at, end: at + keyLength };
  }

  /**
   * Updates the prefix and the hints after the first or last key has changed.
   * @param from The first entry that has no hint yet.
   */
  #updatePrefix(from = this.#count): void {
    const shared = this.#count === 0 ? 0 : commonLength(this.#keyAt(0), this.#keyAt(this.#count - 1));
    const first = shared === this.#prefixLength ? from : 0;
    this.#prefixLength = shared;
    for (let i = first; i < this.#count; i++) this.#updateHint(i);
  }

  at(index: number): Version {
    const at = this.#offsetAt(index);
    const length = this.#number(at);
    if (length > 0) return new Version(this.#bytes, at + NUMBER_BYTES, at + NUMBER_BYTES + length);
    const bytes = this.#large[this.#number(at + NUMBER_BYTES)] as Buffer;
    return new Version(bytes, 0, bytes.length);
  }

  /** Inserts a version at `index`. @returns false if it does not fit, and the page must be split. */
  insert(index: number, span: Span): boolean {
    if (!this.#ensureSpace(span, SLOT_BYTES)) return false;
    const last = this.#bytes.length - SLOT_BYTES * this.#count;
    if (index < this.#count) this.#bytes.copyWithin(last - SLOT_BYTES, last, this.#bytes.length - SLOT_BYTES * index);
    this.#count++;
    this.#setOffset(index, this.#end);
    this.#write(span);
    this.#updateHint(index);
    if (index === 0 || index === this.#count - 1) this.#updatePrefix();
    return true;
  }

  /** Replaces the version at `index`. @returns as `insert`. */
  replace(index: number, span: Span): boolean {
    const at = this.#offsetAt(index);
    const length = span.end - span.start;
    const old = this.#number(at);
    if (length <= old) {
      this.#setNumber(at, length);
      copyInto(this.#bytes, at + NUMBER_BYTES, span.bytes, span.start, span.end);
      this.#dead += old - length;
      return true;
    }
    if (!this.#ensureSpace(span, 0)) return false;
    this.#drop(index);
    this.#setOffset(index, this.#end);
    this.#write(span);
    return true;
  }

  remove(index: number): void {
    this.#drop(index);
    const last = this.#bytes.length - SLOT_BYTES * this.#count;
    this.#bytes.copyWithin(last + SLOT_BYTES, last, this.#bytes.length - SLOT_BYTES * (index + 1));
    this.#count--;
    if (2 * this.used < this.#bytes.length && this.#bytes.length > STEP_BYTES) this.#rewrite(this.used);
  }

  /** Frees an entry, but keeps its slot. */
  #drop(index: number): void {
    const at = this.#offsetAt(index);
    const length = this.#number(at);
    if (length === 0) this.#large[this.#number(at + NUMBER_BYTES)] = undefined;
    this.#dead += NUMBER_BYTES + (length === 0 ? NUMBER_BYTES : length);
  }

  /** Appends an entry, which must fit. */
  #write({ bytes, start, end }: Span): void {
    const length = end - start;
    if (length <= MAX_INLINE_BYTES) {
      this.#setNumber(this.#end, length);
      copyInto(this.#bytes, this.#end + NUMBER_BYTES, bytes, start, end);
      this.#end += NUMBER_BYTES + length;
      return;
    }
    this.#setNumber(this.#end, 0);
    this.#setNumber(this.#end + NUMBER_BYTES, this.#large.length);
    this.#large.push(bytes);
    this.#end += 2 * NUMBER_BYTES;
  }

  #ensureSpace({ start, end }: Span, more: number): boolean {
    const needed = more + lengthOf(end - start);
    if (this.#end + needed <= this.#bytes.length - SLOT_BYTES * this.#count) return true;
    if (this.used + needed > MAX_PAGE_BYTES) return false;
    this.#rewrite(this.used + needed);
    return true;
  }

  /** Compacts the entries into a new buffer of `needed` bytes, plus some slack. */
  #rewrite(needed: number): void {
    const old = this.#part(0, this.#count, needed, this.owner);
    this.#take(old);
  }

  #take(other: Page): void {
    this.#bytes = other.#bytes;
    this.#count = other.#count;
    this.#end = other.#end;
    this.#dead = other.#dead;
    this.#large = other.#large;
    this.#prefixLength = other.#prefixLength;
  }

  #part(from: number, to: number, needed: number, owner: object): Page {
    const capacity = Math.ceil((needed + needed / 8) / STEP_BYTES) * STEP_BYTES;
    const part = new Page(owner, Math.min(MAX_PAGE_BYTES, capacity));
    part.#append(this, from, to);
    return part;
  }

  /** Appends entries of another page, which must fit. */
  #append(other: Page, from: number, to: number): void {
    const first = this.#count;
    for (let i = from; i < to; i++) {
      const at = other.#offsetAt(i);
      const length = other.#number(at);
      this.#setOffset(this.#count++, this.#end);
      if (length > 0) {
        const end = at + NUMBER_BYTES + length;
        copyInto(this.#bytes, this.#end, other.#bytes, at, end);
        this.#end += NUMBER_BYTES + length;
      } else {
        this.#setNumber(this.#end, 0);
        this.#setNumber(this.#end + NUMBER_BYTES, this.#large.length);
        this.#large.push(other.#large[other.#number(at + NUMBER_BYTES)]);
        this.#end += 2 * NUMBER_BYTES;
      }
    }
    this.#updatePrefix(first);
  }

  /** Moves the entries from `index` on to a new page. */
  split(index: number): Page {
    const right = this.#part(index, this.#count, this.#usedBy(index, this.#count), this.owner);
    this.#take(this.#part(0, index, this.#usedBy(0, index), this.owner));
    return right;
  }

  #usedBy(from: number, to: number): number {
    let used = 0;
    for (let i = from; i < to; i++) used += SLOT_BYTES + lengthOf(this.#number(this.#offsetAt(i)));
    return used;
  }

  /** The index that has half of the bytes before it. */
  get middle(): number {
    const half = this.used / 2;
    let used = 0;
    for (let i = 0; i < this.#count; i++) {
      if (used >= half) return i;
      used += SLOT_BYTES + lengthOf(this.#number(this.#offsetAt(i)));
    }
    return this.#count;
  }

  /** Whether the page is so empty that it should be joined with a sibling. */
  get isSparse(): boolean {
    return 4 * this.used < MAX_PAGE_BYTES;
  }

  /** Whether both pages and `more` bytes fit into one, with some slack. */
  canJoin(other: Page, more = 0): boolean {
    return 4 * (this.used + other.used + more) <= 3 * MAX_PAGE_BYTES;
  }

  /** Appends the entries of the right sibling. */
  join(right: Page): void {
    const joined = this.#part(0, this.#count, this.used + right.used, this.owner);
    joined.#append(right, 0, right.#count);
    this.#take(joined);
  }
}

/** The two bytes at `start`, as one number. Bytes beyond the end count as 0. */
function hintOf(bytes: Uint8Array, start: number, end: number): number {
  if (start + 1 < end) return ((bytes[start] as number) << 8) | (bytes[start + 1] as number);
  return start < end ? (bytes[start] as number) << 8 : 0;
}

/** The size of the entry for a version of this length. The length 0 stands for a large version. */
function lengthOf(version: number): number {
  return NUMBER_BYTES + (version === 0 || version > MAX_INLINE_BYTES ? NUMBER_BYTES : version);
}

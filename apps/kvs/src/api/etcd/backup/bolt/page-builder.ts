import { copyInto, copyOf } from '../../../../machine/tree/bytes.js';
import { ELEMENT_BYTES, HEAD_BYTES, PAGE_BYTES, PageKind, writeHeader, writeNumber } from './format.js';

/** An entry of a bucket. It is valid until the iterator advances. */
export interface BoltEntry {
  readonly key: Uint8Array;
  readonly valueLength: number;
  /** Writes `valueLength` bytes. */
  writeValue(target: Buffer, at: number): void;
}

type TreePage = typeof PageKind.Branch | typeof PageKind.Leaf;

/**
 * The minimum number of elements in a page, whatever their size. With one child per branch, levels would never end.
 */
const MIN_ELEMENTS = { [PageKind.Leaf]: 1, [PageKind.Branch]: 2 } as const;

const NO_KEY: Uint8Array = new Uint8Array(0);

/** A page of a tree to which elements are added in the order of their keys. */
export class PageBuilder {
  readonly #kind: TreePage;
  /** Whether the page only computes its size, and stores no content. */
  readonly #isDryRun: boolean;
  readonly #elements: Buffer;
  /** Keys and values, in the order of elements. */
  #content: Buffer;
  #contentBytes = 0;
  #count = 0;
  #firstKey = NO_KEY;

  constructor(kind: TreePage, isDryRun: boolean) {
    this.#kind = kind;
    this.#isDryRun = isDryRun;
    this.#elements = Buffer.allocUnsafe(isDryRun ? 0 : PAGE_BYTES);
    this.#content = Buffer.allocUnsafe(isDryRun ? 0 : PAGE_BYTES);
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  get firstKey(): Uint8Array {
    return this.#firstKey;
  }

  /** The number of file pages, including overflow pages. */
  get pages(): number {
    return Math.ceil(this.#bytesWith(0, 0) / PAGE_BYTES);
  }

  /** Whether an element with this many bytes of key and value fits. Below the minimum count, every element does. */
  fits(bytes: number): boolean {
    return this.#count < MIN_ELEMENTS[this.#kind] || this.#bytesWith(1, bytes) <= PAGE_BYTES;
  }

  #bytesWith(elements: number, bytes: number): number {
    return HEAD_BYTES + (this.#count + elements) * ELEMENT_BYTES + this.#contentBytes + bytes;
  }

  addEntry(entry: BoltEntry, flags: number): void {
    const { key, valueLength } = entry;
    const [at, start] = [this.#count * ELEMENT_BYTES, this.#contentBytes];
    this.#begin(key, valueLength);
    if (this.#isDryRun) return;
    entry.writeValue(this.#content, start + key.length);
    const elements = this.#elements;
    elements.writeUInt32LE(flags, at);
    elements.writeUInt32LE(start, at + 4);
    elements.writeUInt32LE(key.length, at + 8);
    elements.writeUInt32LE(valueLength, at + 12);
  }

  addChild(firstKey: Uint8Array, page: number): void {
    const [at, start] = [this.#count * ELEMENT_BYTES, this.#contentBytes];
    this.#begin(firstKey, 0);
    if (this.#isDryRun) return;
    const elements = this.#elements;
    elements.writeUInt32LE(start, at);
    elements.writeUInt32LE(firstKey.length, at + 4);
    writeNumber(elements, at + 8, page);
  }

  #begin(key: Uint8Array, valueLength: number): void {
    if (this.isEmpty) this.#firstKey = copyOf(key, 0, key.length);
    const start = this.#contentBytes;
    this.#contentBytes += key.length + valueLength;
    this.#count++;
    if (this.#isDryRun) return;
    if (this.#contentBytes > this.#content.length) {
      const content = Buffer.allocUnsafe(this.#contentBytes);
      this.#content.copy(content, 0, 0, start);
      this.#content = content;
    }
    copyInto(this.#content, start, key, 0, key.length);
  }

  /** Writes the page and its overflow pages. @param page Its page number. */
  write(target: Buffer, at: number, page: number): void {
    const [count, pages] = [this.#count, this.pages];
    writeHeader(target, at, { page, kind: this.#kind, count, overflow: pages - 1 });
    const offsetField = this.#kind === PageKind.Leaf ? 4 : 0;
    // Converts the offsets from content-relative to element-relative.
    for (let i = 0; i < count; i++) {
      const position = i * ELEMENT_BYTES + offsetField;
      this.#elements.writeUInt32LE(this.#elements.readUInt32LE(position) + (count - i) * ELEMENT_BYTES, position);
    }
    const content = at + HEAD_BYTES + count * ELEMENT_BYTES;
    this.#elements.copy(target, at + HEAD_BYTES, 0, count * ELEMENT_BYTES);
    this.#content.copy(target, content, 0, this.#contentBytes);
    target.fill(0, content + this.#contentBytes, at + pages * PAGE_BYTES);
  }

  clear(): void {
    this.#count = 0;
    this.#contentBytes = 0;
    if (this.#content.length > PAGE_BYTES) this.#content = Buffer.allocUnsafe(PAGE_BYTES);
  }
}

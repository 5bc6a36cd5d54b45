import { damaged } from './damage.js';
import { ELEMENT_BYTES, HEAD_BYTES, IS_BUCKET, PageKind, readNumber } from './format.js';

/** Key and value are views of the page. */
export interface LeafEntry {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly isBucket: boolean;
}

export function isBranch(page: Buffer): boolean {
  return page.readUInt16LE(8) === PageKind.Branch;
}

/** The number of overflow pages after this one. */
export function overflowOf(page: Buffer): number {
  return page.readUInt32LE(12);
}

/** The page numbers of a branch's children. @throws {CorruptionError} */
export function childrenOf(page: Buffer): number[] {
  const children = elementsOf(page).map((at) => readNumber(page, at + 8));
  if (children.length === 0) throw damaged('a branch page has no children');
  return children;
}

/** @throws {CorruptionError} if the page is not a valid leaf. */
export function* entriesOf(page: Buffer): Generator<LeafEntry, void, undefined> {
  if (page.length < HEAD_BYTES || page.readUInt16LE(8) !== PageKind.Leaf)
    throw damaged('a page of a bucket is neither a branch nor a leaf');
  const elements = elementsOf(page);
  let end = HEAD_BYTES + elements.length * ELEMENT_BYTES;
  for (const at of elements) {
    const keyAt = at + page.readUInt32LE(at + 4);
    // Entries that share bytes could make a small file take very long.
    if (keyAt < end) throw damaged('the entries of a page overlap');
    const valueAt = keyAt + page.readUInt32LE(at + 8);
    end = valueAt + page.readUInt32LE(at + 12);
    if (end > page.length) throw damaged('an entry ends outside its page');
    const isBucket = (page.readUInt32LE(at) & IS_BUCKET) !== 0;
    yield { key: page.subarray(keyAt, valueAt), value: page.subarray(valueAt, end), isBucket };
  }
}

/** The offset of each element. */
function elementsOf(page: Buffer): number[] {
  const length = page.readUInt16LE(10);
  if (HEAD_BYTES + length * ELEMENT_BYTES > page.length) throw damaged('a page has more elements than fit into it');
  return Array.from({ length }, (_, i) => HEAD_BYTES + i * ELEMENT_BYTES);
}

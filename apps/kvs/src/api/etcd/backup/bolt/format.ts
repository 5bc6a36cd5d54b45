/**
 * The file format of bbolt, etcd's storage library, as far as kvs writes and reads it.
 *
 * A file is a sequence of pages, numbered from 0. A page header has the page number (64 bits), the kind and the
 * element count (16 bits each), and the number of overflow pages that follow (32 bits).
 *
 * | page | content after the header |
 * |---|---|
 * | meta: 0 and 1 | see `writeMeta`. There are two, so that a transaction is atomic |
 * | free list: 2 | the numbers of unused pages; kvs writes none |
 * | leaf | an element for each entry: flags, offset, length of the key, length of the value; then the keys and values |
 * | branch | an element for each child: offset, length of the key, and number of the page, 64 bits; then the keys |
 *
 * Numbers are little-endian, and have 32 bits unless stated otherwise. An offset is relative to its element.
 * The key of a child is the first one in it.
 *
 * Every bucket is a tree of such pages. The root tree has an entry for each bucket, with a flag and the header of
 * the bucket: its root page and a counter, 64 bits each. A bucket without a root page has one page within the entry.
 */
export const PAGE_BYTES = 4096;
export const HEAD_BYTES = 16;
export const ELEMENT_BYTES = 16;

export const PageKind = { Branch: 0x01, Leaf: 0x02, Meta: 0x04, FreeList: 0x10 } as const;

/** The flag of an entry that is a bucket. */
export const IS_BUCKET = 0x01;

const MAGIC = 0xed0c_daed;
const VERSION = 2;
const META_BYTES = 56;

export interface PageHeader {
  readonly page: number;
  readonly kind: (typeof PageKind)[keyof typeof PageKind];
  readonly count: number;
  /** The number of overflow pages after this one. */
  readonly overflow: number;
}

/** Writes a non-negative safe integer as 64 bits. @returns the end offset. */
export function writeNumber(target: Buffer, at: number, value: number): number {
  target.writeUInt32LE(value % 2 ** 32, at);
  return target.writeUInt32LE(Math.floor(value / 2 ** 32), at + 4);
}

export function writeHeader(target: Buffer, at: number, { page, kind, count, overflow }: PageHeader): void {
  writeNumber(target, at, page);
  target.writeUInt16LE(kind, at + 8);
  target.writeUInt16LE(count, at + 10);
  target.writeUInt32LE(overflow, at + 12);
}

/** The content of a meta page. */
export interface Meta {
  /** The root page of the tree of buckets. */
  readonly root: number;
  readonly freeList: number;
  /** Pages in the file. */
  readonly pages: number;
}

/** @param page 0 or 1. It is also the transaction id, and readers use the page with the higher one. */
export function writeMeta(target: Buffer, at: number, page: number, { root, freeList, pages }: Meta): void {
  writeHeader(target, at, { page, kind: PageKind.Meta, count: 0, overflow: 0 });
  const start = at + HEAD_BYTES;
  target.writeUInt32LE(MAGIC, start);
  target.writeUInt32LE(VERSION, start + 4);
  target.writeUInt32LE(PAGE_BYTES, start + 8);
  target.writeUInt32LE(0, start + 12);
  const counter = 0;
  let end = start + 16;
  for (const number of [root, counter, freeList, pages, page]) end = writeNumber(target, end, number);
  target.writeBigUInt64LE(fnv1a(target.subarray(start, start + META_BYTES)), end);
}

/** Bytes of a meta page that are in use. */
export const META_PAGE_BYTES = HEAD_BYTES + META_BYTES + 8;

export interface StoredMeta extends Meta {
  readonly pageBytes: number;
  /** Of the two meta pages, the one with the later transaction counts. */
  readonly transaction: number;
}

/** Rounds a number above 2^53, which no valid file has. */
export function readNumber(source: Buffer, at: number): number {
  return source.readUInt32LE(at) + source.readUInt32LE(at + 4) * 2 ** 32;
}

/** Whether these bytes begin like a meta page, valid or not. */
export function hasMagic(page: Buffer): boolean {
  return page.length >= HEAD_BYTES + 4 && page.readUInt32LE(HEAD_BYTES) === MAGIC;
}

/** @returns undefined if the bytes do not begin with a valid meta page. */
export function readMeta(page: Buffer): StoredMeta | undefined {
  if (page.length < META_PAGE_BYTES || !hasMagic(page)) return undefined;
  const meta = page.subarray(HEAD_BYTES);
  if (meta.readUInt32LE(4) !== VERSION) return undefined;
  if (meta.readBigUInt64LE(META_BYTES) !== fnv1a(meta.subarray(0, META_BYTES))) return undefined;
  return {
    pageBytes: meta.readUInt32LE(8),
    root: readNumber(meta, 16),
    freeList: readNumber(meta, 32),
    pages: readNumber(meta, 40),
    transaction: readNumber(meta, 48),
  };
}

/** The checksum FNV-1a, 64 bits. */
function fnv1a(bytes: Uint8Array): bigint {
  let hash = 0xcbf2_9ce4_8422_2325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100_0000_01b3n);
  return hash;
}

import { createHash } from 'node:crypto';

const PAGE = 4096;
const HEAD = 16;
const ELEMENT = 16;
const BRANCH = 1;
const LEAF = 2;

/** Keys and values as text with one character for each byte. */
export type Bucket = readonly (readonly [key: string, value: string])[];

/** Reads and validates a bbolt database. It shares no code with the writer. */
export class BoltReader {
  readonly #file: Buffer;
  /** The pages that are referenced. */
  readonly #seen = new Set<number>();
  readonly buckets = new Map<string, Bucket>();

  constructor(file: Buffer) {
    this.#file = file;
    const metas = [0, 1].map((page) => this.#meta(page));
    const newest = metas.reduce((a, b) => (a.change > b.change ? a : b));
    if (newest.pages * PAGE !== file.length) throw new Error(`${file.length} bytes are not ${newest.pages} pages`);
    const free = this.#head(newest.freeList);
    if (free.kind !== 0x10 || free.count !== 0) throw new Error('no empty free list');
    for (const page of [0, 1, newest.freeList]) this.#seen.add(page);
    for (const { key, value, flags } of this.#entries(newest.root)) {
      if (flags !== 1) throw new Error(`${key} is not a bucket`);
      const root = Number(value.readBigUInt64LE(0));
      const entries = root === 0 ? [] : this.#entries(root);
      if (root === 0 && value.readUInt16LE(HEAD + 8) !== LEAF) throw new Error(`${key} has no page`);
      this.buckets.set(
        key,
        entries.map((entry) => [entry.key, entry.value.toString('latin1')] as const),
      );
    }
    if (this.#seen.size !== newest.pages) throw new Error(`${newest.pages - this.#seen.size} pages are lost`);
  }

  #number(at: number): number {
    return Number(this.#file.readBigUInt64LE(at));
  }

  #meta(page: number): { root: number; freeList: number; pages: number; change: number } {
    const at = page * PAGE + HEAD;
    if (this.#head(page).kind !== 4) throw new Error(`page ${page} is not a meta page`);
    const begin = [0, 4, 8].map((field) => this.#file.readUInt32LE(at + field));
    if (begin.join() !== [0xed0cdaed, 2, PAGE].join()) throw new Error(`page ${page} begins with ${begin.join()}`);
    let hash = 0xcbf29ce484222325n;
    for (const byte of this.#file.subarray(at, at + 56)) hash = ((hash ^ BigInt(byte)) * 0x100000001b3n) % 2n ** 64n;
    if (hash !== this.#file.readBigUInt64LE(at + 56)) throw new Error(`page ${page} has a wrong checksum`);
    const [root = 0, , freeList = 0, pages = 0, change = 0] = [16, 24, 32, 40, 48].map((field) =>
      this.#number(at + field),
    );
    return { root, freeList, pages, change };
  }

  #head(page: number): { kind: number; count: number; more: number } {
    const at = page * PAGE;
    if (this.#number(at) !== page) throw new Error(`page ${page} says that it is ${this.#number(at)}`);
    return {
      kind: this.#file.readUInt16LE(at + 8),
      count: this.#file.readUInt16LE(at + 10),
      more: this.#file.readUInt32LE(at + 12),
    };
  }

  #entries(page: number): { key: string; value: Buffer; flags: number }[] {
    const { kind, count, more } = this.#head(page);
    for (let i = page; i <= page + more; i++) {
      if (this.#seen.has(i)) throw new Error(`page ${i} is used twice`);
      this.#seen.add(i);
    }
    const end = (page + more + 1) * PAGE;
    const found: { key: string; value: Buffer; flags: number }[] = [];
    for (let i = 0; i < count; i++) {
      const at = page * PAGE + HEAD + i * ELEMENT;
      const [a = 0, b = 0, c = 0, d = 0] = [0, 4, 8, 12].map((field) => this.#file.readUInt32LE(at + field));
      const [offset, keyLength, valueLength] = kind === BRANCH ? [a, b, 0] : [b, c, d];
      const start = at + offset;
      if (start + keyLength + valueLength > end) throw new Error(`an element of page ${page} goes beyond it`);
      const key = this.#file.toString('latin1', start, start + keyLength);
      if (kind === BRANCH) {
        const below = this.#entries(this.#number(at + 8));
        if (below[0]?.key !== key) throw new Error(`page ${page} has a wrong key for a child`);
        found.push(...below);
      } else if (kind === LEAF) {
        const value = this.#file.subarray(start + keyLength, start + keyLength + valueLength);
        found.push({ key, value, flags: a });
      } else throw new Error(`page ${page} is of kind ${kind}`);
    }
    for (const [i, { key }] of found.entries())
      if (i > 0 && (found[i - 1]?.key ?? '') >= key) throw new Error(`page ${page} is not in order`);
    return found;
  }
}

/** A snapshot without the checksum that follows it. */
export function withoutChecksum(snapshot: Buffer): Buffer {
  const file = snapshot.subarray(0, -32);
  if (!createHash('sha256').update(file).digest().equals(snapshot.subarray(-32))) throw new Error('a wrong checksum');
  return file;
}

import { interopDefault } from '@lolraft/raft-core/client/internal';
import btree from 'sorted-btree';
import diff from 'sorted-btree/extended/diffAgainst.js';
import { hashEncoded, hashKeyOrder, hashText } from './digest.js';
import { heapBytesOfRow, heapBytesOfText } from './heap-bytes.js';
import { compareStrings } from './keys.js';

/**
 * A sorted map. `clone` takes constant time, and a copy does not see later changes.
 *
 * These are the methods of sorted-btree that lol uses. The name of its class depends on the module resolution of the
 * compiler, so published types must not mention it.
 */
export interface Tree<K, V> {
  readonly size: number;
  clone(): Tree<K, V>;
  has(key: K): boolean;
  get(key: K): V | undefined;
  set(key: K, value: V): boolean;
  setPairs(pairs: [K, V][]): number;
  delete(key: K): boolean;
  getPairOrNextHigher(key: K): [K, V] | undefined;
  keys(from?: K): IterableIterator<K>;
  values(from?: K): IterableIterator<V>;
  entries(from?: K): IterableIterator<[K, V]>;
  entriesReversed(from: K | undefined, reused: undefined, skipsFrom: boolean): IterableIterator<[K, V]>;
  getRange(low: K, high: K, includeHigh?: boolean): [K, V][];
  toArray(): [K, V][];
  valuesArray(): V[];
  minKey(): K | undefined;
}

export function newTree<K, V>(compare: (a: K, b: K) => number): Tree<K, V> {
  return new (interopDefault(btree))<K, V>(undefined, compare);
}

/** An encoded row with its share of the two digests, so that replacing it needs no decoding. */
export interface Row {
  readonly text: string;
  readonly digest: number;
  readonly keyOrder: number;
}

/** @param value what `text` was encoded from, if the caller has it. */
export function newRow(key: string, text: string, value?: unknown): Row {
  const seed = hashText(key);
  return { text, digest: hashEncoded(text, seed, value), keyOrder: hashKeyOrder(text, seed) };
}

type RowChanged = (key: string, old: string | undefined, text: string | undefined) => boolean;

/** Encoded rows by encoded key. */
export interface RowTree extends Tree<string, Row> {
  /** A digest that depends only on the current rows, not on their history. */
  readonly digest: number;
  /** Like `digest`, but sensitive to the order of properties in a row. */
  readonly keyOrder: number;
  /** The estimated heap bytes of the rows. */
  readonly heapBytes: number;
  clone(): RowTree;
  /** Like `set` or `delete`, for a caller that has the present row. */
  replace(key: string, old: Row | undefined, row: Row | undefined): boolean;
  /** Hashes and sets a row. @param value what `text` was encoded from, if the caller has it. */
  put(key: string, text: string, value?: unknown): void;
  /**
   * Calls back for each row that differs from that of `before`, until `changed` returns false. It skips the nodes that
   * the trees share.
   */
  diff(before: RowTree, changed: RowChanged): void;
  /** Replaces the rows by those of `other`, in constant time. `other` must not be used afterwards. */
  adopt(other: RowTree): void;
}

/** A tree that keeps the digests of its rows. The other methods of `Tree` that change it call `set`. */
class DigestedTree extends interopDefault(btree)<string, Row> {
  digest = 0;
  keyOrder = 0;
  heapBytes = 0;

  constructor() {
    super(undefined, compareStrings);
  }

  put(key: string, text: string, value?: unknown): void {
    const old = this.get(key);
    if (old?.text !== text) this.replace(key, old, newRow(key, text, value));
  }

  override set(key: string, row: Row): boolean {
    return this.replace(key, this.get(key), row);
  }

  override delete(key: string): boolean {
    const old = this.get(key);
    return old !== undefined && this.replace(key, old, undefined);
  }

  /** Updates the sums last, so that they stay correct if a command catches a stack overflow. */
  replace(key: string, old: Row | undefined, row: Row | undefined): boolean {
    const growth =
      row !== undefined && old !== undefined
        ? heapBytesOfText(row.text) - heapBytesOfText(old.text)
        : heapBytesOfRow(key, row) - heapBytesOfRow(key, old);
    const result = row === undefined ? super.delete(key) : super.set(key, row);
    this.digest = (this.digest + (row?.digest ?? 0) - (old?.digest ?? 0)) | 0;
    this.keyOrder = (this.keyOrder + (row?.keyOrder ?? 0) - (old?.keyOrder ?? 0)) | 0;
    this.heapBytes += growth;
    return result;
  }

  diff(before: RowTree, changed: RowChanged): void {
    const visit = (key: string, old?: Row, row?: Row): { break: true } | undefined =>
      old?.text === row?.text || changed(key, old?.text, row?.text) ? undefined : { break: true };
    // eslint-disable-next-line @typescript-eslint/no-unsafe-class-instance-assignment -- Every RowTree has this class.
    interopDefault(diff)(before as DigestedTree, this, visit, (key, row) => visit(key, undefined, row), visit);
  }

  adopt(other: RowTree): void {
    Object.assign(this, other);
  }

  override clone(): this {
    const { digest, keyOrder, heapBytes } = this;
    return Object.assign(new DigestedTree(), super.clone(), { digest, keyOrder, heapBytes });
  }
}

export function newRowTree(): RowTree {
  return new DigestedTree();
}

/** The encoded keys and rows of a tree. */
export function* textsOf(tree: RowTree): Generator<[key: string, text: string]> {
  for (const [key, { text }] of tree.entries()) yield [key, text];
}

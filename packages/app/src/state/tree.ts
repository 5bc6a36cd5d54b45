import { interopDefault } from '@lolraft/raft-core/internal';
import btree from 'sorted-btree';
import diff from 'sorted-btree/extended/diffAgainst.js';
import { hashEncoded, hashKeyOrder, hashText } from './digest.js';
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
  nextHigherKey(key: K | undefined): K | undefined;
  nextLowerKey(key: K | undefined): K | undefined;
  keys(from?: K): IterableIterator<K>;
  values(from?: K): IterableIterator<V>;
  entries(from?: K): IterableIterator<[K, V]>;
  getRange(low: K, high: K, includeHigh?: boolean): [K, V][];
  toArray(): [K, V][];
  valuesArray(): V[];
  minKey(): K | undefined;
}

export function newTree<K, V>(compare: (a: K, b: K) => number): Tree<K, V> {
  return new (interopDefault(btree))<K, V>(undefined, compare);
}

/** Encoded rows by encoded key. */
export interface RowTree extends Tree<string, string> {
  /** Depends only on the current rows, not on their history. */
  readonly digest: number;
  /** Like `digest`, but sensitive to the order of properties in a row. */
  readonly keyOrder: number;
  clone(): RowTree;
  /** Replaces the rows by those of `other`, in constant time. `other` must not be used afterwards. */
  adopt(other: RowTree): void;
}

/** The other methods of `Tree` that change it call `set`. */
class DigestedTree extends interopDefault(btree)<string, string> {
  digest = 0;
  keyOrder = 0;

  constructor() {
    super(undefined, compareStrings);
  }

  override set(key: string, text: string): boolean {
    const old = this.get(key);
    return old !== text && this.#change(key, old, text);
  }

  override delete(key: string): boolean {
    const old = this.get(key);
    return old !== undefined && this.#change(key, old, undefined);
  }

  /** Updates the sums last, so that they stay correct if a command catches a stack overflow. */
  #change(key: string, old: string | undefined, text: string | undefined): boolean {
    const seed = hashText(key);
    let { digest, keyOrder } = this;
    if (old !== undefined) {
      digest -= hashEncoded(old, seed);
      keyOrder -= hashKeyOrder(old, seed);
    }
    if (text !== undefined) {
      digest += hashEncoded(text, seed);
      keyOrder += hashKeyOrder(text, seed);
    }
    const result = text === undefined ? super.delete(key) : super.set(key, text);
    this.digest = digest | 0;
    this.keyOrder = keyOrder | 0;
    return result;
  }

  adopt(other: RowTree): void {
    Object.assign(this, other);
  }

  override clone(): this {
    return Object.assign(new DigestedTree(), super.clone(), { digest: this.digest, keyOrder: this.keyOrder });
  }
}

export function newRowTree(): RowTree {
  return new DigestedTree();
}

/** Calls back for each key that was removed, added or changed. It skips the nodes that the trees share. */
export function diffTrees<K, V>(
  before: Tree<K, V>,
  after: Tree<K, V>,
  removed: (key: K, value: V) => undefined,
  added: (key: K, value: V) => undefined,
  changed: (key: K, old: V, value: V) => undefined,
): void {
  // eslint-disable-next-line @typescript-eslint/no-unsafe-class-instance-assignment -- `newTree` makes every Tree.
  interopDefault(diff)(before as btree.default<K, V>, after as btree.default<K, V>, removed, added, changed);
}

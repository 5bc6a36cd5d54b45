import { interopDefault } from '@lolraft/raft-core/internal';
import btree from 'sorted-btree';

/** A sorted map. `clone` takes constant time, and the copies are independent. */
export type Tree<K, V> = btree.default<K, V>;

export function newTree<K, V>(compare: (a: K, b: K) => number): Tree<K, V> {
  return new (interopDefault(btree))<K, V>(undefined, compare);
}

/** The parts of a B+ tree node used here. Only inner nodes have children. `size` counts the keys in the subtree. */
interface Node<K> {
  readonly keys: readonly K[];
  readonly children?: readonly Node<K>[];
  size(): number;
}

/**
 * The number of keys below `key`. It uses the sizes that the nodes of the tree have: counting the keys would take tens
 * of milliseconds for a million.
 */
export function rank<K, V>(tree: Tree<K, V>, key: K, compare: (a: K, b: K) => number): number {
  let node = (tree as unknown as { readonly _root: Node<K> })._root;
  let smaller = 0;
  for (;;) {
    const { keys, children } = node;
    // In an inner node, the keys are the largest ones of its children.
    const position = lowerBound(keys, (other) => compare(other, key) < 0);
    if (children === undefined) return smaller + position;
    for (let i = 0; i < position; i++) smaller += (children[i] as Node<K>).size();
    const next = children[position];
    if (next === undefined) return smaller;
    node = next;
  }
}

/** The key at this 0-based position, or undefined if it is out of range. The inverse of `rank`. */
export function keyAt<K, V>(tree: Tree<K, V>, index: number): K | undefined {
  let node = (tree as unknown as { readonly _root: Node<K> })._root;
  let left = index;
  for (;;) {
    const { keys, children } = node;
    if (children === undefined) return keys[left];
    const next = children.find((child) => {
      if (left < child.size()) return true;
      left -= child.size();
      return false;
    });
    if (next === undefined) return undefined;
    node = next;
  }
}

/** Index of the first element for which `isBelow` is false. All elements for which it is true have to come first. */
export function lowerBound<T>(sorted: readonly T[], isBelow: (element: T) => boolean): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBelow(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

import type { Bounds, Key } from '../../machine/tree/keys.js';

interface Node<T> {
  readonly bounds: Bounds;
  readonly value: T;
  /** The tree is a treap: no child has a higher priority. That keeps it balanced for any insertion order. */
  readonly priority: number;
  left: Node<T> | undefined;
  right: Node<T> | undefined;
  /** The largest range end in this subtree; undefined if a range has no end. */
  last: Key | undefined;
}

/**
 * An interval tree: it finds the values of all ranges that contain a key. Of ten thousand ranges, a search visits the
 * matching ones and about twenty others.
 */
export class RangeIndex<T> {
  #root: Node<T> | undefined;
  #size = 0;
  #random = 1;

  /** The number of distinct ranges. */
  get size(): number {
    return this.#size;
  }

  /** The value of exactly this range. */
  get({ from, to }: Bounds): T | undefined {
    let node = this.#root;
    while (node !== undefined) {
      const order = compare(from, to, node.bounds);
      if (order === 0) return node.value;
      node = order < 0 ? node.left : node.right;
    }
    return undefined;
  }

  /** Adds a range, which must be new. */
  add(bounds: Bounds, value: T): void {
    // A Lehmer generator. The priorities need not be unpredictable.
    this.#random = (this.#random * 48_271) % 2_147_483_647;
    const node: Node<T> = {
      bounds,
      value,
      priority: this.#random,
      left: undefined,
      right: undefined,
      last: bounds.to,
    };
    this.#root = insert(this.#root, node);
    this.#size++;
  }

  /** Removes a range, which must exist. */
  delete(bounds: Bounds): void {
    this.#root = remove(this.#root, bounds);
    this.#size--;
  }

  /** Calls the callback with the value of each range that contains the key. */
  visit(key: Key, callback: (value: T) => void): void {
    visit(this.#root, key, callback);
  }

  *values(): Generator<T, void, undefined> {
    const above: Node<T>[] = [];
    for (let node = this.#root; node !== undefined || above.length > 0; ) {
      while (node !== undefined) {
        above.push(node);
        node = node.left;
      }
      const next = above.pop() as Node<T>;
      yield next.value;
      node = next.right;
    }
  }
}

/** By the beginning, then by the end. */
function compare(from: Key, to: Key | undefined, other: Bounds): number {
  if (from !== other.from) return from < other.from ? -1 : 1;
  if (to === other.to) return 0;
  return to !== undefined && (other.to === undefined || to < other.to) ? -1 : 1;
}

function visit<T>(node: Node<T> | undefined, key: Key, callback: (value: T) => void): void {
  if (node === undefined || (node.last !== undefined && node.last <= key)) return;
  visit(node.left, key, callback);
  const { from, to } = node.bounds;
  // The ranges of the right subtree begin even later.
  if (from > key) return;
  if (to === undefined || key < to) callback(node.value);
  visit(node.right, key, callback);
}

function insert<T>(root: Node<T> | undefined, node: Node<T>): Node<T> {
  if (root === undefined) return node;
  if (node.priority > root.priority) {
    [node.left, node.right] = split(root, node.bounds);
    return updateLast(node);
  }
  if (compare(node.bounds.from, node.bounds.to, root.bounds) < 0) root.left = insert(root.left, node);
  else root.right = insert(root.right, node);
  return updateLast(root);
}

/** Splits a tree into the ranges before and after `bounds`, which is not in it. */
function split<T>(
  root: Node<T> | undefined,
  bounds: Bounds,
): [before: Node<T> | undefined, after: Node<T> | undefined] {
  if (root === undefined) return [undefined, undefined];
  if (compare(root.bounds.from, root.bounds.to, bounds) < 0) {
    const [before, after] = split(root.right, bounds);
    root.right = before;
    return [updateLast(root), after];
  }
  const [before, after] = split(root.left, bounds);
  root.left = after;
  return [before, updateLast(root)];
}

function remove<T>(root: Node<T> | undefined, bounds: Bounds): Node<T> | undefined {
  if (root === undefined) return undefined;
  const order = compare(bounds.from, bounds.to, root.bounds);
  if (order === 0) return join(root.left, root.right);
  if (order < 0) root.left = remove(root.left, bounds);
  else root.right = remove(root.right, bounds);
  return updateLast(root);
}

/** All ranges of `left` must sort before those of `right`. */
function join<T>(left: Node<T> | undefined, right: Node<T> | undefined): Node<T> | undefined {
  if (left === undefined) return right;
  if (right === undefined) return left;
  if (left.priority > right.priority) {
    left.right = join(left.right, right);
    return updateLast(left);
  }
  right.left = join(left, right.left);
  return updateLast(right);
}

/** Recomputes `last`, and returns the node. */
function updateLast<T>(node: Node<T>): Node<T> {
  const { left, right, bounds } = node;
  let last = bounds.to;
  if (left !== undefined) last = later(last, left.last);
  if (right !== undefined) last = later(last, right.last);
  node.last = last;
  return node;
}

function later(one: Key | undefined, other: Key | undefined): Key | undefined {
  if (one === undefined || other === undefined) return undefined;
  return one > other ? one : other;
}

import { invariant } from '@lolraft/raft-core/internal';
import { Branch, type Node } from './branch.js';
import { commonLength } from './bytes.js';
import type { Span } from './encode-version.js';
import { MAX_PAGE_BYTES, Page } from './page.js';
import { Version } from './version.js';
import { Walk } from './walk.js';

const NO_LEAF = new Page({});

/**
 * One version of each key, in key order: a B+ tree whose leaves are byte pages. So a million keys are tens of
 * thousands of objects, and cost the garbage collector little.
 *
 * The tree is copy-on-write: only the owner of a node may change it. After `clone` neither tree owns a node, so each
 * copies a node before changing it. Unused nodes are left to the garbage collector, so no memory is reused while a
 * clone reads it.
 */
export class VersionTree {
  #owner: object = {};
  #root: Node;
  /** The path of the last `seek`: the branches, and the child index in each. */
  readonly #branches: Branch[] = [];
  readonly #steps: number[] = [];
  #depth = 0;
  #leaf = NO_LEAF;
  /** See `Page.search`. */
  #index = -1;

  constructor(root?: Node) {
    this.#root = root ?? new Page(this.#owner);
  }

  /** An independent copy, made in constant time. */
  clone(): VersionTree {
    this.#owner = {};
    return new VersionTree(this.#root);
  }

  /** Number of keys. */
  get size(): number {
    return this.#root.size;
  }

  /** The version of a key. It is valid until the tree changes. */
  get(key: Uint8Array): Version | undefined {
    let node = this.#root;
    while (node instanceof Branch) node = node.children[node.indexOf(key)] as Node;
    const index = node.search(key);
    return index < 0 ? undefined : node.at(index);
  }

  /** The bytes of all pages, without versions that have their own buffer. It visits every page. */
  get capacity(): number {
    return capacityOf(this.#root);
  }

  /**
   * Moves the cursor to a key. `put` and `remove` act on it until the next `seek`. The returned version is valid until
   * the tree changes.
   */
  seek(key: Uint8Array): Version | undefined {
    let node = this.#root;
    let depth = 0;
    while (node instanceof Branch) {
      const step = node.indexOf(key);
      this.#branches[depth] = node;
      this.#steps[depth++] = step;
      node = node.children[step] as Node;
    }
    this.#depth = depth;
    this.#leaf = node;
    this.#index = node.search(key);
    return this.#index < 0 ? undefined : node.at(this.#index);
  }

  /** Moves the cursor past the last key, to `put` a larger one. @returns the last version, as `seek`. */
  seekEnd(): Version | undefined {
    let node = this.#root;
    let depth = 0;
    while (node instanceof Branch) {
      const step = node.children.length - 1;
      this.#branches[depth] = node;
      this.#steps[depth++] = step;
      node = node.children[step] as Node;
    }
    this.#depth = depth;
    this.#leaf = node;
    this.#index = -1 - node.size;
    return node.size === 0 ? undefined : node.at(node.size - 1);
  }

  /** Inserts or replaces the version at the cursor. */
  put(span: Span): void {
    this.#ownPath();
    while (!this.#write(span)) {
      const key = new Version(span.bytes, span.start, span.end).keyBytes;
      this.#split(key);
      this.seek(key);
    }
  }

  #write(span: Span): boolean {
    if (this.#index >= 0) return this.#leaf.replace(this.#index, span);
    const index = -1 - this.#index;
    if (!this.#leaf.insert(index, span)) return false;
    this.#index = index;
    this.#count(1);
    return true;
  }

  /** Adds to the key counts along the path. */
  #count(keys: number): void {
    for (let i = 0; i < this.#depth; i++) {
      const branch = this.#branches[i] as Branch;
      const step = this.#steps[i] as number;
      branch.sizes[step] = (branch.sizes[step] as number) + keys;
      branch.size += keys;
    }
  }

  /** Copies the nodes on the path that the tree does not own. */
  #ownPath(): void {
    if (this.#root.owner !== this.#owner) this.#root = this.#root.copy(this.#owner);
    let node = this.#root;
    for (let i = 0; i < this.#depth; i++) {
      const branch = node as Branch;
      this.#branches[i] = branch;
      node = this.#ownChild(branch, this.#steps[i] as number);
    }
    this.#leaf = node as Page;
  }

  /** @param branch Must be owned by the tree. */
  #ownChild(branch: Branch, step: number): Node {
    const child = branch.children[step] as Node;
    return child.owner === this.#owner ? child : (branch.children[step] = child.copy(this.#owner));
  }

  /** @param key The key that does not fit into the page. */
  #split(key: Uint8Array): void {
    const leaf = this.#leaf;
    // Ascending inserts leave the old page full, and will fill the new one too.
    const isLast = this.#index === -1 - leaf.size;
    const right = isLast ? new Page(this.#owner, MAX_PAGE_BYTES) : leaf.split(leaf.middle);
    const first = isLast ? key : right.at(0).keyBytes;
    const { bytes, keyAt, keyLength } = leaf.at(leaf.size - 1);
    const shared = commonLength(
      { bytes, start: keyAt, end: keyAt + keyLength },
      { bytes: first, start: 0, end: first.length },
    );
    // The separator is the shortest prefix that is above the previous key.
    this.#insert(this.#depth - 1, first.subarray(0, shared + 1), right);
  }

  /** Inserts a node into the path's branch at this depth, after the child on the path. */
  #insert(depth: number, bound: Uint8Array, node: Node): void {
    if (depth < 0) {
      const root = Branch.above(this.#root, this.#owner);
      invariant(root.insert(1, bound, node), 'a new branch is full');
      this.#root = root;
      return;
    }
    const branch = this.#branches[depth] as Branch;
    const step = this.#steps[depth] as number;
    // The node's keys were counted for the sibling that it was split from.
    branch.sizes[step] = (branch.sizes[step] as number) - node.size;
    branch.size -= node.size;
    if (branch.insert(step + 1, bound, node)) return;
    const { right, bound: middle } = branch.split(branch.children.length >>> 1);
    const rightIndex = step + 1 - branch.children.length;
    const isInserted = rightIndex > 0 ? right.insert(rightIndex, bound, node) : branch.insert(step + 1, bound, node);
    invariant(isInserted, 'a branch is full after its split');
    this.#insert(depth - 1, middle, right);
  }

  /** Removes the key at the cursor, which must exist. */
  remove(): void {
    this.#ownPath();
    this.#leaf.remove(this.#index);
    this.#count(-1);
    for (let depth = this.#depth - 1; depth >= 0; depth--)
      if (!this.#rebalance(this.#branches[depth] as Branch, this.#steps[depth] as number)) break;
    while (this.#root instanceof Branch && this.#root.children.length === 1)
      this.#root = this.#root.children[0] as Node;
    this.#index = -1;
  }

  /** Removes an empty child, or joins a sparse one with a sibling. @returns whether to continue with the parent. */
  #rebalance(branch: Branch, step: number): boolean {
    const child = branch.children[step] as Node;
    if (child.size === 0) {
      if (branch.children.length > 1) branch.remove(step);
      return true;
    }
    if (!child.isSparse) return false;
    return this.#join(branch, step) || this.#join(branch, step - 1);
  }

  /** Joins a child with the next one if they fit into one. */
  #join(branch: Branch, step: number): boolean {
    const left = branch.children[step];
    const right = branch.children[step + 1];
    if (left === undefined || right === undefined) return false;
    if (left instanceof Branch && right instanceof Branch) {
      const bound = branch.boundOf(step + 1);
      if (!left.canJoin(right, bound)) return false;
      (this.#ownChild(branch, step) as Branch).join(right, bound);
    } else {
      if (!(left as Page).canJoin(right as Page)) return false;
      (this.#ownChild(branch, step) as Page).join(right as Page);
    }
    branch.remove(step + 1);
    branch.sizes[step] = (branch.sizes[step] as number) + right.size;
    branch.size += right.size;
    return true;
  }

  /** All versions from a key on, or all. */
  walk(key?: Uint8Array): Walk {
    return new Walk(this.#root, key);
  }

  /** Number of keys before this one. */
  rank(key: Uint8Array): number {
    let node = this.#root;
    let before = 0;
    while (node instanceof Branch) {
      const step = node.indexOf(key);
      for (let i = 0; i < step; i++) before += node.sizes[i] as number;
      node = node.children[step] as Node;
    }
    const index = node.search(key);
    return before + (index < 0 ? -1 - index : index);
  }

  /** The key at this position; the inverse of `rank`. */
  keyAt(rank: number): Uint8Array | undefined {
    return this.at(rank)?.keyBytes;
  }

  /** The version at this position. It is valid until the tree changes. */
  at(rank: number): Version | undefined {
    if (rank < 0 || rank >= this.size) return undefined;
    let node = this.#root;
    let left = rank;
    while (node instanceof Branch) {
      let step = 0;
      for (; left >= (node.sizes[step] as number); step++) left -= node.sizes[step] as number;
      node = node.children[step] as Node;
    }
    return node.at(left);
  }
}

function capacityOf(node: Node): number {
  return node instanceof Branch ? node.children.reduce((sum, child) => sum + capacityOf(child), 0) : node.capacity;
}

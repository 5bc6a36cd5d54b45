import { invariant } from '@lolraft/raft-core';
import { Branch, type Node } from './branch.js';
import { commonLength } from './bytes.js';
import type { Span } from './encode-version.js';
import { MAX_PAGE_BYTES, Page } from './page.js';
import { Version } from './version.js';
import { Walk } from './walk.js';

const NOWHERE = new Page({});

/**
 * One version of each key, in the order of keys: a B+ tree whose leaves are pages of bytes. So a million keys are some
 * ten thousand objects, and the garbage collector has little to look at.
 *
 * Only the tree that owns a node may change it. `clone` takes all nodes from both trees: whoever changes one then
 * copies it first. A node that no tree has any more is collected as any object is. So no memory is used again while
 * somebody reads it.
 */
export class VersionTree {
  #owner: object = {};
  #root: Node;
  /** The way to the key that was sought last: branches, and which child of each. */
  readonly #branches: Branch[] = [];
  readonly #steps: number[] = [];
  #depth = 0;
  #leaf = NOWHERE;
  /** See `Page.search`. */
  #index = -1;

  constructor(root?: Node) {
    this.#root = root ?? new Page(this.#owner);
  }

  /** Takes the same short time for every size; neither of the two sees the other change. */
  clone(): VersionTree {
    this.#owner = {};
    return new VersionTree(this.#root);
  }

  /** Number of keys. */
  get size(): number {
    return this.#root.size;
  }

  /** Valid until the tree changes. */
  get(key: Uint8Array): Version | undefined {
    let node = this.#root;
    while (node instanceof Branch) node = node.children[node.indexOf(key)] as Node;
    const index = node.search(key);
    return index < 0 ? undefined : node.at(index);
  }

  /** Bytes of memory, without versions that have some of their own. It looks at every page. */
  get capacity(): number {
    return capacityOf(this.#root);
  }

  /**
   * Looks for a key. `put` and `remove` are about it, until the next call of `seek`. The version is valid until the
   * tree changes.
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

  /** Goes to the place behind all keys, for `put` with one that comes there. @returns the last version, as `seek`. */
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

  /** The version that the key has from now on. */
  put(span: Span): void {
    this.#own();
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

  /** So many keys came to the page. */
  #count(keys: number): void {
    for (let i = 0; i < this.#depth; i++) {
      const branch = this.#branches[i] as Branch;
      const step = this.#steps[i] as number;
      branch.sizes[step] = (branch.sizes[step] as number) + keys;
      branch.size += keys;
    }
  }

  /** Makes the way to the key the tree's own. */
  #own(): void {
    if (this.#root.owner !== this.#owner) this.#root = this.#root.copy(this.#owner);
    let node = this.#root;
    for (let i = 0; i < this.#depth; i++) {
      const branch = node as Branch;
      this.#branches[i] = branch;
      node = this.#ownChild(branch, this.#steps[i] as number);
    }
    this.#leaf = node as Page;
  }

  /** @param branch is the tree's own. */
  #ownChild(branch: Branch, step: number): Node {
    const child = branch.children[step] as Node;
    return child.owner === this.#owner ? child : (branch.children[step] = child.copy(this.#owner));
  }

  /** @param key for which the page has no room. */
  #split(key: Uint8Array): void {
    const leaf = this.#leaf;
    // Keys that come in order leave full pages behind, and fill the next one too.
    const isLast = this.#index === -1 - leaf.size;
    const right = isLast ? new Page(this.#owner, MAX_PAGE_BYTES) : leaf.split(leaf.middle);
    const first = isLast ? key : right.at(0).keyBytes;
    const { bytes, keyAt, keyLength } = leaf.at(leaf.size - 1);
    const shared = commonLength(
      { bytes, start: keyAt, end: keyAt + keyLength },
      { bytes: first, start: 0, end: first.length },
    );
    // As much of it as tells it from the key before.
    this.#insert(this.#depth - 1, first.subarray(0, shared + 1), right);
  }

  /** Puts a node behind the one at which the way goes on from the branch of this depth. */
  #insert(depth: number, bound: Uint8Array, node: Node): void {
    if (depth < 0) {
      const root = Branch.above(this.#root, this.#owner);
      invariant(root.insert(1, bound, node), 'a new branch without room');
      this.#root = root;
      return;
    }
    const branch = this.#branches[depth] as Branch;
    const step = this.#steps[depth] as number;
    // What the node has was counted below the one that it was split from.
    branch.sizes[step] = (branch.sizes[step] as number) - node.size;
    branch.size -= node.size;
    if (branch.insert(step + 1, bound, node)) return;
    const { right, bound: middle } = branch.split(branch.children.length >>> 1);
    const place = step + 1 - branch.children.length;
    const hasRoom = place > 0 ? right.insert(place, bound, node) : branch.insert(step + 1, bound, node);
    invariant(hasRoom, 'half a branch without room');
    this.#insert(depth - 1, middle, right);
  }

  /** Removes the key, which was found. */
  remove(): void {
    this.#own();
    this.#leaf.remove(this.#index);
    this.#count(-1);
    for (let depth = this.#depth - 1; depth >= 0; depth--)
      if (!this.#tidy(this.#branches[depth] as Branch, this.#steps[depth] as number)) break;
    while (this.#root instanceof Branch && this.#root.children.length === 1)
      this.#root = this.#root.children[0] as Node;
    this.#index = -1;
  }

  /** Removes a child that is empty, or joins it with one beside it if both have little. @returns whether it did. */
  #tidy(branch: Branch, step: number): boolean {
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

  /** The key before which there are so many; the opposite of `rank`. */
  keyAt(rank: number): Uint8Array | undefined {
    return this.at(rank)?.keyBytes;
  }

  /** The version before which there are so many. Valid until the tree changes. */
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

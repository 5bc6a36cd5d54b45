import { invariant } from '@lolraft/raft-core/internal';
import { encodeKey } from './encode-version.js';
import { Page } from './page.js';

export const MAX_CHILDREN = 128;

export type Node = Page | Branch;

/** An inner node of the B+ tree. */
export class Branch {
  /** The tree that may change this branch; see `VersionTree`. */
  readonly owner: object;
  readonly children: Node[];
  /** The number of versions below each child. */
  readonly sizes: number[];
  /** For each child but the first, a separator: at most its first key, and above all keys of the previous child. */
  #bounds: Page;
  size: number;

  constructor(owner: object, children: Node[], sizes: number[], bounds: Page) {
    this.owner = owner;
    this.children = children;
    this.sizes = sizes;
    this.#bounds = bounds;
    this.size = 0;
    for (const size of sizes) this.size += size;
  }

  /** A branch with one child. */
  static above(child: Node, owner: object): Branch {
    return new Branch(owner, [child], [child.size], new Page(owner));
  }

  /** A copy for another owner. */
  copy(owner: object): Branch {
    return new Branch(owner, [...this.children], [...this.sizes], this.#bounds);
  }

  /** The index of the child whose range contains the key. */
  indexOf(key: Uint8Array): number {
    const at = this.#bounds.search(key);
    return at >= 0 ? at + 1 : -1 - at;
  }

  /** The separator before a child. @param index Must not be 0. */
  boundOf(index: number): Uint8Array {
    return this.#bounds.at(index - 1).keyBytes;
  }

  /** The separators, for writing. A copy of a branch shares them until it changes them. */
  get #ownBounds(): Page {
    if (this.#bounds.owner !== this.owner) this.#bounds = this.#bounds.copy(this.owner);
    return this.#bounds;
  }

  /** Inserts a child. @param index Must not be 0. @returns false if the branch is full, and must be split. */
  insert(index: number, bound: Uint8Array, child: Node): boolean {
    if (this.children.length >= MAX_CHILDREN || !this.#ownBounds.insert(index - 1, encodeKey(bound))) return false;
    this.children.splice(index, 0, child);
    this.sizes.splice(index, 0, child.size);
    this.size += child.size;
    return true;
  }

  /** Removes a child. The branch must have at least two children. */
  remove(index: number): void {
    this.#ownBounds.remove(Math.max(0, index - 1));
    this.children.splice(index, 1);
    this.size -= this.sizes[index] as number;
    this.sizes.splice(index, 1);
  }

  /** Moves the children from `index` on, which must not be 0, to a new branch. @returns it, and its separator. */
  split(index: number): { readonly right: Branch; readonly bound: Uint8Array } {
    const bound = this.boundOf(index);
    const bounds = this.#ownBounds.split(index);
    this.#bounds.remove(index - 1);
    const right = new Branch(this.owner, this.children.splice(index), this.sizes.splice(index), bounds);
    this.size -= right.size;
    return { right, bound };
  }

  /** Whether this branch has so few children that it should be joined with another branch. */
  get isSparse(): boolean {
    return 4 * this.children.length < MAX_CHILDREN;
  }

  /** Whether this branch and its right sibling fit into one. */
  canJoin(right: Branch, bound: Uint8Array): boolean {
    return (
      4 * (this.children.length + right.children.length) <= 3 * MAX_CHILDREN &&
      this.#bounds.canJoin(right.#bounds, bound.length)
    );
  }

  /** Appends the children of the right sibling. @param bound The separator of that sibling. */
  join(right: Branch, bound: Uint8Array): void {
    invariant(
      this.#ownBounds.insert(this.children.length - 1, encodeKey(bound)),
      'joined branches do not fit into one',
    );
    this.#ownBounds.join(right.#bounds);
    this.children.push(...right.children);
    this.sizes.push(...right.sizes);
    this.size += right.size;
  }
}

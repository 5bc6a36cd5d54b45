import { Branch, type Node } from './branch.js';
import type { Page } from './page.js';
import type { Version } from './version.js';

/** Iterates over the versions of a tree in key order. The tree must not change meanwhile; a clone of it may. */
export class Walk {
  /** The path from the root to the page. */
  readonly #branches: Branch[] = [];
  readonly #steps: number[] = [];
  #page: Page;
  #index: number;

  /** @param key The key to start at. Default: the first. */
  constructor(root: Node, key?: Uint8Array) {
    this.#page = this.#descend(root, key);
    const index = key === undefined ? 0 : this.#page.search(key);
    this.#index = index < 0 ? -1 - index : index;
  }

  #descend(from: Node, key?: Uint8Array): Page {
    let node = from;
    while (node instanceof Branch) {
      const step = key === undefined ? 0 : node.indexOf(key);
      this.#branches.push(node);
      this.#steps.push(step);
      node = node.children[step] as Node;
    }
    return node;
  }

  /** Valid until the tree changes; undefined at the end. */
  next(): Version | undefined {
    while (this.#index >= this.#page.size) if (!this.#nextPage()) return undefined;
    return this.#page.at(this.#index++);
  }

  #nextPage(): boolean {
    for (;;) {
      const branch = this.#branches.pop();
      const step = this.#steps.pop();
      if (branch === undefined || step === undefined) return false;
      const child = branch.children[step + 1];
      if (child === undefined) continue;
      this.#branches.push(branch);
      this.#steps.push(step + 1);
      this.#page = this.#descend(child);
      this.#index = 0;
      return true;
    }
  }
}

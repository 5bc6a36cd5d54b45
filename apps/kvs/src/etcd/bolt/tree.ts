import { PageKind } from './format.js';
import { type BoltEntry, OpenPage } from './open-page.js';
import type { PageRow } from './page-row.js';

/**
 * Writes a B+ tree in key order. A page is written when the next entry does not fit. So each level has one open page,
 * however large the tree is, and a branch follows its children.
 */
export class BoltTree {
  readonly #row: PageRow;
  /** The open page of each level, the leaf first. */
  readonly #levels: OpenPage[];

  constructor(row: PageRow) {
    this.#row = row;
    this.#levels = [new OpenPage(PageKind.Leaf, row.isMeasured)];
  }

  add(entry: BoltEntry, flags = 0): void {
    const leaf = this.#roomAt(0, entry.key.length + entry.valueLength);
    leaf.addEntry(entry, flags);
  }

  /** @returns the open page of this level, with free space for so many bytes. */
  #roomAt(level: number, bytes: number): OpenPage {
    const page = (this.#levels[level] ??= new OpenPage(PageKind.Branch, this.#row.isMeasured));
    if (!page.hasRoom(bytes)) this.#close(page, level);
    return page;
  }

  #close(page: OpenPage, level: number): void {
    const { firstKey } = page;
    const number = this.#row.add(page);
    page.clear();
    this.#roomAt(level + 1, firstKey.length).addChild(firstKey, number);
  }

  /** Call it once. @returns the number of the root page; 0 if the tree is empty and has no page. */
  end(): number {
    for (let level = 0; ; level++) {
      const page = this.#levels[level] as OpenPage;
      if (page.isEmpty) return 0;
      if (level === this.#levels.length - 1) return this.#row.add(page);
      this.#close(page, level);
    }
  }
}

import { PageKind } from './format.js';
import { type BoltEntry, PageBuilder } from './page-builder.js';
import type { PageWriter } from './page-writer.js';

/**
 * Writes a B+ tree in key order. A page is written when the next entry does not fit. So each level has one open page,
 * however large the tree is, and a branch follows its children.
 */
export class BoltTree {
  readonly #writer: PageWriter;
  /** The open page of each level, the leaf first. */
  readonly #levels: PageBuilder[];

  constructor(writer: PageWriter) {
    this.#writer = writer;
    this.#levels = [new PageBuilder(PageKind.Leaf, writer.isDryRun)];
  }

  add(entry: BoltEntry, flags = 0): void {
    const leaf = this.#pageFor(0, entry.key.length + entry.valueLength);
    leaf.addEntry(entry, flags);
  }

  /** @returns the open page of this level, with free space for this many bytes. */
  #pageFor(level: number, bytes: number): PageBuilder {
    const page = (this.#levels[level] ??= new PageBuilder(PageKind.Branch, this.#writer.isDryRun));
    if (!page.fits(bytes)) this.#close(page, level);
    return page;
  }

  #close(page: PageBuilder, level: number): void {
    const { firstKey } = page;
    const number = this.#writer.add(page);
    page.clear();
    this.#pageFor(level + 1, firstKey.length).addChild(firstKey, number);
  }

  /** Call it once. @returns the number of the root page; 0 if the tree is empty and has no page. */
  end(): number {
    for (let level = 0; ; level++) {
      const page = this.#levels[level] as PageBuilder;
      if (page.isEmpty) return 0;
      if (level === this.#levels.length - 1) return this.#writer.add(page);
      this.#close(page, level);
    }
  }
}

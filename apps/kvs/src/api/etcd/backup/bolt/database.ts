import { setImmediate } from 'node:timers/promises';
import { WorkBudget, type Stepwise } from '@lolraft/app/parts';
import { runInBackground } from '../background.js';
import { HEAD_BYTES, IS_BUCKET, PAGE_BYTES, PageKind, writeHeader, writeMeta, writeNumber } from './format.js';
import type { BoltEntry } from './page-builder.js';
import { PageWriter } from './page-writer.js';
import { BoltTree } from './tree.js';

export interface BoltBucket {
  readonly name: string;
  /** Returns the same entries on each call, in key order. */
  readonly entries: () => Iterable<BoltEntry>;
}

/** The cost of finding and adding an entry, as the bytes that can be copied in the same time. */
const ENTRY_BYTES = 1024;
const FREE_LIST = 2;
/** The pages before the trees: two meta pages and the free list. */
const FIRST_PAGES = 3;

/**
 * Streams a bbolt database of any size, without a file. Its first pages point to the trees that follow, so all entries
 * are visited twice: the first pass only measures them.
 */
export class BoltDatabase {
  readonly #buckets: readonly BoltBucket[];
  readonly #root: number;
  readonly #pages: number;

  private constructor(buckets: readonly BoltBucket[], root: number, pages: number) {
    this.#buckets = buckets;
    this.#root = root;
    this.#pages = pages;
  }

  /** Yields to the event loop regularly. @param buckets At least one, sorted by name. */
  static async of(buckets: readonly BoltBucket[]): Promise<BoltDatabase> {
    const writer = new PageWriter(FIRST_PAGES, true);
    const root = await runInBackground(writeTrees(buckets, writer));
    return new BoltDatabase(buckets, root, writer.next);
  }

  get bytes(): number {
    return this.#pages * PAGE_BYTES;
  }

  /** Yields to the event loop regularly. */
  async *chunks(): AsyncGenerator<Buffer, void, undefined> {
    yield this.#firstPages();
    const writer = new PageWriter(FIRST_PAGES, false);
    for (const work = writeTrees(this.#buckets, writer); work.next().done !== true; ) {
      const chunks = writer.take();
      yield* chunks;
      // One chunk takes about as long as the event loop may be blocked.
      if (chunks.length > 0) await setImmediate();
    }
    yield* writer.end();
  }

  #firstPages(): Buffer {
    const first = Buffer.alloc(FIRST_PAGES * PAGE_BYTES);
    const meta = { root: this.#root, freeList: FREE_LIST, pages: this.#pages };
    for (const page of [0, 1]) writeMeta(first, page * PAGE_BYTES, page, meta);
    writeHeader(first, FREE_LIST * PAGE_BYTES, { page: FREE_LIST, kind: PageKind.FreeList, count: 0, overflow: 0 });
    return first;
  }
}

/** @returns the root page of the tree of buckets. */
function* writeTrees(buckets: readonly BoltBucket[], writer: PageWriter): Stepwise<number> {
  const budget = new WorkBudget();
  const roots: number[] = [];
  for (const { entries } of buckets) {
    const tree = new BoltTree(writer);
    for (const entry of entries()) {
      tree.add(entry);
      if (budget.spend(ENTRY_BYTES + entry.valueLength)) yield;
    }
    roots.push(tree.end());
  }
  const all = new BoltTree(writer);
  for (const [i, { name }] of buckets.entries()) all.add(bucketEntry(name, roots[i] ?? 0), IS_BUCKET);
  return all.end();
}

function bucketEntry(name: string, root: number): BoltEntry {
  return {
    key: Buffer.from(name),
    valueLength: root === 0 ? 2 * HEAD_BYTES : HEAD_BYTES,
    writeValue: (target, at) => {
      const counter = 0;
      const end = writeNumber(target, writeNumber(target, at, root), counter);
      if (root === 0) writeHeader(target, end, { page: 0, kind: PageKind.Leaf, count: 0, overflow: 0 });
    },
  };
}

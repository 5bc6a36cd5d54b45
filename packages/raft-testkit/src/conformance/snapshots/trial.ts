import {
  crc32c,
  type ListedSnapshot,
  type OpenOptions,
  type SavedSnapshot,
  type SnapshotName,
  type SnapshotOwner,
  type SnapshotStore,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { testCase, type ConformanceCase } from '../case.js';
import { check, equal, sameBytes } from '../checks.js';
import { MIB } from '../../aids/bytes.js';
import { cut, join, nextName, OWNER, textOf } from './samples.js';
import type { SnapshotFactory, SnapshotFixture } from './suite.js';

/** A snapshot store under test, on its own fixture. */
export class Trial {
  readonly factory: SnapshotFactory;
  readonly fixture: SnapshotFixture;
  readonly #stores = new Set<SnapshotStore>();
  store!: SnapshotStore;

  private constructor(factory: SnapshotFactory, fixture: SnapshotFixture) {
    this.factory = factory;
    this.fixture = fixture;
  }

  static case(factory: SnapshotFactory, title: string, body: (trial: Trial) => Promise<void>): ConformanceCase {
    return testCase(title, () => Trial.run(factory, body), 120_000);
  }

  static async run(factory: SnapshotFactory, body: (trial: Trial) => Promise<void>): Promise<void> {
    const fixture = await factory.create();
    const trial = new Trial(factory, fixture);
    try {
      trial.store = await trial.openAnother();
      await body(trial);
    } finally {
      for (const store of trial.#stores) await store.close();
      await fixture.destroy();
    }
  }

  /** Opens another store on the same fixture. */
  async openAnother(): Promise<SnapshotStore> {
    const store = await this.fixture.open();
    this.#stores.add(store);
    return store;
  }

  async reopen(): Promise<void> {
    await this.store.close();
    this.store = await this.openAnother();
  }

  /** Crashes the store and opens a new one. */
  async crash(crash: (store: SnapshotStore) => Promise<void>): Promise<void> {
    await crash(this.store);
    this.#stores.delete(this.store);
    this.store = await this.openAnother();
  }

  async put(bytes: Uint8Array, put: PutOptions = {}): Promise<SavedSnapshot> {
    const { owner = OWNER, name = nextName(), chunk = 64 * 1024 } = put;
    const writer = await this.store.create(owner, name);
    equal(writer.offset, 0, 'the offset of a new writer');
    await writeAll(writer, bytes, chunk);
    const saved = await writer.commit();
    const expected = { tag: saved.tag, size: bytes.length, checksum: crc32c(bytes) };
    equal(saved, expected, 'the result of commit');
    return saved;
  }

  async get(tag: SnapshotTag, options: OpenOptions = {}, store = this.store): Promise<Uint8Array> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of store.open(tag, options)) {
      check(chunk.length <= MIB, `a chunk of ${chunk.length} bytes`);
      chunks.push(chunk);
    }
    return join(chunks);
  }

  async verify(tag: SnapshotTag, bytes: Uint8Array, what: string, store = this.store): Promise<void> {
    const read = await this.get(tag, {}, store);
    check(read.length === bytes.length, `${what}: ${read.length} bytes were read, ${bytes.length} written`);
    check(sameBytes(read, bytes), `${what}: the bytes read differ from those written`);
  }

  async list(owner: SnapshotOwner = OWNER, store = this.store): Promise<ListedSnapshot[]> {
    const listed: ListedSnapshot[] = [];
    for await (const each of store.list(owner)) listed.push(each);
    const tags = listed.map(({ tag }) => textOf(tag));
    equal(new Set(tags).size, tags.length, 'tags that are listed, each once');
    return listed;
  }

  async expectComplete(owner: SnapshotOwner, saved: readonly SavedSnapshot[], what: string): Promise<void> {
    const listed = await this.list(owner);
    const shown = listed.filter(({ partial }) => !partial).map(({ tag, size }) => [textOf(tag), size]);
    equal(shown.sort(), saved.map(({ tag, size }) => [textOf(tag), size]).sort(), `${what}: the complete snapshots`);
  }

  /**
   * Checks that every complete snapshot is one of `written`. An interrupted commit may or may not have taken effect.
   */
  async expectCompleteAmong(written: readonly Uint8Array[], what: string): Promise<void> {
    for (const { tag, partial } of await this.list()) {
      if (partial) continue;
      const read = await this.get(tag);
      check(
        written.some((bytes) => sameBytes(read, bytes)),
        `${what}: the bytes read differ from those written`,
      );
    }
  }

  /** Checks that at most `count` partial snapshots are left, and that they can be deleted. */
  async expectPartials(owner: SnapshotOwner, count: number, what: string): Promise<void> {
    const partials = (await this.list(owner)).filter(({ partial }) => partial);
    check(partials.length <= count, `${what}: ${partials.length} partial ones are listed`);
    for (const { tag } of partials) await this.store.delete(owner, tag);
    equal((await this.list(owner)).filter(({ partial }) => partial).length, 0, `${what}: partial ones after delete`);
  }
}

interface PutOptions {
  readonly owner?: SnapshotOwner;
  readonly name?: SnapshotName;
  readonly chunk?: number;
}

export async function writeAll(writer: SnapshotWriter, bytes: Uint8Array, chunk = 64 * 1024): Promise<void> {
  let withChecksum = false;
  for (const piece of cut(bytes, chunk)) {
    await (withChecksum ? writer.write(piece, crc32c(piece)) : writer.write(piece));
    withChecksum = !withChecksum;
  }
}

import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { type GroupId, groupId } from '@lolraft/raft-core';
import { gauge, refusal } from '@lolraft/raft-testkit';
import { A, AB, bootstrapWrite, dump, entries, N1, snapshotAt, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { WalStorage } from '../src/index.js';
import { QUIET, sizeOf } from './support/damaged-store.js';
import { copyStore } from './support/folder.js';

const KIB = 1024;

describe('the files of the log', function () {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  let log: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
    log = path.join(directory, 'log');
  });
  afterEach(() => folder.remove());

  const open = (segmentBytes: number): Promise<WalStorage> => WalStorage.open(directory, { ...QUIET, segmentBytes });

  /** Appends and compacts, so that little of what it has written is live; returns the last index. */
  async function churn(storage: WalStorage, group: GroupId, from: number, rounds: number): Promise<number> {
    let last = from;
    for (let round = 0; round < rounds; round++) {
      await storage.write([{ group, entries: [entries(last + 1, 10, 1, KIB)] }]);
      last += 10;
      await storage.write([snapshotAt(group, last - 5, 1, last - 5)]);
    }
    return last;
  }

  it('are deleted as the log is compacted', async () => {
    const storage = await open(256 * KIB);
    await storage.write([bootstrapWrite(A)]);
    let largest = 0;
    let last = 0;
    for (let i = 0; i < 20; i++) {
      last = await churn(storage, A, last, 20);
      largest = Math.max(largest, await sizeOf(log));
    }
    // 4 MB went through it.
    expect(largest).to.be.below(1200 * KIB);
    const state = await dump(storage);
    await storage.close();
    const again = await open(256 * KIB);
    expect(await dump(again)).to.equal(state);
    await again.close();
  });

  it('can be deleted without forgetting removed groups', async () => {
    const storage = await open(256 * KIB);
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    await storage.removeGroup(AB);
    const [first] = await readdir(log);
    await churn(storage, A, 0, 60);
    expect(await readdir(log), 'the file that the removal was in').to.not.include(first);
    await storage.close();
    const again = await open(256 * KIB);
    expect((await again.load()).removed).to.deep.equal([AB]);
    await again.close();
  });

  it('are not pinned by quiet groups, whose live entries are rewritten', async () => {
    let storage = await open(256 * KIB);
    const quiet = Array.from({ length: 40 }, (_, i) => groupId(`quiet-${i}`));
    await storage.write([
      bootstrapWrite(A),
      ...quiet.map((group, i) => ({ ...bootstrapWrite(group), notes: Uint8Array.of(i) })),
    ]);
    let last = 0;
    // Their entries lie scattered over all the first files.
    for (const [i, group] of quiet.entries()) {
      await storage.write([{ group, entries: [entries(1, 3, 1, 200), entries(4, 2, 1, 200)] }]);
      if (i % 3 === 0) await storage.write([{ group, truncateFrom: 5, hardState: { term: 7, votedFor: N1 } }]);
      if (i % 5 === 0) await storage.write([snapshotAt(group, 2, 1, 2)]);
      last = await churn(storage, A, last, 5);
    }
    const before = JSON.parse(await dump(storage)) as unknown[];
    let largest = 0;
    for (let i = 0; i < 12; i++) {
      last = await churn(storage, A, last, 30);
      largest = Math.max(largest, await sizeOf(log));
      // All entries survive a crash at any time, wherever they have moved.
      const copy = path.join(folder.path, `copy-${i}`);
      await copyStore(directory, copy);
      const state = await dump(storage);
      const crashed = await WalStorage.open(copy, { ...QUIET, segmentBytes: 256 * KIB });
      expect(await dump(crashed)).to.equal(state);
      await crashed.close();
      if (i % 4 === 3) {
        await storage.close();
        storage = await open(256 * KIB);
        expect(await dump(storage)).to.equal(state);
      }
    }
    expect(largest).to.be.below(2000 * KIB);
    const after = JSON.parse(await dump(storage)) as unknown[];
    // The first group is the one that was not quiet.
    const ofQuiet = (parts: unknown[]): unknown[] => parts.slice(3);
    expect(ofQuiet(after)).to.deep.equal(ofQuiet(before));
    await storage.close();
  });

  it('reads find their entries while these are moved and their old files deleted', async () => {
    const storage = await open(64 * KIB);
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    await storage.write([{ group: AB, entries: [entries(1, 50, 1, 100)] }]);
    const first = (await readdir(log)).sort()[0];
    let isMoved = false;
    let last = 0;
    while (!isMoved) {
      const reads = [1, 20, 50].map((from) => storage.read(AB, from, 50, 10_000));
      last = await churn(storage, A, last, 1);
      for (const read of reads) expect((await read).lastIndex).to.equal(50);
      isMoved = (await readdir(log)).sort()[0] !== first;
    }
    await storage.close();
  });

  it('hold the right entries if one write moves and truncates them', async () => {
    const storage = await open(64 * KIB);
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    await storage.write([{ group: AB, entries: [entries(1, 60, 1, 100)] }]);
    const terms = Array.from({ length: 60 }, () => 1);
    let term = 1;
    const rewriteEnd = (): Parameters<WalStorage['write']>[0][number] => {
      const from = 61 - (++term % 50 || 1);
      terms.fill(term, from - 1);
      const hardState = { term, votedFor: undefined };
      return { group: AB, hardState, truncateFrom: from, entries: [entries(from, 61 - from, term, 100)] };
    };
    const first = (await readdir(log)).sort()[0];
    for (let last = 0; (await readdir(log)).sort()[0] === first; last += 10) {
      await storage.write([rewriteEnd(), { group: A, entries: [entries(last + 1, 10, 1, KIB)] }]);
      await storage.write([rewriteEnd(), snapshotAt(A, last + 10, 1, last + 10)]);
      const batch = await storage.read(AB, 1, 60, 1 << 20);
      expect(terms.map((_, i) => batch.term(i + 1))).to.deep.equal(terms);
    }
    const state = await dump(storage);
    await storage.close();
    const again = await open(64 * KIB);
    expect(await dump(again)).to.equal(state);
    await again.close();
  });

  it('a segment head with ten thousand groups does not block the event loop for long', async () => {
    let storage = await open(64 * KIB);
    const groups = Array.from({ length: 10_000 }, (_, i) => groupId(`g${i}`));
    const bootstrapWrites = [A, ...groups].map((group) => bootstrapWrite(group));
    for (let i = 0; i < bootstrapWrites.length; i += 1000) await storage.write(bootstrapWrites.slice(i, i + 1000));
    let last = 0;
    for (let round = 0; round < 2; round++) {
      const newest = async (): Promise<string | undefined> => (await readdir(log)).sort().at(-1);
      const before = await newest();
      const { stallMs } = await gauge(async () => {
        for (; (await newest()) === before; last += 100)
          await storage.write([{ group: A, entries: [entries(last + 1, 100, 1, KIB)] }]);
      });
      expect(stallMs).to.be.below(100);
    }
    await storage.close();
    storage = await open(64 * KIB);
    expect((await storage.load()).groups.length).to.equal(10_001);
    await storage.close();
  });

  it('a damaged entry affects no others until its segment must be emptied, which stops the store', async () => {
    const storage = await open(64 * KIB);
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    await storage.write([{ group: AB, entries: [entries(1, 5, 1, 100)] }]);
    await storage.write([{ group: A, entries: [entries(1, 5, 1, 100)] }]);
    const { open: openFile } = await import('node:fs/promises');
    const file = await openFile(path.join(log, (await readdir(log)).sort()[0] ?? ''), 'r+');
    const bytes = await file.readFile();
    const at = bytes.indexOf(Buffer.from(entries(3, 1, 1, 100).bytes)) + 80;
    await file.write(Buffer.from([(bytes[at] ?? 0) ^ 1]), 0, 1, at);
    await file.close();
    await refusal(storage.read(AB, 1, 5, 10_000), 'CORRUPTION');
    await churn(storage, A, 5, 8);
    expect((await storage.read(A, 84, 85, 10_000)).count).to.equal(2);
    await refusal(storage.read(AB, 1, 5, 10_000), 'CORRUPTION');
    const { message } = await refusal(churn(storage, A, 85, 60), 'STORAGE_FAILED');
    expect(message).to.match(/group ab: segment 1 of the log is damaged/);
    expect((await readdir(log)).length).to.be.below(6);
    await storage.close();
    await refusal(open(64 * KIB), 'CORRUPTION');
  });
});

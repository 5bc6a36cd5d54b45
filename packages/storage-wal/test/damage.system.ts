import { copyFile, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { A, AB, bootstrapWrite, dump, entries, N1, N2, snapshotAt } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { WalStorage } from '../src/index.js';
import { DamagedStore, endOfLog, type Opened, QUIET, spread } from './support/damaged-store.js';
import { copyStore } from './support/folder.js';

const SECTOR = 512;

const refusedForDamage = (opened: Opened): boolean => 'error' in opened && opened.error.code === 'CORRUPTION';

function expectRefusal(opened: Opened, what: string): void {
  expect(refusedForDamage(opened), `${what}: ${JSON.stringify(opened).slice(0, 300)}`).to.equal(true);
  if ('error' in opened)
    expect(opened.error.message, what).to.match(
      /If more than one node is damaged .* remove nothing.*\[DAMAGED_DIRECTORY (n1|ID)\]|Put each back/,
    );
}

/** Every kind of change; the last write is longer than a few sectors, and was acknowledged after the last mark. */
const WRITES: Parameters<typeof DamagedStore.make>[0] = [
  [bootstrapWrite(A), bootstrapWrite(AB)],
  [{ group: A, entries: [entries(1, 20, 1, 100)] }],
  [A, AB].map((group) => ({ group, entries: [entries(group === A ? 21 : 1, 5)] })),
  [{ group: A, truncateFrom: 18, entries: [entries(18, 4)] }],
  [snapshotAt(A, 10, 1, 7)],
  [{ group: AB, hardState: { term: 4, votedFor: N2 } }],
  [{ group: AB, notes: Uint8Array.of(1, 2, 3), entries: [entries(6, 2, 4)] }],
  [{ group: A, entries: [entries(22, 1)] }],
  [{ group: A, entries: [entries(23, 30, 1, 100)] }],
];

describe('a damaged directory opens with all its data or not at all', function () {
  let store: DamagedStore;
  before(async () => {
    store = await DamagedStore.make(WRITES, 4);
  });
  after(() => store.remove());

  const isIntact = (opened: Opened): boolean => 'state' in opened && opened.state === store.last.after;

  it('the identity: a flipped byte anywhere', async () => {
    const { length } = await store.bytesOf('identity');
    for (const offset of spread(50, 0, length)) expectRefusal(await store.flip('identity', offset), `byte ${offset}`);
    expectRefusal(await store.openWith('identity', () => Buffer.alloc(0)), 'empty');
    expectRefusal(await store.openWith('identity', () => Buffer.alloc(100_000)), 'large');
    expectRefusal(await store.openWith('identity', () => undefined), 'missing');
  });

  it('the mark: damage to one copy loses nothing, and damage to both is refused', async () => {
    for (const copy of [0, 4096]) {
      for (let at = 0; at < 24; at++)
        expect(isIntact(await store.flip('mark', copy + at)), `byte ${copy + at}`).to.equal(true);
      expect(
        isIntact(await store.openWith('mark', (bytes) => bytes.fill(0, copy, Math.min(copy + 4096, bytes.length)))),
      ).to.equal(true);
    }
    expectRefusal(await store.openWith('mark', (bytes) => bytes.fill(0)), 'both copies');
    expectRefusal(await store.openWith('mark', () => Buffer.alloc(0)), 'empty');
    expectRefusal(await store.openWith('mark', () => undefined), 'missing');
  });

  it('the log: a flipped byte anywhere, even in the last write, which no mark covers', async () => {
    const { file, to } = store.last;
    for (const write of store.writes)
      for (const offset of spread(40, write.from, write.to))
        expectRefusal(await store.flip(file, offset), `byte ${offset} of ${to}`);
    for (let offset = 0; offset < 64; offset += 7) expectRefusal(await store.flip(file, offset), `preamble, ${offset}`);
  });

  it('the log: a range of zeros in a write that others follow, and in one that the mark covers', async () => {
    for (const write of store.writes.slice(0, -1)) {
      const zeroed = await store.openWith(write.file, (bytes) => bytes.fill(0, write.from, write.to));
      expectRefusal(zeroed, `bytes ${write.from} to ${write.to}`);
    }
    const copy = await store.copy();
    expect(await store.open(copy)).to.deep.equal({ state: store.last.after });
    const marked = await DamagedStore.make(WRITES, WRITES.length - 1);
    const { file, from, to } = marked.writes.at(-2) ?? marked.last;
    expectRefusal(await marked.openWith(file, (bytes) => bytes.subarray(0, from)), 'cut off');
    expectRefusal(await marked.openWith(file, (bytes) => bytes.fill(0, from)), `zeros from ${from}, to ${to}`);
    await marked.remove();
  });

  it('the log: only a torn last write is discarded', async () => {
    const { file, from, to, before } = store.last;
    for (const offset of [...spread(60, from, to), to - 1]) {
      const torn = await store.openWith(file, (bytes) => bytes.subarray(0, offset));
      expect(torn, `the file ends at ${offset}`).to.deep.equal({ state: before });
      const zeros = await store.openWith(file, (bytes) => bytes.fill(0, offset));
      expect(zeros, `zeros from ${offset} on`).to.deep.equal({ state: before });
    }
    // Sectors may arrive in any order.
    for (let sector = Math.ceil(from / SECTOR) * SECTOR; sector + SECTOR <= to; sector += SECTOR) {
      const missing = await store.openWith(file, (bytes) => bytes.fill(0, sector, sector + SECTOR));
      expect(missing, `sector at ${sector}`).to.deep.equal({ state: before });
      const alone = await store.openWith(file, (bytes) => bytes.fill(0, from, sector).fill(0, sector + SECTOR));
      expect(alone, `nothing but the sector at ${sector}`).to.deep.equal({ state: before });
    }
  });

  it('a write that replaces a torn write survives the next two restarts', async () => {
    const { file, from, to } = store.last;
    const copy = await store.copy();
    const other = path.join(copy, '..', 'torn');
    await rename(copy, other);
    const storageOf = (): Promise<WalStorage> => WalStorage.open(other, QUIET);
    await damageFile(path.join(other, file), (bytes) => bytes.fill(0, from, from + 2 * SECTOR));
    let storage = await storageOf();
    expect(storage.tornEnd).to.deep.equal({ file: path.join(other, file), offset: from });
    await storage.write([{ group: A, entries: [entries(23, 1, 1, 0)] }]);
    const state = await dump(storage);
    const end = await endOfLog(other);
    expect(end.offset).to.be.below(to);
    for (let start = 0; start < 2; start++) {
      await storage.close();
      storage = await storageOf();
      expect(storage.tornEnd).to.equal(undefined);
      expect(await dump(storage)).to.equal(state);
    }
    await storage.close();
    await rm(other, { recursive: true });
  });
});

describe('a torn write that is longer than the preallocated space', () => {
  it('leaves nothing behind', async () => {
    const options = { ...QUIET, segmentBytes: 64 * 1024 };
    const long = await DamagedStore.make(
      [[bootstrapWrite(A)], [{ group: A, entries: [entries(1, 40, 1, 10_000)] }]],
      1,
      options,
    );
    const copy = await long.copy();
    const { file, from, before } = long.last;
    await damageFile(path.join(copy, file), (bytes) => bytes.fill(0, from, from + 2 * SECTOR));
    expect(await long.open(copy)).to.deep.equal({ state: before });
    const storage = await WalStorage.open(copy, options);
    expect(storage.tornEnd).to.equal(undefined);
    await storage.close();
    await long.remove();
  });
});

describe('the mark of a log', () => {
  let store: DamagedStore;
  afterEach(() => store.remove());

  /** Opens a copy without its last write. */
  async function withoutLastWrite(directory: string, from: number): Promise<Opened> {
    const copy = `${directory}-copy`;
    await copyStore(directory, copy);
    const { file } = await endOfLog(copy);
    await damageFile(path.join(copy, file), (bytes) => bytes.subarray(0, from));
    const opened = await store.open(copy);
    await rm(copy, { recursive: true });
    return opened;
  }

  it('covers each write after a delay and on close, so a log that lost the write is refused', async () => {
    store = await DamagedStore.make([[bootstrapWrite(A)]], 1);
    const directory = await store.copy();
    for (const markIntervalMs of [1, 3_600_000]) {
      const storage = await WalStorage.open(directory, { ...QUIET, markIntervalMs });
      const { offset } = await endOfLog(directory);
      const { lastIndex = 0 } = (await storage.load()).groups[0] ?? {};
      await storage.write([{ group: A, entries: [entries(lastIndex + 1, 5)] }]);
      if (markIntervalMs > 1) expect(await withoutLastWrite(directory, offset)).to.have.property('state');
      if (markIntervalMs > 1) await storage.close();
      let opened = await withoutLastWrite(directory, offset);
      while (!refusedForDamage(opened)) opened = await withoutLastWrite(directory, offset);
      expectRefusal(opened, `mark after ${markIntervalMs} ms`);
      await storage.close();
    }
  });
});

describe('a log of several segments', function () {
  let store: DamagedStore;
  let files: string[];
  const SHORT = { segmentBytes: 64 * 1024 };
  const appends: Parameters<typeof DamagedStore.make>[0] = [
    [bootstrapWrite(A), bootstrapWrite(AB)],
    ...Array.from({ length: 14 }, (_, i) => [
      { group: A, entries: [entries(i * 20 + 1, 20, 1, 1000)] },
      { group: AB, entries: [entries(i + 1, 1)] },
    ]),
  ];
  before(async () => {
    store = await DamagedStore.make(appends, 2, SHORT);
    files = await store.files(/^log\/.*log$/);
    expect(files.length).to.be.at.least(4);
  });
  after(() => store.remove());

  it('opens with all its data if it is undamaged', async () => {
    expect(await store.open(await store.copy())).to.deep.equal({ state: store.last.after });
  });

  it('is refused if a segment is missing, empty or truncated', async () => {
    for (const [i, file] of files.entries()) {
      const isLast = i === files.length - 1;
      const length = (await store.bytesOf(file)).findLastIndex((byte) => byte !== 0);
      if (!isLast) expectRefusal(await store.openWith(file, () => undefined), `${file} is missing`);
      if (!isLast) expectRefusal(await store.openWith(file, () => Buffer.alloc(0)), `${file} is empty`);
      expectRefusal(await store.openWith(file, (bytes) => bytes.fill(0, 64, 1000)), `${file} has lost its beginning`);
      if (!isLast)
        expectRefusal(await store.openWith(file, (bytes) => bytes.subarray(0, length / 2)), `half of ${file}`);
    }
  });

  it('is refused if a vote at the end of a segment is missing', async () => {
    const notes = new Uint8Array(3000).fill(7);
    const votes: Parameters<typeof DamagedStore.make>[0] = Array.from({ length: 30 }, (_, i) => [
      { group: A, hardState: { term: i + 2, votedFor: N1 }, notes },
    ]);
    // The entry prevents the segment's deletion.
    const voted = await DamagedStore.make(
      [[bootstrapWrite(A)], [{ group: A, entries: [entries(1, 1)] }], ...votes],
      1,
      SHORT,
    );
    const vote = voted.writes.findLast(({ file }) => file !== voted.last.file) ?? voted.last;
    expect(vote.file).to.not.equal(voted.last.file);
    expectRefusal(await voted.openWith(vote.file, (bytes) => bytes.fill(0, vote.from)), 'the vote is gone');
    await voted.remove();
  });

  it('is refused if two segments were swapped, or one is a copy of another', async () => {
    const [first = '', second = '', third = ''] = files;
    const copy = await store.copy();
    await copyFile(path.join(copy, second), path.join(copy, third));
    expectRefusal(await store.open(copy), 'a copy');
    await copyFile(path.join(copy, first), path.join(copy, second));
    expectRefusal(await store.open(copy), 'another copy');
  });

  it('refuses a segment of another store, even as the last one', async () => {
    const other = await DamagedStore.make(
      [
        [bootstrapWrite(A), bootstrapWrite(AB)],
        [{ group: A, entries: [entries(1, 3)], hardState: { term: 2, votedFor: N1 } }],
      ],
      1,
    );
    const [foreignFile = ''] = await other.files(/^log\/.*log$/);
    const bytes = await other.bytesOf(foreignFile);
    for (const file of files) expectRefusal(await store.openWith(file, () => bytes), file);
    await other.remove();
  });

  it('a flipped byte anywhere', async () => {
    for (const file of files) {
      const end = (await store.bytesOf(file)).findLastIndex((byte) => byte !== 0);
      for (const offset of spread(25, 0, end))
        expectRefusal(await store.flip(file, offset), `byte ${offset} of ${file}`);
    }
  });

  it('recovers from a crash at any point while creating a segment', async () => {
    const beginning = store.writes.findLastIndex(({ from }) => from === 0);
    const cut = await DamagedStore.make(appends.slice(0, beginning + 1), 2, SHORT);
    const { file, to, before } = cut.last;
    for (const offset of [...spread(30, 0, to), to - 1]) {
      const copy = await cut.copy();
      await damageFile(path.join(copy, file), (bytes) => bytes.subarray(0, offset));
      expect(await cut.open(copy), `the file ends at ${offset}`).to.deep.equal({ state: before });
      expect(await cut.open(copy), 'once more').to.deep.equal({ state: before });
      await rm(copy, { recursive: true });
    }
    await cut.remove();
  });
});

async function damageFile(file: string, change: (bytes: Buffer) => Buffer): Promise<void> {
  await writeFile(file, change(await readFile(file)));
}

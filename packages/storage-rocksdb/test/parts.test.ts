import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { type EntryBatch, groupId, type GroupId } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import { A, bootstrapWrite, entries, N1, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { HardStateFile } from '../src/files/hard-state-file.js';
import { RocksSpaceGuard } from '../src/files/space.js';
import { checkTables } from '../src/files/table-check.js';
import { checkWriteAheadLogs } from '../src/files/wal-check.js';
import { RocksStorage } from '../src/index.js';
import { BlockIndex } from '../src/log/block-index.js';
import { Garbage } from '../src/log/garbage.js';
import { blockKey, groupPrefix, parseKey, recordKey, STORE_KEY } from '../src/log/keys.js';
import { BLOCK_BYTES, packBlocks } from '../src/log/pack.js';
import { QUIET } from './support/damaged-store.js';
import { copyFolder } from './support/folder.js';

describe('keys', () => {
  it('are read back, and sort by group, then by index', () => {
    const groups = ['0', 'a', 'b', 'a-', 'a0', 'aa', 'aaa', 'z'.repeat(63)].map(groupId);
    const indexes = [0, 1, 255, 256, 2 ** 32 - 1, 2 ** 32, 2 ** 40, Number.MAX_SAFE_INTEGER];
    const keys: Buffer[] = [STORE_KEY];
    for (const group of groups) {
      const prefix = groupPrefix(group);
      keys.push(recordKey(prefix));
      expect(parseKey(recordKey(prefix))).to.deep.equal({ kind: 'record', group });
      for (const last of indexes) {
        for (const epoch of [0, 1, 2 ** 32 - 1]) {
          keys.push(blockKey(prefix, last, epoch));
          expect(parseKey(blockKey(prefix, last, epoch))).to.deep.equal({ kind: 'block', group, last, epoch });
        }
      }
    }
    expect([...keys].sort((a, b) => a.compare(b))).to.deep.equal(keys);
  });

  it('are rejected if malformed', () => {
    const sound = blockKey(groupPrefix(A), 7, 0);
    for (const key of [
      Buffer.from([1]),
      Buffer.from([1, 9, 97]),
      Buffer.from([2]),
      sound.subarray(0, -1),
      Buffer.concat([sound, sound]),
    ]) {
      expect(parseKey(key)).to.equal(undefined);
    }
    sound[2] = 0;
    expect(parseKey(sound)).to.equal(undefined);
  });
});

describe('the index of blocks', () => {
  it('behaves as a list under appends, truncations and compactions', () => {
    let state = 7;
    const random = (below: number): number => {
      state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
      return (state >>> 8) % below;
    };
    const index = new BlockIndex(0);
    let model: { first: number; last: number; lastTerm: number; bytes: number; epoch: number }[] = [];
    let next = 1;
    for (let step = 0; step < 4000; step++) {
      const choice = random(20);
      if (choice < 15) {
        const block = { last: next + random(5), lastTerm: random(9), bytes: random(1000), epoch: random(3) };
        index.push(block);
        model.push({ first: next, ...block });
      } else if (choice < 17 && model.length > 1) {
        const from = 1 + random(model.length - 1);
        index.dropFrom(from);
        model.length = from;
      } else if (choice < 19) {
        const before = random(model.length + 1);
        index.dropBefore(before);
        model = model.slice(before);
      } else if (random(20) === 0) {
        const base = next + random(100);
        index.reset(base);
        model = [];
        next = base + 1;
      }
      const tail = model.at(-1);
      if (tail !== undefined) next = tail.last + 1;
      expect(index.length).to.equal(model.length);
      if (model.length === 0) continue;
      const at = random(model.length);
      const found = {
        first: index.first(at),
        last: index.last(at),
        lastTerm: index.lastTerm(at),
        bytes: index.bytes(at),
        epoch: index.epoch(at),
      };
      expect(found).to.deep.equal(model[at]);
      expect(index.find(found.first)).to.equal(at);
      expect(index.find(found.last)).to.equal(at);
      expect(index.find(next)).to.equal(model.length);
    }
  });
});

describe('blocks', () => {
  const sizes = (batches: EntryBatch[]) => packBlocks(batches).map((block) => [block.firstIndex, block.count]);

  it('join small batches and cut large ones, and lose nothing', () => {
    const each = 52 + 1000;
    const fit = Math.floor(BLOCK_BYTES / each);
    expect(sizes([])).to.deep.equal([]);
    expect(sizes([entries(1, 0)])).to.deep.equal([]);
    expect(sizes([entries(1, 3), entries(4, 1), entries(5, 2)])).to.deep.equal([[1, 6]]);
    expect(sizes([entries(1, fit * 2 + 1, 1, 1000)])).to.deep.equal([
      [1, fit],
      [fit + 1, fit],
      [2 * fit + 1, 1],
    ]);
    const large = entries(5, 1, 1, 2 * BLOCK_BYTES);
    expect(sizes([entries(1, 4), large, entries(6, 2)])).to.deep.equal([
      [1, 4],
      [5, 1],
      [6, 2],
    ]);
    const batches = [entries(1, 300, 1, 2000), entries(301, 1, 1, 9), entries(302, 500, 2, 1500)];
    const packed = packBlocks(batches);
    expect(
      Buffer.concat(packed.map(({ bytes }) => bytes)).equals(Buffer.concat(batches.map(({ bytes }) => bytes))),
    ).to.equal(true);
    for (const block of packed) expect(block.byteLength).to.be.at.most(BLOCK_BYTES);
    expect(packed.length).to.be.below(8);
  });

  it('a batch that fits is not copied', () => {
    const batch = entries(1, 10);
    expect(packBlocks([batch])[0]?.bytes.buffer).to.equal(batch.bytes.buffer);
  });
});

describe('garbage', () => {
  it('is taken in order, each block once', () => {
    const garbage = new Garbage();
    const prefix = groupPrefix(A);
    for (let last = 1; last <= 5; last++) garbage.add(last, 0);
    expect(garbage.take(prefix, 2)).to.deep.equal([blockKey(prefix, 1, 0), blockKey(prefix, 2, 0)]);
    garbage.add(6, 1);
    expect(garbage.length).to.equal(4);
    expect(garbage.take(prefix, 100).at(-1)).to.deep.equal(blockKey(prefix, 6, 1));
    expect(garbage.take(prefix, 100)).to.deep.equal([]);
  });
});

describe('files', function () {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  beforeEach(async () => {
    folder = await temporaryFolder();
  });
  afterEach(() => folder.remove());

  const STORE = '0123456789abcdef'.repeat(2) as never;

  it('the hard state file grows, reuses slots, and keeps everything', async () => {
    const file = path.join(folder.path, 'hardstate');
    await HardStateFile.create(file, STORE);
    let states = await HardStateFile.open(file, STORE);
    const name = (i: number): GroupId => groupId(`g${i}`);
    const slot = (i: number) => ({
      group: name(i),
      state: 'live' as const,
      hardState: { term: i, votedFor: i % 2 === 0 ? N1 : undefined },
      bound: { index: i * 3, term: i },
    });
    await states.commit(Array.from({ length: 10 }, (_, i) => slot(i)));
    const small = (await readFile(file)).length;
    await states.commit(Array.from({ length: 90 }, (_, i) => slot(i + 10)));
    const large = (await readFile(file)).length;
    expect(large).to.be.above(small);
    await states.commit(Array.from({ length: 50 }, (_, i) => ({ group: name(i), state: 'free' as const })));
    await states.commit(Array.from({ length: 50 }, (_, i) => slot(i + 200)));
    // Writing a hard state needs no space: the file does not grow, and has no holes to fill.
    expect((await readFile(file)).length).to.equal(large);
    await Promise.all([50, 51, 52].map((i) => states.commit([{ group: name(i), bound: { index: 999, term: 9 } }])));
    await states.close();
    states = await HardStateFile.open(file, STORE);
    expect(states.slots()).to.have.length(100);
    expect(states.get(name(0))).to.equal(undefined);
    expect(states.get(name(51)))
      .to.include({ state: 'live' })
      .and.to.deep.include({ bound: { index: 999, term: 9 }, hardState: { term: 51, votedFor: undefined } });
    expect(states.get(name(249))?.hardState).to.deep.equal({ term: 249, votedFor: undefined });
    await states.close();
  });

  it('the space guard refreshes before it refuses, and counts the bytes written meanwhile', async () => {
    const ample = new RocksSpaceGuard(folder.path, 0);
    await ample.admit(1000);
    expect(ample.admit(1000), 'known to have free space').to.equal(undefined);
    const error = await refusal(ample.admit(Number.MAX_SAFE_INTEGER / 8) ?? Promise.resolve(), 'STORAGE_FULL');
    expect(error.message).to.include(folder.path);
    expect(ample.isShort).to.equal(true);
    await ample.admit(1000);
  });

  it('a write-ahead log of records that span blocks: torn at its end, damaged before it', async () => {
    const live = path.join(folder.path, 'live');
    const storage = await RocksStorage.open(live, { ...QUIET, writeBufferBytes: 64 * 1024 * 1024 });
    await storage.write([bootstrapWrite(A)]);
    for (const first of [1, 2, 3]) await storage.write([{ group: A, entries: [entries(first, 1, 1, 100_000)] }]);
    const copy = path.join(folder.path, 'copy');
    await copyFolder(live, copy);
    await storage.close();
    const database = path.join(copy, 'db');
    const name = (await readdir(database)).find((each) => each.endsWith('.log')) ?? '';
    const file = path.join(database, name);
    const intact = await readFile(file);
    const isValid = async (bytes: Buffer): Promise<boolean> => {
      await writeFile(file, bytes);
      return checkWriteAheadLogs(database, false).then(
        () => true,
        () => false,
      );
    };
    const changed = (change: (bytes: Buffer) => unknown): Buffer => {
      const bytes = Buffer.from(intact);
      change(bytes);
      return bytes;
    };
    expect(await isValid(intact)).to.equal(true);
    expect(await checkWriteAheadLogs(database, false), 'nothing is torn').to.equal(undefined);
    const lastStart = intact.length - 100_400;
    // Pages are lost within the last record. Its later fragments exist, but do not count as a new record.
    expect(await isValid(changed((bytes) => bytes.fill(0, lastStart + 8192, lastStart + 12_288)))).to.equal(true);
    expect(await isValid(intact.subarray(0, intact.length - 50_000))).to.equal(true);
    const torn = await checkWriteAheadLogs(database, false);
    expect(torn?.file).to.equal(file);
    expect(torn?.offset).to.be.within(lastStart, intact.length);
    const newer = path.join(database, '999999.log');
    await writeFile(newer, Buffer.alloc(0));
    expect((await checkWriteAheadLogs(database, false))?.file, 'a newer log without writes').to.equal(file);
    await writeFile(newer, intact);
    await refusal(checkWriteAheadLogs(database, false), 'CORRUPTION');
    await rm(newer);
    expect(await isValid(Buffer.concat([intact, Buffer.alloc(40_000)])), 'zeros behind the end').to.equal(true);
    expect(await checkWriteAheadLogs(database, false), 'zeros are no data').to.equal(undefined);
    for (const at of [20, 5000, 40_000, 100_000, lastStart - 20_000]) {
      expect(await isValid(changed((bytes) => bytes.writeUInt8(bytes.readUInt8(at) ^ 1, at))), `byte ${at}`).to.equal(
        false,
      );
      expect(await isValid(changed((bytes) => bytes.fill(0, at, at + 4096))), `zeros at ${at}`).to.equal(false);
    }
  });

  it('a table of the binary for Windows is checked too', async () => {
    const bytes = await readFile(new URL('../../test/fixtures/windows.sst', import.meta.url));
    const table = path.join(folder.path, '000004.sst');
    await writeFile(table, bytes);
    await checkTables(folder.path);
    await writeFile(table, bytes.fill(0, 20, 21));
    await refusal(checkTables(folder.path), 'CORRUPTION');
  });

  it('tables of many blocks are read as RocksDB wrote them', async () => {
    let storage = await RocksStorage.open(folder.path, QUIET);
    await storage.write([bootstrapWrite(A)]);
    for (let i = 0; i < 40; i++) await storage.write([{ group: A, entries: [entries(i * 50 + 1, 50, 1, 2000)] }]);
    await storage.close();
    storage = await RocksStorage.open(folder.path, QUIET);
    await storage.close();
    const database = path.join(folder.path, 'db');
    const tables = (await readdir(database)).filter((name) => name.endsWith('.sst'));
    expect(tables.length).to.be.above(1);
    await checkTables(database);
    const victim = path.join(database, tables[0] ?? '');
    const bytes = await readFile(victim);
    let found = 0;
    for (let at = 1000; at < 100_000; at += 9000) {
      const damaged = Buffer.from(bytes);
      damaged[at] = (damaged[at] ?? 0) ^ 16;
      await writeFile(victim, damaged);
      await refusal(checkTables(database), 'CORRUPTION');
      found++;
    }
    expect(found).to.be.above(5);
  });
});

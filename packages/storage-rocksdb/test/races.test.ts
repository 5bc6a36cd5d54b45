import { refusal } from '@lolraft/raft-testkit';
import path from 'node:path';
import { A, bootstrapWrite, dump, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { HardStateFile } from '../src/files/hard-state-file.js';
import { RocksStorage } from '../src/index.js';
import { GroupLog, type WritePlan } from '../src/log/group-log.js';
import { LowerBounds } from '../src/lower-bounds.js';
import { Database } from '../src/native/database.js';
import { QUIET } from './support/damaged-store.js';
import { copyFolder } from './support/folder.js';

const STORE = '0123456789abcdef'.repeat(2) as never;

/** Interleavings that are too rare to occur by chance. */
describe('races with a write', () => {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  const getAsIs = Reflect.get(Database.prototype, 'get');
  beforeEach(async () => {
    folder = await temporaryFolder();
  });
  afterEach(async () => {
    Database.prototype.get = getAsIs;
    await folder.remove();
  });

  it('a read finds its entries if their block is split before it is fetched', async () => {
    const storage = await RocksStorage.open(folder.path, QUIET);
    await storage.write([bootstrapWrite(A)]);
    await storage.write([{ group: A, entries: [entries(1, 10)] }]);
    let fetch = (): void => undefined;
    const held = new Promise<void>((resolve) => {
      fetch = resolve;
    });
    Database.prototype.get = async function (key) {
      Database.prototype.get = getAsIs;
      await held;
      return getAsIs.call(this, key);
    };
    const read = storage.read(A, 2, 4, 10_000);
    await storage.write([{ group: A, truncateFrom: 6, entries: [entries(6, 1)] }]);
    fetch();
    const batch = await read;
    expect([batch.firstIndex, batch.lastIndex]).to.deep.equal([2, 4]);
    await storage.close();
  });

  it('a bound is not raised past a truncation in progress', async () => {
    const file = path.join(folder.path, 'hardstate');
    await HardStateFile.create(file, STORE);
    const hardStates = await HardStateFile.open(file, STORE);
    const hardState = { term: 1, votedFor: undefined };
    await hardStates.commit([{ group: A, state: 'live', hardState, bound: { index: 20, term: 1 } }]);
    const log = new GroupLog(A);
    log.last = { index: 30, term: 1 };
    const bounds = new LowerBounds(hardStates, new Map([[A, log]]), 1000, () => undefined);
    const plan = { log, next: { hardState }, cut: { index: 7, term: 1 }, hasNewHardState: false } as WritePlan;
    bounds.beginTruncation([plan]);
    const change = bounds.changeFor(plan);
    expect(change?.bound).to.deep.equal({ index: 7, term: 1 });
    await hardStates.commit(change === undefined ? [] : [change]);
    await bounds.raise();
    expect(hardStates.get(A)?.bound).to.deep.equal({ index: 7, term: 1 });
    bounds.endTruncation();
    log.last = { index: 9, term: 1 };
    await bounds.raise();
    expect(hardStates.get(A)?.bound).to.deep.equal({ index: 9, term: 1 });
    await hardStates.close();
  });

  it('a queued bound does not cover entries that were truncated meanwhile', async () => {
    const file = path.join(folder.path, 'hardstate');
    await HardStateFile.create(file, STORE);
    const hardStates = await HardStateFile.open(file, STORE);
    const hardState = { term: 1, votedFor: undefined };
    await hardStates.commit([{ group: A, state: 'live', hardState, bound: { index: 20, term: 1 } }]);
    const log = new GroupLog(A);
    const bounds = new LowerBounds(hardStates, new Map([[A, log]]), 1000, () => undefined);
    log.last = { index: 30, term: 1 };
    const first = bounds.raise();
    log.last = { index: 40, term: 1 };
    // A slow disk: the second begins before the first is written.
    const second = bounds.raise();
    const plan = { log, next: { hardState }, cut: { index: 35, term: 1 }, hasNewHardState: false } as WritePlan;
    bounds.beginTruncation([plan]);
    expect(bounds.changeFor(plan)).to.equal(undefined);
    await Promise.all([first, second]);
    log.last = { index: 35, term: 1 };
    bounds.endTruncation();
    expect(hardStates.get(A)?.bound.index).to.be.at.most(35);
    await hardStates.close();
  });

  it('a concurrent write is refused, and does not affect the first', async () => {
    const storage = await RocksStorage.open(folder.path, QUIET);
    await storage.write([bootstrapWrite(A)]);
    const first = storage.write([{ group: A, entries: [entries(1, 10)] }]);
    await refusal(storage.write([{ group: A, entries: [entries(11, 10)] }]), 'INTERNAL');
    await refusal(storage.removeGroup(A), 'INTERNAL');
    await first;
    await storage.write([{ group: A, entries: [entries(11, 10)] }]);
    expect((await storage.load()).groups[0]?.lastIndex).to.equal(20);
    await storage.close();
  });

  it('a compaction of more blocks than one write deletes takes full effect at once, and survives a crash', async () => {
    const live = path.join(folder.path, 'live');
    const storage = await RocksStorage.open(live, QUIET);
    await storage.write([bootstrapWrite(A)]);
    const { snapshot } = bootstrapWrite(A);
    for (let index = 1; index <= 2500; index++) await storage.write([{ group: A, entries: [entries(index, 1, 1, 0)] }]);
    if (snapshot === undefined) throw new Error('no record');
    await storage.write([{ group: A, snapshot: { ...snapshot, index: 2450, term: 1 }, compactTo: 2400 }]);
    const state = await dump(storage);
    await refusal(storage.read(A, 2400, 2401, 1000), 'CORRUPTION');
    const copy = path.join(folder.path, 'copy');
    await copyFolder(live, copy);
    const blocks = async (at: string): Promise<number> => {
      const database = await Database.open(path.join(at, 'db'), { createIfMissing: false, writeBufferBytes: 1 << 20 });
      let count = 0;
      for await (const page of database.scan(Buffer.from([1]), Buffer.from([2]))) count += page.length - 1;
      await database.close();
      return count;
    };
    const after = await RocksStorage.open(copy, QUIET);
    expect(await dump(after)).to.equal(state);
    await after.close();
    expect(await blocks(copy)).to.be.above(1000);
    // Two more writes delete the remaining blocks.
    const again = await RocksStorage.open(copy, QUIET);
    for (const index of [2501, 2502]) await again.write([{ group: A, entries: [entries(index, 1, 1, 0)] }]);
    await again.close();
    expect(await blocks(copy)).to.be.at.most(110);
    await storage.close();
  }).timeout(60_000);
});

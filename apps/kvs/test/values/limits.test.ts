import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { mock } from 'node:test';
import type { Command } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { imitateWindows, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { StateFolders } from '../../src/service/state-folders.js';
import { compact, del, put, txn } from '../support/requests.js';
import { stateBytes } from '../support/states.js';
import { Replica } from './support.js';

const SIZE = 2000;
const MIN_FREE = 50 * SIZE;
const LOG_RESERVE = 2 * MIN_FREE;

/** Leaves 400 of 1,000 values, spread over all segments. @returns a function that gives the free bytes of the disk. */
async function fragment(replica: Replica, freeBytes: number): Promise<() => number> {
  for (let i = 0; i < 1000; i++) replica.apply(put(`${i % 5}/${i % 7}/${i}`, `${i}`.padEnd(SIZE, '.')));
  await replica.checkpoint();
  const capacity = replica.diskBytes + freeBytes;
  const free = (): number => capacity - replica.diskBytes;
  mock.method(fs, 'statfsSync', () => ({ bavail: free(), frsize: 1 }));
  syncBuiltinESMExports();
  replica.options.minFreeBytes = MIN_FREE;
  replica.apply(del('2', '\0'));
  replica.apply(compact(replica.app.store.revision));
  return free;
}

describe('the limits of the files of values', function () {
  this.timeout(120_000);
  afterEach(() => {
    mock.restoreAll();
    syncBuiltinESMExports();
  });

  it("a rewrite that does not fit the disk runs in rounds, and leaves the log's reserve free", async () => {
    using replica = await Replica.start();
    const free = await fragment(replica, LOG_RESERVE + 100 * SIZE);
    const expected = stateBytes(replica.app.store);
    // The last round fits, so its old segments stay until a regular checkpoint.
    while (replica.diskBytes > 750 * SIZE) {
      await until(() => replica.app.wantsSnapshot() || replica.diskBytes <= 750 * SIZE, 'a round has ended');
      expect(free()).to.be.at.least(LOG_RESERVE);
      await replica.checkpoint();
    }
    await until(async () => {
      await replica.checkpoint();
      return replica.diskBytes < 500 * SIZE;
    }, 'the last round has ended');
    expect(stateBytes(replica.app.store).equals(expected)).to.equal(true);
  });

  it('a defragmentation frees space on a disk that is too full for the log', async () => {
    using replica = await Replica.start();
    const free = await fragment(replica, LOG_RESERVE - SIZE);
    for (let round = 0; round < 4; round++) {
      await replica.durable.defragment();
      await replica.checkpoint();
    }
    await replica.durable.defragment();
    expect(free()).to.be.above(LOG_RESERVE);
  });

  it('puts that keep large values are applied in steps', async () => {
    using replica = await Replica.start();
    const keys = ['a', 'b', 'c', 'd'];
    replica.apply(...keys.map((key) => put(key, key.repeat(100_000))));
    const touches = keys.map((key) => ({ ...put(key, ''), keepValue: true }));
    for (const commands of [touches, [txn([], touches)]] satisfies Command[][]) {
      const batch = commands.map((each) => ({ index: 2, term: 1, time: 0, payload: encodeCommand(each) }));
      const steps = replica.app.applyInSteps(batch);
      for (let isDone = false; !isDone; ) {
        const before = replica.diskBytes;
        isDone = steps.next().done === true;
        expect(replica.diskBytes - before).to.be.at.most(100_000);
      }
    }
  });

  it('groups that differ only in case are refused if they would share a folder', () => {
    using _ = imitateWindows();
    const folders = new StateFolders({ dataDir: 'data', storage: 'rocksdb', snapshots: 'snapshots' }, () => undefined);
    expect(folders.of('eu')?.path).to.equal(folders.of('eu')?.path);
    expect(() => folders.of('EU')).to.throw('the groups eu and EU differ only in case');
  });

  it('a start deletes only files of values from the folders of unknown groups', async () => {
    using replica = await Replica.start();
    replica.apply(put('large', 'x'.repeat(SIZE)));
    // The kill closes the files, as before a real start. On Windows, a deleted file can keep its name while it is
    // open.
    replica.kill();
    const root = path.dirname(replica.folder);
    fs.mkdirSync(path.join(root, 'other'));
    for (const name of ['notes.txt', 'other/app.db']) fs.writeFileSync(path.join(root, name), '');
    const settings = { dataDir: path.dirname(root), storage: 'wal', snapshots: 'snapshots' } as const;
    expect(replica.files).to.have.length(1);
    new StateFolders(settings, replica.options.onWarning).removeOthersThan({ groups: [] });
    expect(fs.readdirSync(root)).to.have.members(['notes.txt', 'other']);
  });
});

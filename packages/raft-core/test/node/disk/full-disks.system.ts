import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { StorageFullError } from '../../../src/model/errors.js';
import { ListApp, type NodeSettings, type SnapshotNode, watch } from '../../support/snapshot-cluster.js';
import { cluster, endAll, NEVER } from '../../support/snapshot-trial.js';
import { bytes } from '../../support/sum-app.js';

const RESERVE = 10_000_000;
const LARGE = 'x'.repeat(100_000);

/** Nodes whose storages have a reserve. A disk is unlimited until `free` has its free bytes. */
async function start(ids: readonly string[], settings: NodeSettings = {}) {
  const all = cluster(ids, { compaction: NEVER, ...settings });
  const free = new Map<SnapshotNode, number>();
  for (const node of all.nodes.values()) {
    const freeAfter = (size: number, share = 0): number => {
      const left = (free.get(node) ?? Infinity) - size;
      if (left < RESERVE * (1 - share)) throw new StorageFullError('full');
      return left;
    };
    node.storage.checkSpace = async (size) => void freeAfter(size);
    node.storage.before = (_what, writes) => {
      const size = writes.flatMap(({ entries = [] }) => entries).reduce((sum, { byteLength }) => sum + byteLength, 0);
      if (size > 0) free.set(node, freeAfter(size, writes[0]?.reserveShare));
      return undefined;
    };
  }
  const leader = await all.up();
  await all.clock.advance(5_000);
  return { all, leader, free };
}

describe('nodes with full disks (rule 17)', () => {
  afterEach(endAll);

  it('accept writes when space returns, also if the group of the refused entries has stopped', async () => {
    const { all, leader } = await start(['a'], { others: { other: new ListApp() } });
    leader.storage.before = () =>
      new Promise((_resolve, reject) => all.clock.setTimer(5_000, () => reject(new StorageFullError('full'))));
    watch(leader.host!.group('other').write(bytes('one')));
    await all.clock.settle();
    leader.storage.before = () => undefined;
    watch(leader.host!.stopGroup('other'));
    await all.until('the disk is full', () => leader.host!.diskFull);
    await all.until('the disk has space', () => !leader.host!.diskFull);
    await all.write(leader, LARGE);
  });

  it('count a command once against the budget, also if the app prepares its entry', async () => {
    const app = Object.assign(new ListApp(), { prepareEntry: (payload: Uint8Array) => payload });
    const { all, leader, free } = await start(['a'], { app });
    free.set(leader, RESERVE);
    await all.write(leader, 'one');
    const writes = Array.from({ length: 300 }, () => watch(leader.group.write(bytes('x'.repeat(960)))));
    await all.until('all have ended', () => writes.every(({ ending }) => ending !== 'open'));
    expect(writes.filter(({ ending }) => ending === 'done')).to.have.length(256);
  });

  it('keep their reserve for small commands while only the leader has space', async () => {
    const { all, leader, free } = await start(['a', 'b', 'c']);
    for (const node of all.nodes.values()) if (node !== leader) free.set(node, RESERVE);
    const writes = [];
    for (let i = 0; i < 100; i++) {
      writes.push(watch(leader.group.write(bytes(LARGE))));
      await all.clock.advance(100);
    }
    await all.write(leader, 'delete');
    expect(writes.at(-1)?.ending).to.equal('STORAGE_FULL');
    await all.clock.advance(10_000);
    free.clear();
    await all.clock.advance(1_000);
    await all.write(leader, LARGE);
  });

  for (const who of ['all', 'followers'])
    it(`commit only small commands with a short election timeout, if ${who} are full`, async () => {
      const timing = { heartbeatInterval: 20, electionTimeoutMin: 100, electionTimeoutMax: 200 };
      const { all, leader, free } = await start(['a', 'b', 'c'], { timing, checkInterval: Infinity });
      const { term } = leader.group.status();
      for (const node of all.nodes.values()) if (who === 'all' || node !== leader) free.set(node, RESERVE);
      await all.write(leader, 'delete');
      expect(leader.group.status()).to.include({ role: 'leader', term });
      await all.clock.advance(5_000);
      const large = watch(leader.group.write(bytes(LARGE)));
      await all.until('it is refused', () => large.ending === 'STORAGE_FULL');
    });

  it('are not made the leader while the others have space', async () => {
    const { all, leader, free } = await start(['a', 'b', 'c']);
    const changed = watch(leader.group.changeMembership([{ type: 'prioritize', id: leader.id, priority: 1 }]));
    await all.until('it has the priority', () => changed.ending === 'done');
    const { term } = leader.group.status();
    free.set(leader, RESERVE);
    for (let i = 0; i < 120; i++) {
      for (const node of all.nodes.values()) watch(node.group.write(bytes('x'.repeat(2_000))));
      await all.clock.advance(1_000);
    }
    expect(leader.group.status().term).to.equal(term + 1);
    const transfer = watch((await all.leader()).group.transferLeadership(leader.id));
    await all.until('the transfer fails', () => transfer.ending === 'TRANSFER_FAILED');
    free.clear();
    await all.until('it leads again', () => leader.group.status().role === 'leader');
  }).timeout(60_000);
});

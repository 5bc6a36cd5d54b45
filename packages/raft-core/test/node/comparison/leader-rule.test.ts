import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { StorageFullError } from '../../../src/model/errors.js';
import type { SnapshotNode } from '../../support/snapshot-cluster.js';
import { bytes, SumApp } from '../../support/sum-app.js';
import {
  alarmed,
  alarms,
  appOf,
  cluster,
  down,
  end,
  isHealthy,
  readLocally,
  repairs,
  restart,
  start,
  sums,
  three,
} from '../../support/sum-cluster.js';

const SAME = { byMajority: false };
const CHANGED = { ...SAME, fee: 10 };
const hasStopped = (node: SnapshotNode): boolean => node.group.status().divergence?.repairing === true;
const savedBy = ({ snapshots }: SnapshotNode): string[] =>
  snapshots.paths.filter((path) => path.includes('0'.repeat(32)));

async function write(leader: SnapshotNode): Promise<void> {
  await cluster.write(leader, '1');
  await cluster.clock.advance(5000);
}

async function keep(target: SnapshotNode): Promise<string> {
  const { handlers, group } = await cluster.leader();
  const request = { type: 'transferLeadership', group: group.id, target: target.id, keep: true } as const;
  const ending = await end(handlers?.onCall(request, { signal: new AbortController().signal } as never));
  await cluster.clock.advance(10_000);
  return ending;
}

/** Returns the function that ends the fault. */
function refuseSnapshots(node: SnapshotNode): () => void {
  node.group.tuneCompaction({ retryMin: 60_000, retryMax: 60_000 });
  appOf(node).snapshot = () => expect.fail('no snapshot');
  return () => void Reflect.deleteProperty(appOf(node), 'snapshot');
}

/** Both followers run changed code, and wait. */
async function contested(): Promise<[SnapshotNode, SnapshotNode, SnapshotNode]> {
  const [leader, first, second] = await three(SAME);
  for (const node of [first, second]) await restart(node, CHANGED);
  await write(leader);
  return [leader, first, second];
}

/** No two voters agree. */
async function disputed(): Promise<[SnapshotNode, SnapshotNode, SnapshotNode]> {
  const nodes = await three(SAME);
  for (const [i, node] of nodes.entries()) appOf(node).sum = 10 * i;
  await write(nodes[0]);
  return nodes;
}

describe("rule 23: the leader's results are the reference", () => {
  afterEach(down);

  it('repairs a follower if a majority confirms the leader', async () => {
    const [leader, odd] = await three(SAME);
    appOf(odd).sum = 50;
    await write(leader);
    expect([alarmed(), sums()]).to.deep.equal([[`${odd.id} repairs`], [1, 1, 1]]);
  });

  it('defers the scan after a start while the node expects a new version', async () => {
    const large = { ...SAME, padding: 100_000 };
    const [leader, follower] = await three(large);
    // After so slow a scan, only a request causes another.
    appOf(leader).beforeDigest = () => new Promise((resolve) => cluster.clock.setTimer(500, resolve));
    const scansAfterWrite = async (): Promise<number> => {
      await write(leader);
      return appOf(leader).digests;
    };
    const before = await scansAfterWrite();
    const app = new SumApp(large);
    let expects = true;
    Object.assign(app.comparison, { expectsVersion: () => expects });
    await restart(follower, app);
    expect(await scansAfterWrite()).to.equal(before);
    expects = false;
    expect(await scansAfterWrite()).to.equal(before + 1);
  });

  it('deletes the saved state if the repair needs its space', async () => {
    const [leader, odd] = await three(SAME);
    odd.snapshots.before = (call) =>
      call === 'create' && savedBy(odd).length > 0 ? Promise.reject(new StorageFullError('full')) : undefined;
    appOf(odd).sum = 50;
    await write(leader);
    await cluster.until('the repair', () => repairs.length === 1);
    expect([savedBy(odd), sums()]).to.deep.equal([[], [1, 1, 1]]);
  });

  it('stops two followers that agree against the leader, and overwrites nothing', async () => {
    const nodes = await contested();
    await write(nodes[0]);
    expect(nodes.map((node) => appOf(node).sum)).to.deep.equal([2, 11, 11]);
    expect([nodes.map(hasStopped), nodes.some(isHealthy)]).to.deep.equal([[false, true, true], false]);
    expect(await readLocally(nodes[1])).to.equal('UNAVAILABLE');
  });

  it('refuses to remove the only replica that serves, until keep', async () => {
    const [leader] = await contested();
    const remove = () => end(leader.group.changeMembership([{ type: 'remove', id: leader.id }]));
    expect([await remove(), await keep(leader), await remove()]).to.deep.equal(['CHANGE_IN_PROGRESS', 'done', 'done']);
  });

  it('ends all alarms by a rollback of the followers', async () => {
    const nodes = await contested();
    for (const node of nodes.slice(1)) await restart(node, SAME);
    await cluster.clock.advance(5000);
    expect([nodes.every(isHealthy), sums()]).to.deep.equal([true, [1, 1, 1]]);
  });

  for (const how of ['crash', 'shutdown'])
    it(`keeps the leader's results over its ${how}, and lets it lead again`, async () => {
      const [leader] = await contested();
      if (how === 'shutdown') await cluster.write(leader, '1');
      const { sum } = appOf(leader);
      if (how === 'shutdown') await end(leader.host?.shutdown());
      await cluster.stop(leader.id);
      await cluster.clock.advance(8000);
      await start(leader.id, CHANGED);
      await cluster.clock.advance(10_000);
      expect([await cluster.leader(), appOf(leader).sum, isHealthy(leader)]).to.have.ordered.members([
        leader,
        sum,
        false,
      ]);
    });

  it('takes the snapshot at a shutdown although the last attempt has failed', async () => {
    const [leader, ...others] = await three(SAME);
    for (const node of others) await restart(node, CHANGED);
    const allow = refuseSnapshots(leader);
    await write(leader);
    allow();
    await restart(leader, CHANGED);
    expect([await readLocally(leader), appOf(leader).sum]).to.deep.equal(['done', 1]);
  });

  it('does not replace the saved state of a waiting replica at its restart', async () => {
    const [, waiting] = await contested();
    const saved = savedBy(waiting);
    await restart(waiting, { ...SAME, fee: 20 });
    await cluster.clock.advance(3000);
    expect([hasStopped(waiting), saved.length, savedBy(waiting)]).to.deep.equal([true, 1, saved]);
  });

  it('repairs a waiting replica once a majority confirms the leader', async () => {
    const [leader, odd, away] = await three(SAME);
    await cluster.stop(away.id);
    appOf(odd).sum = 50;
    await write(leader);
    expect([hasStopped(odd), appOf(odd).sum]).to.deep.equal([true, 51]);
    await start(away.id, SAME);
    await cluster.until('all are well', () => [leader, odd].every(isHealthy));
    expect(sums()).to.deep.equal([1, 1, 1]);
  });

  it('never repairs a former leader whose last results its successor has reported', async () => {
    const [former, ...others] = await three(SAME);
    appOf(former).sum = 50;
    await cluster.write(former, '1');
    cluster.cut(former.id);
    await cluster.clock.advance(8000);
    cluster.heal();
    await write(others.find(({ group }) => group.status().role === 'leader')!);
    expect([hasStopped(former), appOf(former).sum, repairs]).to.deep.equal([true, 51, []]);
  });

  it('confirms a copy in an idle group whose scan after a restart has inherited commands', async () => {
    const nodes = await three(SAME);
    const [leader, copy] = nodes;
    appOf(copy).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the repair', () => repairs.length === 1);
    await cluster.write(leader, '1');
    for (const { id } of nodes) await cluster.stop(id);
    for (const { id } of nodes) await start(id, SAME);
    expect(copy.group.consensusState.copiedAt).to.be.a('number');
    await cluster.until('the confirmation', () => copy.group.consensusState.copiedAt === undefined);
  });

  it('reports the acknowledged results before a transfer', async () => {
    const [leader, next] = await three(SAME);
    await restart(next, CHANGED);
    await cluster.clock.advance(3000);
    await cluster.write(leader, '1');
    await end(leader.group.transferLeadership(next.id));
    await cluster.clock.advance(10_000);
    expect(sums()).to.deep.equal([1, 1, 1]);
  });

  it('compares a snapshot from between a mark and its report', async () => {
    const options = { ...SAME, withState: false };
    const [leader, odd] = await three(options);
    cluster.lose = (_from, _to, { type }) => type === 'peerResponse';
    appOf(odd).sum = 50;
    const mark = leader.group.status().lastIndex + 2;
    await cluster.write(leader, '1');
    await cluster.until('the mark', () => odd.group.status().appliedIndex === mark);
    await end(odd.group.takeSnapshot());
    await restart(odd, options);
    await cluster.clock.advance(5000);
    expect([odd.group.status().snapshotIndex, hasStopped(odd)]).to.deep.equal([mark, true]);
  });

  for (const pause of [0, 5000])
    it(`sees no dispute in a node that changes its code between two marks, and is down for ${pause} ms`, async () => {
      const [leader, first, second] = await three(SAME);
      await restart(first, CHANGED);
      await cluster.clock.advance(5000);
      await cluster.write(leader, '1');
      await cluster.until('the write', () => appOf(second).sum === 1);
      await end(second.group.takeSnapshot());
      await cluster.stop(second.id);
      await cluster.write(leader, '1');
      await cluster.clock.advance(pause);
      await start(second.id, CHANGED);
      await cluster.clock.advance(8000);
      expect([leader, first, second].map((node) => appOf(node).sum)).to.deep.equal([2, 22, 12]);
      expect([first, second].every(hasStopped)).to.equal(true);
    });

  describe('keep', () => {
    for (const [role, position, sum] of [
      ['leader', 0, 2],
      ['waiting follower', 1, 22],
    ] as const)
      it(`gives all nodes the state of a ${role}, also after a crash of all`, async () => {
        const nodes = await contested();
        await write(nodes[0]);
        expect(await keep(nodes[position])).to.equal('done');
        expect([nodes.every(isHealthy), sums()]).to.deep.equal([true, [sum, sum, sum]]);
        expect(savedBy(nodes[1 - position]!)).to.have.length(1);
        for (const { id } of nodes) await cluster.stop(id);
        for (const { id } of nodes) await start(id, { ...SAME, fee: 7 });
        await cluster.clock.advance(8000);
        expect([nodes.every(isHealthy), sums()]).to.deep.equal([true, [sum, sum, sum]]);
      });

    it('reaches a node that was down, and refuses to keep one', async () => {
      const [leader, away] = await contested();
      await cluster.stop(away.id);
      expect([await keep(away), await keep(leader)]).to.deep.equal(['UNAVAILABLE', 'done']);
      await start(away.id, CHANGED);
      await cluster.clock.advance(5000);
      expect([isHealthy(away), sums()]).to.deep.equal([true, [1, 1, 1]]);
    });

    it('decides if no replica matches the log', async () => {
      const nodes = await three(SAME);
      await write(nodes[0]);
      for (const { id } of nodes) await cluster.stop(id);
      for (const { id } of nodes) await start(id, CHANGED);
      const leader = await cluster.leader();
      await cluster.until('all have stopped', () => nodes.every(hasStopped));
      await cluster.clock.advance(1000);
      expect(await keep(nodes.find((node) => node !== leader)!)).to.equal('done');
      expect(await end((await cluster.leader()).group.write(bytes('1')))).to.equal('done');
      expect(nodes.every(isHealthy)).to.equal(true);
    });
  });

  describe('unless the app is not deterministic', () => {
    it('keeps all nodes serving their own state over restarts, also if two agree later', async () => {
      const nodes = await disputed();
      appOf(nodes[2]).sum = 11;
      await write(nodes[0]);
      for (const node of nodes) await restart(node, SAME);
      await write(await cluster.leader());
      expect(nodes.map((node) => appOf(node).sum)).to.deep.equal([3, 13, 13]);
      expect([nodes.some(isHealthy), alarms.some(({ repairing }) => repairing)]).to.deep.equal([false, false]);
    });

    it('lets a waiting replica serve again if a late voter differs from both', async () => {
      const [leader, first, late] = await three(SAME);
      await cluster.stop(late.id);
      appOf(first).sum = 50;
      await write(leader);
      await start(late.id, CHANGED);
      await cluster.clock.advance(8000);
      expect([await readLocally(first), await readLocally(late), appOf(first).sum]).to.deep.equal(['done', 'done', 51]);
    });

    for (const version of [undefined, 2])
      it(`saves the state of a replica before it catches up from a snapshot${version ? ' in a new version' : ''}`, async () => {
        const nodes = await disputed();
        const [leader, late] = nodes;
        if (version) for (const node of nodes) Object.assign(appOf(node), { version });
        cluster.cut(late.id);
        await write(leader);
        await end(leader.group.compact());
        const allow = refuseSnapshots(late);
        cluster.heal();
        await cluster.clock.advance(8000);
        expect(appOf(late).sum).to.equal(11);
        allow();
        await cluster.until('the snapshot', () => appOf(late).sum === 2);
        expect(savedBy(late)).to.have.length(1);
      });

    it('needs only two results of an app that is known to read the clock', async () => {
      const nodes = await three(SAME);
      Object.assign(appOf(nodes[0]).comparison, { isRandom: async () => true });
      appOf(nodes[0]).sum = 50;
      await write(nodes[0]);
      expect([nodes.some(isHealthy), nodes.some(hasStopped)]).to.deep.equal([false, false]);
    });

    it('stops no replica in a new version before a majority has agreed', async () => {
      const nodes = await disputed();
      for (const [i, node] of nodes.entries()) Object.assign(appOf(node), { version: 2, sum: Math.min(i, 1) });
      await write(nodes[0]);
      expect([nodes.some(isHealthy), nodes.some(hasStopped)]).to.deep.equal([false, false]);
    });

    it('takes a snapshot at each shutdown in a new version before a majority has agreed', async () => {
      const nodes = await disputed();
      const [leader, follower] = nodes;
      const next = (): SumApp => Object.assign(new SumApp(SAME), { version: 2 });
      await restart(follower, next());
      await cluster.until('the start', () => appOf(follower).sum === 11);
      for (const [i, node] of nodes.entries()) Object.assign(appOf(node), { version: 2, sum: Math.min(i, 1) });
      await write(leader);
      await restart(follower, next());
      expect([await readLocally(follower), appOf(follower).sum]).to.deep.equal(['done', 2]);
    });

    for (const how of ['keep', 'a new version'])
      it(`applies the rule again after ${how}`, async () => {
        const nodes = await disputed();
        if (how === 'keep') await keep(nodes[0]);
        else for (const node of nodes) Object.assign(appOf(node), { version: 2, sum: 1 });
        appOf(nodes[1]).sum = 50;
        await write(nodes[0]);
        await cluster.clock.advance(5000);
        expect([nodes.every(isHealthy), sums()]).to.deep.equal([true, [2, 2, 2]]);
      });
  });
});

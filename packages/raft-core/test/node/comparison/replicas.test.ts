import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { type SnapshotNode, watch } from '../../support/snapshot-cluster.js';
import { bytes, SumApp, type SumAppOptions } from '../../support/sum-app.js';
import {
  alarmed,
  alarms,
  appOf,
  cluster,
  down,
  end,
  isHealthy,
  loseOffers,
  readLocally,
  repairs,
  restart,
  start,
  sums,
  three,
  up,
} from '../../support/sum-cluster.js';

/** The leader differs from one follower. The other follower is down, and will need the leader's snapshot. */
async function wrongLeaderWithSnapshot(): Promise<[SnapshotNode, SnapshotNode, SnapshotNode]> {
  const [leader, right, late] = await three();
  await cluster.stop(late.id);
  leader.group.tuneCompaction({ trailingEntries: 0 });
  appOf(leader).sum = 50;
  await cluster.write(leader, '1');
  await cluster.until('the dispute', () => !isHealthy(right));
  await end(leader.group.takeSnapshot());
  return [leader, right, late];
}

describe('the comparison of replicas', () => {
  afterEach(down);

  it('writes two entries after a write, and then lets the group become quiescent', async () => {
    const [leader] = await three();
    const before = leader.group.status().lastIndex;
    await cluster.write(leader, '1');
    await cluster.clock.advance(8000);
    cluster.sent.length = 0;
    await cluster.clock.advance(3000);
    expect(leader.group.status().lastIndex).to.equal(before + 3);
    expect(cluster.sent.filter(({ message }) => message.type !== 'hostBeat')).to.deep.equal([]);
    expect(alarms).to.deep.equal([]);
  });

  it('does not compare a lost response, but compares the results after the next check', async () => {
    const [leader, odd] = await three({ repair: false, withState: false });
    const app = appOf(odd);
    const lostResponse = bytes('lost');
    Object.assign(app.comparison, { lostResponse });
    const apply = app.apply.bind(app);
    app.apply = async (commands) => (await apply(commands)).map((each) => (app.sum === 1 ? lostResponse : each));
    await cluster.write(leader, '1');
    await cluster.clock.advance(2000);
    expect(alarmed()).to.deep.equal([]);
    app.sum = 50;
    await cluster.write(leader, '1');
    await cluster.clock.advance(2000);
    expect(alarmed()).to.deep.equal([odd.id]);
  });

  it('reports other results once, with their first index, and overwrites nothing by default', async () => {
    const [leader, odd] = await three({ repair: false, withState: false });
    await cluster.write(leader, '1');
    await cluster.clock.advance(2000);
    appOf(odd).sum = 50;
    const index = leader.group.status().lastIndex + 1;
    for (let i = 0; i < 3; i++) {
      await cluster.write(leader, '1');
      await cluster.clock.advance(2000);
    }
    expect(alarmed()).to.deep.equal([odd.id]);
    expect(odd.group.status().divergence).to.include({ index, repairing: false });
    expect([appOf(odd).sum, await readLocally(odd)]).to.deep.equal([53, 'done']);
  });

  for (const role of ['follower', 'leader']) {
    it(`rule 23: repairs a ${role} whose state alone differs, and keeps that state`, async () => {
      const [leader, follower] = await three({ respondsWithSum: false });
      const odd = role === 'leader' ? leader : follower;
      for (const round of [1, 2]) {
        await cluster.write(await cluster.leader(), '1');
        await cluster.clock.advance(100);
        appOf(odd).sum = 50;
        await cluster.until('the repair', () => repairs.length === round);
        expect(sums()).to.deep.equal([round, round, round]);
        await cluster.clock.advance(3000);
      }
      expect(alarmed()).to.deep.equal([`${odd.id} repairs`, `${odd.id} repairs`]);
      expect(isHealthy(odd)).to.equal(true);
      const kept = odd.snapshots.paths.filter((path) => path.includes(`/${'0'.repeat(32)}/`));
      expect(kept).to.have.length(1);
      expect(alarms[0]?.message).to.include(kept[0]?.replace(/\/[^/]*$/, ''));
      expect(new TextDecoder().decode(odd.snapshots.committed.get(kept[0] ?? ''))).to.include('50');
    });
  }

  it('rule 23: repairs from no snapshot that is older than the report', async () => {
    const [leader, odd] = await three();
    await cluster.write(leader, '1');
    await cluster.clock.advance(100);
    await end(leader.group.takeSnapshot());
    appOf(odd).sum = 50;
    await cluster.until('the repair', () => repairs.length === 1);
    const { snapshotIndex, lastIndex } = odd.group.status();
    expect([snapshotIndex, appOf(odd).installs]).to.deep.equal([lastIndex, [undefined, lastIndex]]);
  });

  it('puts the check of an idle group off while a follower fetches a snapshot, but not for a dead one', async () => {
    const [leader, restarted, late] = await three();
    await cluster.stop(late.id);
    leader.group.tuneCompaction({ trailingEntries: 0 });
    await cluster.write(leader, '1');
    await cluster.clock.advance(5_000);
    await end(leader.group.takeSnapshot());
    const { lastIndex } = leader.group.status();
    loseOffers();
    await start(late.id);
    await restart(restarted, {});
    await cluster.clock.advance(10_000);
    expect(leader.group.status().lastIndex).to.equal(lastIndex);
    await cluster.stop(late.id);
    await cluster.until('the mark and its report', () => leader.group.status().lastIndex === lastIndex + 2);
  });

  it('rule 23: serves no read, snapshot or backup until the repair', async () => {
    const [leader, odd] = await three();
    loseOffers();
    await cluster.write(leader, '1');
    await cluster.clock.advance(100);
    appOf(odd).sum = 50;
    await end(odd.group.takeSnapshot());
    const tag = odd.group.consensusState.snapshot.tag ?? new Uint8Array(0);
    await cluster.until('the alarm', () => !isHealthy(odd));
    await cluster.write(leader, '1');
    const backup = odd.group.readSnapshot(new AbortController().signal)[Symbol.asyncIterator]();
    const ends = [await readLocally(odd), await end(odd.group.takeSnapshot()), await end(backup.next())];
    expect(ends).to.deep.equal(['UNAVAILABLE', 'UNAVAILABLE', 'UNAVAILABLE']);
    if (leader.identity === undefined) throw new Error('the leader is down');
    const pull = { type: 'snapshotPull', tag, offset: 0, length: 10 } as const;
    odd.handlers?.onMessages(leader.identity, [{ group: odd.group.id, message: pull }]);
    await cluster.clock.advance(200);
    const served = cluster.sent.filter(({ from, message }) => from === odd.id && 'tag' in message);
    expect(served.map(({ message }) => message.type)).to.deep.equal(['snapshotGone']);
    expect(appOf(odd).sum).to.equal(50);
  });

  it('rule 23: offers no snapshot and takes no write as a leader that cannot hand over', async () => {
    const [leader, late] = (await up('abcde')) as [SnapshotNode, SnapshotNode];
    cluster.lose = (_from, _to, { type }) => type === 'timeoutNow';
    cluster.cut(late.id);
    leader.group.tuneCompaction({ trailingEntries: 0 });
    appOf(leader).sum = 50;
    await cluster.write(leader, '1');
    await end(leader.group.takeSnapshot());
    await cluster.until('the alarm', () => !isHealthy(leader));
    cluster.heal();
    cluster.sent.length = 0;
    if (late.identity === undefined) throw new Error('the follower is down');
    const { term } = leader.group.status();
    const needed = { type: 'snapshotReply', term, index: 1, status: 'needed', received: 0 } as const;
    leader.handlers?.onMessages(late.identity, [{ group: leader.group.id, message: needed }]);
    await cluster.clock.advance(3000);
    expect(leader.group.status().role).to.equal('leader');
    expect(await end(leader.group.write(bytes('1')))).to.equal('UNAVAILABLE');
    expect(cluster.sent.filter(({ message }) => message.type === 'snapshotOffer')).to.deep.equal([]);
  });

  it('rule 23: goes on with a repair after a restart, if its own snapshot has the difference', async () => {
    const [leader, odd] = await three();
    loseOffers();
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.clock.advance(100);
    await end(odd.group.takeSnapshot());
    await cluster.until('the alarm', () => !isHealthy(odd));
    await restart(odd, {});
    expect(await readLocally(odd)).to.equal('UNAVAILABLE');
    cluster.lose = () => false;
    await cluster.until('the repair', () => isHealthy(odd));
    await restart(odd, {});
    expect([await readLocally(odd), ...sums()]).to.deep.equal(['done', 1, 1, 1]);
  });

  it("rule 23: goes on with a repair after a crash between storing the peer's snapshot and installing it", async () => {
    const options = { respondsWithSum: false };
    const [leader, odd] = await three(options);
    loseOffers();
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the alarm', () => !isHealthy(odd));
    await cluster.write(leader, '1');
    await end(leader.group.takeSnapshot());
    let finishInstall: (() => void) | undefined;
    appOf(odd).beforeInstall = () => new Promise((resolve) => (finishInstall = resolve));
    cluster.lose = () => false;
    await cluster.until('the snapshot is stored', () => finishInstall !== undefined);
    const stopped = cluster.stop(odd.id);
    finishInstall?.();
    await stopped;
    await start(odd.id, options);
    await cluster.write(leader, '1');
    await cluster.until('the repair', () => repairs.length > 0);
    expect([await readLocally(odd), ...sums()]).to.deep.equal(['done', 3, 3, 3]);
  });

  for (const kind of ['state', 'results']) {
    it(`rule 23: goes on with a repair after a restart, if no later report confirms its other ${kind}`, async () => {
      const options = { respondsWithSum: kind === 'results', withState: kind === 'state' };
      const [leader, odd, away] = await three(options);
      await cluster.write(leader, '1');
      await cluster.clock.advance(3000);
      loseOffers();
      appOf(odd).sum = 50;
      await end(odd.group.takeSnapshot());
      await cluster.write(leader, '1');
      await cluster.until('the alarm', () => !isHealthy(odd));
      await cluster.stop(away.id);
      const reported = leader.group.status().lastIndex + 3;
      await cluster.write(leader, '1');
      await cluster.until('the next report', () => odd.group.status().commitIndex >= reported);
      // The finding of a scan is noted, so it needs no digest that a replay can compare.
      for (const format of ['', kind === 'state' ? 'next' : '']) {
        await restart(odd, { ...options, format });
        expect(await readLocally(odd)).to.equal('UNAVAILABLE');
        expect(odd.group.status().divergence).to.include({ repairing: true });
      }
      cluster.lose = () => false;
      await cluster.until('the repair', () => isHealthy(odd));
      expect([await readLocally(odd), appOf(odd).sum]).to.deep.equal(['done', 3]);
    });
  }

  it('ends a repair without a snapshot if the replay has the reported results', async () => {
    const options = {};
    const [leader, odd] = await three(options);
    loseOffers();
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the alarm', () => !isHealthy(odd));
    const reported = leader.group.status().lastIndex + 3;
    await cluster.write(leader, '1');
    await cluster.until('the next report', () => odd.group.status().commitIndex >= reported);
    await restart(odd, options);
    expect([await readLocally(odd), isHealthy(odd), appOf(odd).sum]).to.deep.equal(['done', true, 2]);
    await end(odd.group.takeSnapshot());
    await restart(odd, options);
    expect([await readLocally(odd), isHealthy(odd)]).to.deep.equal(['done', true]);
  });

  it('rule 23: ends no repair by a replay that is outvoted at an earlier mark', async () => {
    const options = { withState: false };
    const [leader, odd] = await three(options);
    loseOffers();
    const reported = leader.group.status().lastIndex + 3;
    await cluster.write(leader, '1');
    await cluster.until('the report', () => odd.group.status().commitIndex >= reported);
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the alarm', () => !isHealthy(odd));
    const changed = new SumApp(options);
    const apply = changed.apply.bind(changed);
    changed.apply = async (commands) =>
      (await apply(commands)).map((response) => (response[0] === bytes('1')[0] ? bytes('other') : response));
    await restart(odd, changed);
    expect(await readLocally(odd)).to.equal('UNAVAILABLE');
  });

  it('rule 23: overwrites nothing if no majority agrees, and repairs once one does', async () => {
    const [leader, odd, away] = await three();
    await cluster.stop(away.id);
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.clock.advance(5000);
    expect(alarmed()).to.deep.equal([leader.id, odd.id].sort());
    expect(alarms[0]?.message).to.include('no majority agrees');
    expect([appOf(leader).sum, appOf(odd).sum]).to.deep.equal([1, 51]);
    await start(away.id);
    await cluster.until('all are well', () => [leader, odd, away].every(isHealthy) && appOf(odd).sum === 1);
    expect(alarms.filter(({ repairing }) => repairing).map(({ node }) => node)).to.deep.equal([odd.id]);
  });

  it('rule 23: lets no copy of a replica outvote another one, also after a restart', async () => {
    const [leader, right, late] = await wrongLeaderWithSnapshot();
    for (let starts = 0; starts < 2; starts++) {
      await start(late.id);
      await cluster.clock.advance(10_000);
      expect([leader, right, late].map((node) => appOf(node).sum)).to.deep.equal([51, 1, 51]);
      await cluster.stop(late.id);
    }
    expect(alarms.filter(({ repairing }) => repairing)).to.deep.equal([]);
  });

  it('rule 23: gives a copy no vote if it leads', async () => {
    const [leader, right, late] = await wrongLeaderWithSnapshot();
    await start(late.id);
    await cluster.until('the copy', () => appOf(late).sum === 51);
    await end(leader.group.transferLeadership(late.id));
    expect((await cluster.leader()).id).to.equal(late.id);
    await cluster.write(late, '1');
    await cluster.clock.advance(10_000);
    expect([leader, right, late].map((node) => appOf(node).sum)).to.deep.equal([52, 2, 52]);
    expect(alarms.filter(({ repairing }) => repairing)).to.deep.equal([]);
  });

  it('rule 23: lets no copy of an outvoted leader without repair make a majority', async () => {
    const [leader, right, late] = await three({ repair: false });
    appOf(leader).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the alarm', () => !isHealthy(leader));
    await cluster.stop(late.id);
    leader.group.tuneCompaction({ trailingEntries: 0 });
    await cluster.write(leader, '1');
    await end(leader.group.takeSnapshot());
    await start(late.id, { repair: false });
    await cluster.clock.advance(10_000);
    expect(appOf(late).sum).to.equal(52);
    expect(right.group.status().divergence?.message).to.include('no majority agrees');
  });

  it('counts a copy once a majority has confirmed it, also after a restart', async () => {
    const [leader, first, second] = await three();
    for (const [i, odd] of [first, second].entries()) {
      appOf(odd).sum = 50;
      await cluster.write(leader, '1');
      await cluster.until('the repair', () => repairs.length === i + 1);
      await cluster.clock.advance(3000);
      await end(odd.group.takeSnapshot());
      await cluster.stop(odd.id);
      await start(odd.id);
    }
    await cluster.clock.advance(1000);
    expect(sums()).to.deep.equal([2, 2, 2]);
  });

  it('ends a dispute about results when a majority agrees, if the app compares no state', async () => {
    const options = { repair: false, withState: false };
    const [leader, odd, away] = await three(options);
    await cluster.stop(away.id);
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the dispute', () => !isHealthy(leader));
    await cluster.stop(odd.id);
    await start(odd.id, options);
    await cluster.write(await cluster.leader(), '1');
    await cluster.until('all are well', () => [leader, odd].every(isHealthy));
  });

  it('ends the alarm of a replay against an unconfirmed report when a majority agrees', async () => {
    const [leader, ...followers] = await three();
    appOf(leader).sum = 50;
    cluster.lose = (_from, _to, { type }) => type === 'peerResponse';
    await cluster.write(leader, '1');
    await cluster.until('the report', () => !followers.some(isHealthy));
    cluster.lose = () => false;
    await cluster.write(leader, '1');
    await cluster.until('the repair', () => repairs.includes(leader.id));
    await cluster.clock.advance(3000);
    const right = followers.find(({ group }) => group.status().role !== 'leader') ?? leader;
    await cluster.stop(right.id);
    await start(right.id);
    await cluster.clock.advance(5000);
    expect([isHealthy(right), ...sums()]).to.deep.equal([true, 2, 2, 2]);
  });

  it('leaves an idle group alone if votes were lost, and decides at the next write', async () => {
    const [leader, ...followers] = await three({ respondsWithSum: false });
    appOf(leader).sum = 50;
    cluster.lose = (_from, _to, { type }) => type === 'peerResponse';
    await cluster.write(leader, '1');
    await cluster.clock.advance(20_000);
    expect([appOf(leader).digests, followers.some(isHealthy)]).to.deep.equal([1, false]);
    cluster.lose = () => false;
    await cluster.write(leader, '1');
    await cluster.clock.advance(10_000);
    expect([followers.every(isHealthy), ...sums()]).to.deep.equal([true, 2, 2, 2]);
  });

  it('checks a state without a majority again when a voter connects', async () => {
    const [leader, odd, away] = await three({ respondsWithSum: false });
    cluster.cut(away.id);
    appOf(odd).sum = 50;
    await cluster.write(leader, '1');
    await cluster.until('the dispute', () => !isHealthy(leader));
    await cluster.clock.advance(5000);
    cluster.heal();
    if (away.identity === undefined) throw new Error('the follower is down');
    leader.handlers?.onPeerUp(away.identity);
    await cluster.clock.advance(10_000);
    expect(sums()).to.deep.equal([1, 1, 1]);
  });

  it('waits longer before each repair of code that differs for good', async () => {
    const [, odd] = await three();
    await restart(odd, { fee: 1 });
    const waits: number[] = [];
    for (let round = 1; round <= 4; round++) {
      await cluster.write(await cluster.leader(), '1');
      await cluster.until('the alarm', () => alarms.length === round);
      const since = cluster.clock.now();
      await cluster.until('the repair', () => repairs.length === round);
      waits.push(Math.round((cluster.clock.now() - since) / 1000));
    }
    expect(waits).to.deep.equal([0, 1, 2, 4]);
  });

  it('does not compare digests of different formats', async () => {
    const [leader, other] = await three();
    await restart(other, { format: 'next', respondsWithSum: false, padding: 1 });
    await cluster.write(leader, '1');
    await cluster.clock.advance(5000);
    expect(alarms).to.deep.equal([]);
  });

  it('scans a large state after a start or a new version, and after 100 times its last duration', async () => {
    const large = { padding: 100_000 };
    const [leader, other] = await three(large);
    appOf(leader).beforeDigest = () => new Promise((resolve) => cluster.clock.setTimer(200, resolve));
    const scansAfterWrite = async (): Promise<number> => {
      await cluster.write(leader, '1');
      await cluster.clock.advance(2000);
      return appOf(leader).digests;
    };
    expect([await scansAfterWrite(), await scansAfterWrite()]).to.deep.equal([1, 1]);
    await restart(other, large);
    await cluster.clock.advance(5000);
    expect(appOf(leader).digests).to.equal(2);
    appOf(leader).version++;
    expect([await scansAfterWrite(), await scansAfterWrite()]).to.deep.equal([3, 3]);
    await cluster.clock.advance(20_000);
    expect([appOf(leader).digests, await scansAfterWrite(), alarms]).to.deep.equal([3, 4, []]);
  });

  for (const respondsWithSum of [true, false])
    it(respondsWithSum ? 'reports results without waiting for a scan' : 'reports a long scan later', async () => {
      const nodes = await three({ respondsWithSum });
      const [leader, odd] = nodes;
      for (const node of nodes)
        appOf(node).beforeDigest = () => new Promise((resolve) => cluster.clock.setTimer(5000, resolve));
      appOf(odd).sum = 50;
      for (let i = 0; i < 2; i++) {
        await cluster.write(leader, '1');
        await cluster.clock.advance(2000);
      }
      expect(alarms).to.have.length(respondsWithSum ? 1 : 0);
      await cluster.until('the repair', () => repairs.length === 1);
      expect(sums()).to.deep.equal([2, 2, 2]);
    });

  it('says once that the state cannot be digested, and still compares the results', async () => {
    const [leader, odd] = await three();
    const failures: unknown[] = [];
    odd.host?.events.on('digestFailed', ({ error }) => failures.push(error));
    appOf(odd).beforeDigest = () => Promise.reject(new Error('no encoding'));
    for (const sum of [0, 50]) {
      appOf(odd).sum = sum;
      await cluster.write(leader, '1');
      await cluster.clock.advance(2000);
    }
    expect([failures.length, alarmed()]).to.deep.equal([1, [`${odd.id} repairs`]]);
  });

  describe('with their own log', () => {
    it('reports changed code at a replay, also of the writes just after a snapshot and before a shutdown', async () => {
      const options = { repair: false, withState: false };
      const [node] = await up('a', options);
      await cluster.write(node, '1');
      await end(node.group.takeSnapshot());
      await cluster.write(node, '1');
      await restart(node, options);
      await cluster.leader();
      expect(isHealthy(node)).to.equal(true);
      await restart(node, { ...options, fee: 1 });
      await cluster.leader();
      expect(node.group.status().divergence?.message).to.include('the replay of its log gives other results');
    });

    for (const position of [0, 1, 2])
      it(`rule 23: checks a replay from a snapshot between two marks, on node ${position + 1} of 3`, async () => {
        const large = { padding: 200_000 };
        const nodes = await three(large);
        const [leader] = nodes;
        const restartAll = async (options: SumAppOptions): Promise<void> => {
          for (const { id } of nodes) await cluster.stop(id);
          for (const { id } of nodes) await start(id, options);
          await cluster.clock.advance(60_000);
        };
        // These rounds use up the first checks of the state.
        for (let round = 0; round < 3; round++) {
          await cluster.write(leader, '0');
          await cluster.clock.advance(3_000);
        }
        await cluster.write(leader, '100');
        await cluster.clock.advance(150);
        await end(nodes[position]?.group.takeSnapshot());
        await cluster.write(leader, '100', '100');
        await cluster.clock.advance(10_000);
        await restartAll({ ...large, fee: 1 });
        expect([nodes.filter(isHealthy), repairs]).to.deep.equal([[], []]);
        await restartAll(large);
        expect(sums()).to.deep.equal([300, 300, 300]);
      });

    it('cures a single node by the previous code, also after crashes with changed code', async () => {
      const [node] = await up('a');
      await cluster.write(node, '1');
      await restart(node, {});
      for (let starts = 1; starts <= 2; starts++) {
        await cluster.stop(node.id);
        await start(node.id, { fee: 1 });
        await cluster.until('the alarm', () => !isHealthy(node));
        expect(await readLocally(node)).to.equal('UNAVAILABLE');
        expect(node.group.status().divergence?.message).to.include('start the previous code again');
        expect(node.group.status().divergence?.message).to.include('Only if the alarm stays with the code that wrote');
      }
      await cluster.stop(node.id);
      const previous = new SumApp();
      let finishDigest: (() => void) | undefined;
      previous.beforeDigest = () => (finishDigest ? undefined : new Promise((resolve) => (finishDigest = resolve)));
      await start(node.id, previous);
      await cluster.until('the digest', () => finishDigest !== undefined);
      const read = readLocally(node);
      finishDigest?.();
      expect([await read, isHealthy(node), ...sums()]).to.deep.equal(['done', true, 1]);
      await cluster.write(await cluster.leader(), '1');
    });

    it('repairs all replicas from the one whose new results an operator accepts', async () => {
      const nodes = await three();
      await cluster.write(nodes[0], '1');
      await cluster.clock.advance(2000);
      for (const { id } of nodes) await cluster.stop(id);
      for (const { id } of nodes) await start(id, { fee: 1 });
      const leader = await cluster.leader();
      await cluster.clock.advance(5000);
      for (const node of nodes) expect(await readLocally(node)).to.equal('UNAVAILABLE');
      const accepted = nodes.find((node) => node !== leader) ?? leader;
      await end(accepted.group.tune(new Map([['consensus.repair', false]])));
      await cluster.until('the others are repaired', () => repairs.length === 2);
      for (const node of nodes) expect([await readLocally(node), appOf(node).sum]).to.deep.equal(['done', 2]);
    });

    it('rule 23: serves no rewritten state, until the old code is back or an operator accepts it', async () => {
      const [node] = await up('a', { respondsWithSum: false });
      for (let i = 0; i < 3; i++) {
        await cluster.write(node, '1');
        await cluster.clock.advance(1500);
      }
      const changed = new SumApp({ respondsWithSum: false, fee: 1 });
      let finishDigest = (): void => undefined;
      changed.beforeDigest = () => new Promise((resolve) => (finishDigest = resolve));
      changed.wishes = true;
      await restart(node, changed);
      await cluster.leader();
      const reads = (['local', 'linearizable'] as const).map((level) => watch(node.group.read(bytes(''), { level })));
      await cluster.clock.advance(200);
      finishDigest();
      await cluster.clock.advance(3000);
      expect(reads.map(({ ending }) => ending)).to.deep.equal(['UNAVAILABLE', 'UNAVAILABLE']);
      expect([changed.digests, node.group.status().snapshotIndex]).to.deep.equal([1, 0]);

      await restart(node, { respondsWithSum: false });
      await cluster.leader();
      expect([await readLocally(node), ...sums()]).to.deep.equal(['done', 3]);

      await restart(node, { respondsWithSum: false, fee: 1 });
      await cluster.until('the alarm', () => !isHealthy(node));
      await end(node.group.tune(new Map([['consensus.repair', false]])));
      await cluster.write(node, '1');
      await cluster.clock.advance(1500);
      await end(node.group.takeSnapshot());
      await restart(node, { respondsWithSum: false, fee: 1 });
      await cluster.clock.advance(3000);
      expect([isHealthy(node), ...sums()]).to.deep.equal([true, 8]);
    });
  });
});

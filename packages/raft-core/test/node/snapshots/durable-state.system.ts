import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { StorageFullError } from '../../../src/model/errors.js';
import { groupId } from '../../../src/model/ids.js';
import { CLUSTER_VERSION_MAX } from '../../../src/model/versions.js';
import { openResource } from '../../../src/node/snapshots/format/resource.js';
import type { PeerIdentity } from '../../../src/ports/transport.js';
import { type AppFile, DurableApp } from '../../support/durable-app.js';
import { type NodeSettings, type SnapshotCluster, type SnapshotNode, watch } from '../../support/snapshot-cluster.js';
import { caughtUp, LARGE, messages } from '../../support/snapshot-story.js';
import { alone, cluster, endAll, fail, hold, NEVER, watchDone } from '../../support/snapshot-trial.js';
import { bytes } from '../../support/sum-app.js';

const appOf = (node: SnapshotNode) => node.app as DurableApp;

async function restart(all: SnapshotCluster, node: SnapshotNode, change?: (file: AppFile) => AppFile | undefined) {
  await all.stop(node.id);
  const { disk, file } = appOf(node);
  if (change !== undefined) disk.written = change(file);
  await all.start(node.id, { app: new DurableApp(disk) });
  await all.leader();
  return appOf(node);
}

async function result<T>(all: SnapshotCluster, call: Promise<T>): Promise<T> {
  const watched = watch(call);
  await all.until('the call ends', () => watched.ending !== 'open');
  return call;
}

async function three(settings: NodeSettings = {}) {
  const all = cluster(['a', 'b', 'c'], { ...settings, compaction: { ...NEVER, ...settings.compaction } });
  for (const id of all.nodes.keys()) await all.start(id, { app: new DurableApp() });
  const leader = await all.leader();
  return { all, leader, late: all.node(leader.id === 'a' ? 'b' : 'a') };
}

async function behind(settings?: NodeSettings) {
  const story = await three(settings);
  story.all.cut(story.late.id);
  await story.all.write(story.leader, 'one', 'two');
  await watchDone(story.all.clock, story.leader.group.checkpoint());
  return story;
}

describe('an app with a durable state (rule 25)', () => {
  afterEach(endAll);

  it('gets only later commands after a restart, and a retry gets its first response', async () => {
    const { cluster: all, node, write } = await alone({}, { app: new DurableApp() });
    const { session } = await result(all, node.group.session('open'));
    const send = () => result(all, node.group.write(bytes('once'), { session, sequence: 1 }));
    const first = await send();
    const app = await restart(all, node);
    expect(await send()).to.deep.include({ index: first.index, value: first.value });
    await write('later');
    expect([app.state.length, app.seen.length, app.installs.length, app.views]).to.deep.equal([2, 1, 0, 0]);
  });

  it('keeps the log until its files are synced, so that a power loss loses nothing', async () => {
    const app = new DurableApp();
    const { cluster: all, node, write } = await alone({}, { app });
    const recorded = [...app.recorded];
    await write('one', 'two');
    app.beforeSync = () => new Promise(() => undefined);
    const checkpoint = watch(node.group.checkpoint());
    await all.clock.advance(5_000);
    expect([checkpoint.ending, app.recorded]).to.deep.equal(['open', recorded]);
    expect((await restart(all, node, () => app.disk.synced)).state).to.deep.equal(app.state);
  });

  it('gets no call after a close in any turn of opening its checkpoint', async () => {
    const { cluster: all, clock, node, write } = await alone({}, { app: new DurableApp() });
    for (let i = 0; i < 5; i++) await result(all, node.group.session('open'));
    await result(all, node.group.checkpoint());
    await write('after the checkpoint');
    await all.stop(node.id);
    const nextTurn = (): Promise<void> => new Promise((resolve) => clock.defer(resolve));
    // Each step uses up a time slice, so the node yields after each session that it loads.
    const now = clock.now.bind(clock);
    clock.now = () => {
      clock.pause(2);
      return now();
    };
    node.storage.before = (what) => (what === 'read' ? nextTurn() : undefined);

    const lateCalls: string[] = [];
    for (let turns = 0, isOpened = false; !isOpened; turns++) {
      const { disk, file } = appOf(node);
      let isClosed = false;
      const called = <T>(name: string, value: T): T => {
        if (isClosed) lateCalls.push(`${name} after a close in turn ${turns}`);
        return value;
      };
      const app = new DurableApp(disk, {
        open: () => called('open', nextTurn()),
        applied: {
          position: () => called('position', file),
          responses: (commands) => called('responses', commands).map(({ index }) => bytes(`at ${index}`)),
        },
      });
      const held = hold(node, 'open');
      await all.start(node.id, { app, logCacheBytes: 0 });
      held.release();
      const closing = (async () => {
        for (let turn = 0; turn < turns; turn++) await nextTurn();
        isOpened = node.events.some((event) => event.startsWith('installed'));
        isClosed = true;
        await node.host?.close();
      })();
      await clock.settle();
      await closing;
      await all.stop(node.id);
    }
    expect(lateCalls).to.deep.equal([]);
  });

  it('stops after its removal, even if the committed entries are not durable on its node yet', async () => {
    const { all, leader, late } = await three();
    await all.write(leader, 'durable');
    await all.until('it has applied the write', () => late.app.state.length === 1);
    let resume = (): void => undefined;
    const disk = new Promise<void>((resolve) => (resume = resolve));
    late.storage.before = (what) => (what === 'write' ? disk : undefined);
    await all.write(leader, 'not durable');
    await result(all, leader.group.changeMembership([{ type: 'remove', id: late.id }]));
    await all.until('its consensus has stopped', () => late.group.consensusState.stopped);
    resume();
    await all.until('it has stopped', () => late.group.failure !== undefined);
    expect([late.group.failure?.code, late.app.state.length]).to.deep.equal(['REMOVED', 1]);
  });

  it('takes a requested checkpoint even if nothing was applied since the last one', async () => {
    const app = new DurableApp();
    const { cluster: all, node } = await alone({}, { app });
    const { index } = await result(all, node.group.checkpoint());
    app.recorded.length = 0;
    await result(all, node.group.checkpoint());
    await all.clock.advance(100);
    expect([app.recorded, node.snapshots.committed.size]).to.deep.equal([[index], 1]);
  });

  for (const when of ['before', 'after'])
    it(`installs no snapshot while its files would not fit ${when} the fetch, and says why`, async () => {
      const { all, leader, late } = await behind();
      appOf(leader).durableState.size = () => 30 * 2 ** 20;
      await result(all, leader.group.takeSnapshot());
      // The state shrinks after the snapshot.
      appOf(leader).durableState.size = () => 28 * 2 ** 20;
      let fittingChecks = when === 'before' ? 0 : 1;
      late.storage.checkSpace = async (size) => {
        if (size > 2 ** 21 && fittingChecks-- <= 0) throw new StorageFullError('add space');
      };
      const app = await restart(all, late);
      all.heal();
      await all.until('a retry has failed too', () => fittingChecks < -1);
      expect(late.group.status().snapshot.failure).to.match(/1 MiB needs 30 MiB more.*add space/);
      expect(late.group.status().snapshot.blocksReplica).to.equal(true);
      expect(app.state).to.deep.equal([]);
      fittingChecks = Infinity;
      await all.until('it has caught up', () => app.state.length === leader.app.state.length);
      expect(late.group.status().snapshot.failure).to.equal(undefined);
    });

  it('replaces a snapshot that does not fit when the state has shrunk, and not before', async () => {
    const { all, leader, late } = await behind();
    appOf(leader).durableState.size = () => 30_000;
    let refusals = 0;
    late.storage.checkSpace = async (size) => {
      if (size > 20_000) throw new StorageFullError(`refusal ${++refusals}`);
    };
    const app = await restart(all, late);
    all.heal();
    await all.until('it has refused several offers', () => refusals > 3);
    expect(appOf(leader).views).to.equal(1);
    await all.write(leader, 'delete');
    appOf(leader).durableState.size = () => 10_000;
    await all.until('it has caught up', () => app.state.length === leader.app.state.length);
    expect([appOf(leader).views, late.group.status().snapshot.blocksReplica]).to.deep.equal([2, undefined]);
  });

  it('keeps a refused snapshot of a state without a size, so that a fetch can resume', async () => {
    const { all, leader, late } = await behind({ compaction: { pinLimit: 30_000 } });
    late.storage.checkSpace = () => Promise.reject(new StorageFullError('add space'));
    await restart(all, late);
    all.heal();
    await all.until('it has refused an offer', () => late.group.status().snapshot.failure !== undefined);
    await all.write(leader, 'delete');
    await all.clock.advance(100_000);
    expect(appOf(leader).views).to.equal(1);
  }).timeout(60_000);

  it('deletes a snapshot that it no longer offers, even if no other can be made', async () => {
    const { all, leader, late } = await behind({ compaction: { keep: 2, pinLimit: 1_000 } });
    appOf(leader).durableState.size = () => 30_000;
    await result(all, leader.group.takeSnapshot());
    for (const node of [leader, late]) fail(node, 'create', new StorageFullError('add space'));
    appOf(leader).durableState.size = () => 10_000;
    expect(leader.snapshots.committed.size).to.equal(2);
    all.heal();
    await all.clock.advance(70_000);
    expect(leader.snapshots.committed.size).to.equal(1);
  }).timeout(60_000);

  it('keeps one of the fetched snapshots that it cannot read, and fetches them with a backoff', async () => {
    const { all, leader, late } = await behind({ compaction: { keep: 1 } });
    fail(late, 'open');
    all.heal();
    await all.clock.advance(20_000);
    expect(late.snapshots.committed.size).to.equal(1);
    expect(messages(all, 'snapshotChunk').length).to.be.within(3, 20);
    late.snapshots.before = () => undefined;
    await caughtUp({ all, leader, late });
  }).timeout(60_000);

  it('reports a follower that waits for space on the leader, and serves it soon after space returns', async () => {
    const { all, leader, late } = await behind({ compaction: { retryMin: 1_000, retryMax: 300_000 } });
    fail(leader, 'create', new StorageFullError('add space'));
    all.heal();
    await all.clock.advance(70_000);
    expect(leader.group.status().snapshot).to.include({ failure: 'add space', blocksReplica: true });
    leader.snapshots.before = () => undefined;
    await all.clock.advance(10_000);
    expect(late.app.state).to.deep.equal(leader.app.state);
    expect(leader.group.status().snapshot.blocksReplica).to.equal(undefined);
  }).timeout(60_000);

  it('deletes the partial copy of an earlier export, also if the next export has the same index', async () => {
    const { all, leader, late } = await behind({ compaction: { keep: 1, pinLimit: 1_000 } });
    let copies = 0;
    late.storage.checkSpace = async () => {
      if (new Set([...late.snapshots.partial.keys(), ...late.snapshots.making.keys()]).size > copies)
        throw new StorageFullError('add space');
    };
    const app = await restart(all, late);
    await all.clock.advance(100_000);
    const { lastIndex } = leader.group.consensusState.log;
    all.heal();
    await all.until('the install does not fit', () => late.group.status().snapshot.failure !== undefined);
    all.cut(late.id);
    await all.clock.advance(100_000);
    expect([leader.snapshots.committed.size, late.snapshots.partial.size]).to.deep.equal([1, 1]);
    copies = 1;
    all.heal();
    await all.until('it has caught up', () => app.state.length === leader.app.state.length);
    expect(leader.group.consensusState.log.lastIndex).to.equal(lastIndex);
  }).timeout(60_000);

  it('stops after a failed sync', async () => {
    const app = new DurableApp();
    const { clock, node, write } = await alone({ entries: 1 }, { app });
    app.beforeSync = () => Promise.reject(new Error('EIO'));
    await write('one');
    await clock.advance(100);
    expect(node.events).to.include('stopped APP_FAILED');
  });

  it('applies no command before it is durable in the local log', async () => {
    const { all, leader } = await three();
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    leader.storage.before = () => released;
    const { commitIndex } = leader.group.status();
    const written = leader.group.write(bytes('one'));
    await all.until('the followers commit it', () => leader.group.status().commitIndex > commitIndex);
    const { state } = leader.app;
    release();
    await result(all, written);
    expect([state.length, leader.app.state.length]).to.deep.equal([0, 1]);
  });

  it('stores no commit before the term in which it was learned, so that a deposed leader is not accused', async () => {
    const { all, leader, late } = await three();
    all.lose = (_from, to) => to === leader.id;
    watch(leader.group.write(bytes('one')));
    const { log, term, commitIndex } = late.group.consensusState;
    await all.until('the entry is durable', () => log.durableIndex > commitIndex);
    all.cut(late.id);
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    late.storage.before = () => released;
    const [group, commit] = [groupId('main'), log.lastIndex];
    late.handlers?.onMessages(leader.identity as PeerIdentity, [
      {
        group,
        message: { type: 'append', term: term + 2, prevIndex: commit, prevTerm: term, commit, entries: undefined },
      },
    ]);
    await all.clock.advance(10);
    const stored = () => [late.group.status().commitIndex, late.storage.noted.get(group), late.app.state.length];
    const before = stored();
    release();
    await all.clock.advance(10);
    expect(before).to.deep.equal([commit, commitIndex, 0]);
    expect(stored()).to.deep.equal([commit, commit, 1]);
  });

  const faults: Record<string, (file: AppFile) => AppFile | undefined> = {
    missing: () => undefined,
    'of another cluster': (file) => ({ ...file, id: 'other', state: ['x', 'y'] }),
    'older than the checkpoint': (file) => ({ ...file, index: 0, term: 0, state: [] }),
    'ahead of the log': (file) => ({ ...file, index: 1_000, state: ['x', 'y'] }),
    'of another history': (file) => ({ ...file, term: 99, state: ['x', 'y'] }),
  };
  for (const [what, change] of Object.entries(faults))
    it(`is repaired from a peer if its files are ${what}`, async () => {
      const story = await three();
      const { all, leader, late } = story;
      await all.write(leader, 'one');
      await caughtUp(story);
      await watchDone(all.clock, late.group.checkpoint());
      await all.write(leader, 'two');
      await caughtUp(story);
      const app = await restart(all, late, change);
      await all.until('it is repaired', () => app.installs.length > 0);
      expect(messages(all, 'snapshotReply').map(({ message }) => message.status)).to.include('needed');
      expect(app.state).to.deep.equal(leader.app.state);
    });

  it('makes a snapshot only for a follower that responds, and deletes it afterwards', async () => {
    const story = await behind({ compaction: { pinLimit: 0 } });
    const { all, leader, late } = story;
    await all.clock.advance(10_000);
    expect(leader.app.views).to.equal(0);
    all.heal();
    await caughtUp(story);
    await all.clock.advance(120_000);
    expect(leader.app.views).to.equal(1);
    expect(messages(all, 'snapshotOffer').every(({ message }) => message.record.version === 1)).to.equal(true);
    expect([leader, late].map(({ snapshots }) => snapshots.committed.size)).to.deep.equal([1, 1]);
    expect(await restart(all, late)).to.deep.include({ installs: [], state: leader.app.state });
  });

  it('keeps neither snapshot nor log for a follower that no longer responds', async () => {
    const story = await behind({ compaction: { fetchingBytes: 0, growth: 1_000 } });
    const { all, leader, late } = story;
    all.lose = (_from, _to, { type }) => type === 'snapshotChunk';
    all.heal();
    await all.until('a snapshot is offered', () => messages(all, 'snapshotOffer').length > 0);
    all.cut(late.id);
    await all.clock.advance(180_000);
    await all.write(leader, 'three');
    const { index } = await result(all, leader.group.checkpoint());
    expect([leader.snapshots.committed.size, leader.group.consensusState.log.baseIndex]).to.deep.equal([1, index]);
    all.lose = () => false;
    all.heal();
    await caughtUp(story);
  });

  /** Ways to delay the follower. Each returns the function that ends the delay. */
  const delays: Record<string, (all: SnapshotCluster, late: SnapshotNode) => () => void> = {
    'fetches it': (_all, late) => hold(late, 'commit').release,
    'has no space for it': (_all, late) => {
      fail(late, 'create');
      return () => (late.snapshots.before = () => undefined);
    },
    'gets the entries after it': (all, late) => {
      const { appliedIndex } = late.group.status();
      all.lose = (from, to, message) => {
        const { commitIndex, exported } = all.node(from).group.consensusState;
        // The snapshot arrives only when there are entries after it.
        if (message.type === 'snapshotChunk') return commitIndex === exported?.index;
        return to === late.id && message.type === 'append' && late.group.status().commitIndex > appliedIndex;
      };
      return () => (all.lose = () => false);
    },
  };
  for (const [what, delay] of Object.entries(delays))
    for (const isLarge of [true, false])
      it(`${isLarge ? 'makes one snapshot' : 'limits the log'} while a follower ${what}`, async () => {
        const story = await behind({ compaction: { fetchingBytes: 1_000, growth: 2 } });
        const { all, leader, late } = story;
        if (isLarge) await all.write(leader, ...LARGE);
        const endDelay = delay(all, late);
        all.heal();
        await all.until('a snapshot is offered', () => messages(all, 'snapshotOffer').length > 0);
        for (let i = 0; i < 5; i++) {
          await all.write(leader, 'x'.repeat(10_000));
          await all.clock.advance(5_000);
          await result(all, leader.group.checkpoint());
          const { log, snapshot } = leader.group.consensusState;
          if (i === 0) expect(isLarge || log.baseIndex === snapshot.index).to.equal(true);
        }
        endDelay();
        await caughtUp(story);
        if (isLarge) expect(leader.app.views).to.equal(1);
        await all.clock.advance(1_000);
        all.cut(late.id);
        await all.write(leader, 'last');
        const { index } = await result(all, leader.group.checkpoint());
        expect(leader.group.consensusState.log.baseIndex).to.equal(index);
      });

  /** A follower waits for an export whose view yields nothing until `resume`. */
  async function exporting() {
    const story = await behind({ compaction: { fetchingBytes: 500_000 } });
    const { app } = story.leader;
    let resume = (): void => undefined;
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    app.beforePiece = () => (app.views === 1 ? resumed : undefined);
    story.all.heal();
    await story.all.until('an export begins', () => app.views === 1);
    return { ...story, resume };
  }

  it('takes checkpoints during an export, and keeps the entries after it', async () => {
    const story = await exporting();
    const { all, leader } = story;
    await all.write(leader, 'three');
    await watchDone(all.clock, leader.group.checkpoint());
    story.resume();
    await caughtUp(story);
    expect(leader.app.views).to.equal(1);
  });

  it('limits the log during an export that hangs, and then replaces that export', async () => {
    const story = await exporting();
    const { all, leader } = story;
    for (let i = 0; i < 6; i++) await all.write(leader, 'x'.repeat(100_000));
    const { index } = await result(all, leader.group.checkpoint());
    expect(leader.group.consensusState.log.baseIndex).to.equal(index);
    await all.clock.advance(600_000);
    await caughtUp(story);
    expect([leader.app.views, leader.app.released]).to.deep.equal([2, 2]);
  }).timeout(60_000);

  it('shares a running export with a reader', async () => {
    const { all, leader, resume } = await exporting();
    await all.write(leader, 'three');
    const parts = leader.group.readSnapshot(new AbortController().signal)[Symbol.asyncIterator]();
    const first = parts.next();
    await all.clock.advance(100);
    resume();
    await result(all, first);
    await parts.return?.();
    expect(leader.app.views).to.equal(1);
  });

  /** A follower fetches 3 MB at 500 KB/s. `write` adds 10 KB, and returns the milliseconds that it took. */
  async function fetchingSlowly() {
    const story = await behind({ compaction: { fetchRate: 500_000, fetchingBytes: 0, growth: 2 } });
    const { all, leader } = story;
    for (let i = 0; i < 30; i++) await all.write(leader, 'x'.repeat(100_000));
    all.heal();
    await all.until('a snapshot is offered', () => messages(all, 'snapshotOffer').length > 0);
    const write = async (): Promise<number> => {
      const begun = all.clock.now();
      const written = watch(leader.group.write(bytes('x'.repeat(10_000))));
      while (written.ending === 'open') await all.clock.advance(5);
      expect(written.ending).to.equal('done');
      return all.clock.now() - begun;
    };
    return { ...story, write, interval: leader.group.consensusState.options.heartbeatInterval };
  }

  it('delays writes that outrun a fetch, so that one snapshot is enough', async () => {
    const { all, leader, late, write, interval } = await fetchingSlowly();
    for (let i = 0; i < 800; i++) {
      expect(await write()).to.be.at.most(i < 250 || i > 750 ? 10 : interval + 10);
      if (i % 50 === 0) await result(all, leader.group.checkpoint());
    }
    expect(leader.app.views).to.equal(1);
    expect(late.app.state.length).to.be.above(800);
  }).timeout(60_000);

  it('stops delaying writes for a follower that keeps up, but always responds after the next commit', async () => {
    const { all, leader, late, write, interval } = await fetchingSlowly();
    late.storage.before = () => new Promise((resolve) => all.clock.setTimer(1.5 * interval, resolve));
    const times: number[] = [];
    for (let i = 0; i < 1_200; i++) times.push(await write());
    late.storage.before = () => undefined;
    await all.clock.advance(1_000);
    expect(leader.app.views).to.equal(1);
    expect(Math.max(...times)).to.be.within(interval, interval + 10);
    expect(Math.max(...times.slice(-100))).to.be.at.most(10);
  }).timeout(60_000);

  it('delays no write for a stalled fetch, and replaces it when its entries are dropped', async () => {
    const { all, leader, write } = await fetchingSlowly();
    all.lose = (_from, _to, { type }) => type === 'snapshotChunk';
    for (let i = 0; i < 700; i++) expect(await write()).to.be.at.most(10);
    const { index } = await result(all, leader.group.checkpoint());
    await all.clock.advance(1_000);
    expect(messages(all, 'snapshotOffer').pop()?.message.record.index).to.be.at.least(index);
  }).timeout(60_000);

  it('takes a checkpoint soon after a long lack of space', async () => {
    const app = new DurableApp();
    const { clock, node, write } = await alone({ entries: 1, retryMin: 1_000, retryMax: 300_000 }, { app });
    fail(node, 'create');
    await write('one');
    await clock.advance(140_000);
    app.recorded.length = 0;
    node.snapshots.before = () => undefined;
    await clock.advance(8_100);
    expect(app.recorded).to.have.length(1);
  });

  it('backs off while that snapshot cannot be stored', async () => {
    const story = await behind();
    fail(story.leader, 'create');
    story.all.heal();
    await story.all.clock.advance(30_000);
    expect(story.leader.app.views).to.be.within(3, 7);
    story.leader.snapshots.before = () => undefined;
    await caughtUp(story);
  });

  it('waits with a new voter as long as its snapshot is being made', async () => {
    const { all, leader } = await three({ snapshotPatience: 3_000 });
    const held = hold(leader, 'commit');
    const { id } = await all.join('d', { app: new DurableApp() });
    const added = leader.group.changeMembership([{ type: 'add', id, address: 'mem:d', role: 'voter' }]);
    const watched = watch(added);
    await all.clock.advance(10_000);
    expect([held.waiting, watched.ending]).to.deep.equal([1, 'open']);
    held.release();
    await result(all, added);
  });

  it('gives a backup its complete state, and a checkpoint is refused as one', async () => {
    const { cluster: all, node, write } = await alone({}, { app: new DurableApp() });
    const { tag } = node.group.consensusState.snapshot;
    const refused = watch(openResource(node.snapshots.open().open(tag as Uint8Array)));
    await write('one');
    expect(refused.ending).to.equal('UNKNOWN_ENTRY');
    async function* backup() {
      for await (const part of node.group.readSnapshot(new AbortController().signal)) yield part.bytes;
    }
    let text = '';
    for await (const piece of (await result(all, openResource(backup()))).state)
      text += new TextDecoder().decode(piece);
    expect([text]).to.deep.equal(node.app.state);
  });

  it('takes snapshots below the cluster version of its checkpoints', async () => {
    const {
      cluster: all,
      node,
      write,
    } = await alone({}, { app: new DurableApp(undefined, { sinceClusterVersion: CLUSTER_VERSION_MAX + 1 }) });
    await write('one');
    await result(all, node.group.checkpoint());
    expect(appOf(node)).to.deep.include({ recorded: [], views: 1 });
  });

  it('is not replaced by an app that cannot open its files', async () => {
    const all = cluster(['a']);
    await all.start('a', { app: new DurableApp() });
    await all.write(await all.leader(), 'one');
    await all.stop('a');
    const node = await all.start('a');
    await all.clock.advance(100);
    expect(node.group.status().failure).to.contain('start the previous app');
  });
});

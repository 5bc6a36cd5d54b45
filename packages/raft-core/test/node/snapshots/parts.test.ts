import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { SnapshotSource } from '../../../src/ports/app.js';
import { ListApp, watch } from '../../support/snapshot-cluster.js';
import { caughtUp, LARGE, messages } from '../../support/snapshot-story.js';
import { alone, cluster, endAll, NEVER, watchDone } from '../../support/snapshot-trial.js';
import { bytes } from '../../support/sum-app.js';

/** Each line is an immutable part, named by its index. */
class PartedApp extends ListApp {
  partsRead = 0;

  override snapshot(): SnapshotSource {
    const parts = this.state.map((line, i) => ({
      name: line.split(':')[0],
      read: () => {
        this.partsRead++;
        return [bytes(i === 0 ? line : `\n${line}`)];
      },
    }));
    return { ...super.snapshot(), readInParts: () => parts };
  }
}

/** The manifest, the part with the header, and the part with the end. */
const FIXED = 3;

async function withSnapshot() {
  const app = new PartedApp();
  const trial = await alone({}, { app });
  const snapshotAfter = async (...texts: string[]) => {
    await trial.write(...texts);
    await watchDone(trial.clock, trial.node.group.takeSnapshot());
  };
  const restarted = async () => {
    await trial.cluster.stop('a');
    await trial.cluster.start('a', { app: new PartedApp() });
    return (await trial.cluster.leader()).app as PartedApp;
  };
  await snapshotAfter('first', 'second');
  return { ...trial, app, snapshotAfter, restarted };
}

describe('a snapshot in parts', () => {
  afterEach(endAll);

  it('shares the parts of the previous one, also after a restart', async () => {
    const { app, node, snapshotAfter, restarted } = await withSnapshot();
    await snapshotAfter('third');
    const next = await restarted();
    expect(next.state).to.deep.equal(app.state);
    await snapshotAfter('fourth');
    expect([app.partsRead, next.partsRead, node.snapshots.committed.size]).to.deep.equal([3, 1, FIXED + 4]);
  });

  it('deletes parts that no snapshot names, and all parts with their group', async () => {
    const { app, node, clock, snapshotAfter } = await withSnapshot();
    app.state = [];
    await snapshotAfter('only');
    expect(node.snapshots.committed.size).to.equal(FIXED + 1);
    await watchDone(clock, node.host?.removeGroup('main') as Promise<void>);
    expect(node.snapshots.committed.size).to.equal(0);
  });

  it('keeps the previous snapshot, and leaves nothing behind, whichever call of the store fails', async () => {
    for (let failAt = 1, calls = 1; calls >= failAt - 1; failAt++) {
      const { app, node, clock, write, snapshotAfter, restarted } = await withSnapshot();
      await write('third');
      calls = 0;
      node.snapshots.before = () => (++calls === failAt ? Promise.reject(new Error('failed')) : undefined);
      watch(node.group.takeSnapshot());
      await clock.advance(10);
      node.snapshots.before = () => undefined;
      expect((await restarted()).state, `call ${failAt}`).to.deep.equal(app.state);
      await snapshotAfter('fourth');
      expect([node.snapshots.committed.size, node.snapshots.partial.size]).to.deep.equal([FIXED + 4, 0]);
    }
  });

  for (const fault of ['missing', 'damaged', 'silently damaged'])
    it(`stores a ${fault} part again`, async () => {
      const { app, node, clock, snapshotAfter, restarted } = await withSnapshot();
      for (const [path, content] of node.snapshots.committed) {
        if (!new TextDecoder().decode(content).includes(':second')) continue;
        if (fault === 'missing') node.snapshots.committed.delete(path);
        else content.fill(0, -1);
      }
      if (fault === 'damaged') {
        const read = async () => {
          for await (const _ of node.group.readSnapshot(new AbortController().signal));
        };
        const backup = watch(read());
        await clock.advance(10);
        expect(backup.ending).to.equal('CORRUPTION');
      }
      await snapshotAfter('third');
      expect((await restarted()).state).to.deep.equal(app.state);
    });

  it('deletes the parts of an interrupted snapshot at the next start', async () => {
    const { node, clock, write, restarted } = await withSnapshot();
    await write('third', 'fourth');
    node.snapshots.before = () => new Promise((resolve) => clock.setTimer(1, resolve));
    watch(node.group.takeSnapshot());
    while (node.snapshots.committed.size < FIXED + 4) await clock.advance(1);
    node.snapshots.before = () => undefined;
    await restarted();
    expect(node.snapshots.committed.size).to.equal(FIXED + 2);
  });

  for (const isShared of [false, true])
    it(`reaches a follower ${isShared ? 'through the bucket' : 'from the leader'}`, async () => {
      const all = cluster(['a', 'b', 'c'], { compaction: NEVER });
      if (isShared) all.share();
      for (const id of all.nodes.keys()) await all.start(id, { app: new PartedApp() });
      const leader = await all.leader();
      const late = all.node(leader.id === 'a' ? 'b' : 'a');
      all.cut(late.id);
      await all.write(leader, ...LARGE);
      await watchDone(all.clock, leader.group.takeSnapshot());
      all.heal();
      await caughtUp({ all, leader, late });
      expect(messages(all, 'snapshotChunk').length === 0).to.equal(isShared);
      const realms = messages(all, 'snapshotOffer').map(({ message }) => message.realm);
      expect(realms, 'an older build must not adopt the manifest').not.to.include('shared');
    });
});

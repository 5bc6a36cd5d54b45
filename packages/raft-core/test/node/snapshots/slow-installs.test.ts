import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { DurableApp } from '../../support/durable-app.js';
import { watch } from '../../support/snapshot-cluster.js';
import { caughtUp } from '../../support/snapshot-story.js';
import { cluster, endAll, fail, NEVER, watchDone } from '../../support/snapshot-trial.js';

async function withBucket() {
  const all = cluster(['a', 'b', 'c'], { compaction: { ...NEVER, keep: 1 } });
  const bucket = all.share();
  for (const id of all.nodes.keys()) await all.start(id, { app: new DurableApp() });
  const leader = await all.leader();
  const story = { all, bucket, leader, late: all.node(leader.id === 'a' ? 'b' : 'a') };
  await all.write(leader, 'one');
  await caughtUp(story);
  return story;
}

describe('the install of a durable state', () => {
  afterEach(endAll);

  it('needs one export for a repair, even if the bucket copies for longer than a pin lasts', async () => {
    const { all, bucket, leader, late } = await withBucket();
    bucket.before = (call) => (call === 'adopt' ? new Promise((done) => all.clock.setTimer(90_000, done)) : undefined);
    await all.stop(late.id);
    await all.start(late.id, { app: new DurableApp() });
    await all.clock.advance(100_000);
    expect([late.app.state, leader.app.views]).to.deep.equal([leader.app.state, 1]);
  }).timeout(60_000);

  it('waits for the sync of a checkpoint that it has aborted', async () => {
    const { all, leader, late } = await withBucket();
    all.cut(late.id);
    await all.write(leader, 'two', 'three');
    await watchDone(all.clock, leader.group.checkpoint());
    let endSync = (): void => undefined;
    const sync = new Promise<void>((resolve) => (endSync = resolve));
    (late.app as DurableApp).beforeSync = () => sync;
    watch(late.group.checkpoint());
    all.heal();
    await all.clock.advance(5_000);
    expect([late.group.status().snapshot.activity, late.app.state.length]).to.deep.equal(['installing', 1]);
    endSync();
    await caughtUp({ all, leader, late });
  });

  for (const fault of ['cannot be read', 'is damaged after its first check'])
    it(`gets a new export if the first one ${fault}`, async () => {
      const all = cluster(['a', 'b', 'c'], { compaction: NEVER });
      for (const id of all.nodes.keys()) await all.start(id, { app: new DurableApp() });
      const leader = await all.leader();
      const late = all.node(leader.id === 'a' ? 'b' : 'a');
      all.cut(late.id);
      await all.write(leader, 'x'.repeat(10_000), 'two');
      await watchDone(all.clock, leader.group.takeSnapshot());
      fail(late, 'create');
      all.heal();
      await all.clock.advance(5_000);
      late.snapshots.before = () => undefined;
      if (fault === 'cannot be read')
        leader.snapshots.before = (call) =>
          call === 'open' && leader.app.views === 1 ? Promise.reject(new Error('EIO')) : undefined;
      else for (const bytes of leader.snapshots.committed.values()) bytes.fill(0, 5_000);
      for (let second = 0; second < 300 && late.app.state.length === 0; second++) await all.clock.advance(1_000);
      expect([late.app.state.length, leader.app.views]).to.deep.equal([2, 2]);
    }).timeout(120_000);
});

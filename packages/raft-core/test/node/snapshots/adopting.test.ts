import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { SnapshotStoreError } from '../../../src/model/errors.js';
import { behind, caughtUp, isOfLate, messages } from '../../support/snapshot-story.js';
import { endAll, watchDone } from '../../support/snapshot-trial.js';

describe('snapshots that a store copies by itself', () => {
  afterEach(endAll);

  it('do not time out although the copy reports no progress', async () => {
    const story = await behind({}, { isShared: true, snapshotPatience: 3_000 });
    const { all, leader, late, shared } = story;
    if (shared === undefined) throw new Error('expected a shared store');
    const first = leader.group.status().snapshotIndex;
    shared.before = (call, path) =>
      call === 'adopt' && isOfLate(story, path)
        ? new Promise((resolve) => {
            all.clock.setTimer(20_000, resolve);
          })
        : undefined;
    all.heal();
    await all.until('it copies', () => shared.calls.some((call) => call.startsWith('adopt')));
    await all.write(leader, 'newer');
    await watchDone(all.clock, leader.group.takeSnapshot());
    await all.clock.advance(25_000);
    await caughtUp(story);
    // A follower that had timed out would be offered the newer snapshot, and start over.
    expect(late.events.filter((event) => event.startsWith('installed'))).to.deep.equal([`installed ${String(first)}`]);
    expect(shared.calls.filter((call) => call.startsWith('adopt'))).to.have.length(1);
  });

  it('are pulled from the leader if the store cannot copy them', async () => {
    const story = await behind({}, { isShared: true });
    const { all, shared } = story;
    if (shared === undefined) throw new Error('expected a shared store');
    shared.before = (call) =>
      call === 'adopt' ? Promise.reject(new SnapshotStoreError('no copies here', { retryable: false })) : undefined;
    all.heal();
    await caughtUp(story);
    expect(messages(all, 'snapshotPull')).not.to.have.length(0);
    expect(shared.paths.filter((path) => isOfLate(story, path))).to.have.length(1);
  });
});

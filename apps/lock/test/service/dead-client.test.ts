import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, sid } from './support/cluster.js';

const TTL = 30_000;

describe('a lock service with default settings', () => {
  for (const how of ['loss', 'handover'])
    it(`keeps a dead client's remaining time at the ${how} of a leader`, async () => {
      await using cluster = await Cluster.start();
      const { clock } = cluster;
      const former = await cluster.leader();
      await cluster.open(former, 1, TTL);
      const lastRequestAt = clock.now();
      await cluster.done(cluster.acquire(former, 1, 1, 'a'));
      await clock.advance(0.65 * TTL);

      if (how === 'loss') await cluster.stop(former.id);
      else await cluster.done(former.group.transferLeadership());
      const { app } = await cluster.nextLeader(former);
      await clock.until(() => app.session(sid(1)) === undefined, 'the session ends', { within: 2 * TTL });
      // A leader that restarted the time to live would end the session after 1.65 times of it.
      expect(clock.now() - lastRequestAt).to.be.within(TTL, 1.2 * TTL);
    });
});

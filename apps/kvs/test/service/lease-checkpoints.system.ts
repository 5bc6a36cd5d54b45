import { OverloadedError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, type Node } from './support/cluster.js';

const TTL = 30_000;
const groupOf = ({ host }: Node) => host.group('main');

describe('a leader that prepares a handover', () => {
  const preparations = {
    hangs: () => new Promise<void>(() => undefined),
    fails: () => Promise.reject(new OverloadedError('too many writes')),
  };
  for (const [how, prepare] of Object.entries(preparations)) {
    it(`hands over also if that ${how}`, async () => {
      await using cluster = await Cluster.start();
      const old = await cluster.leader();
      old.app.prepareHandover = prepare;
      await cluster.done(old.host.handOver());
      expect(groupOf(old).status().role).to.equal('follower');
    });
  }
});

describe('a lease that nobody renews', function () {
  this.timeout(120_000);

  for (const how of ['shutdown', 'transfer']) {
    it(`keeps its time through a ${how} of the leader`, async () => {
      await using cluster = await Cluster.start();
      const client = cluster.client();
      const { id } = await cluster.done(client.leases.grant(TTL));
      await cluster.clock.advance(10_000);
      const old = await cluster.leader();
      await cluster.done<unknown>(how === 'shutdown' ? old.host.handOver() : groupOf(old).transferLeadership());
      await cluster.nextLeader(old);
      expect((await cluster.done(client.leases.timeToLive(id)))?.left).to.be.within(19_000, 20_100);
    });
  }

  it('ends while leaders are lost more often than its time to live, and a renewed one stays', async () => {
    await using cluster = await Cluster.start();
    const client = cluster.client();
    const idle = await cluster.done(client.leases.grant(10_000));
    const held = await cluster.done(client.leases.hold(10_000));
    for (let round = 0; round < 10; round++) {
      await cluster.clock.advance(3_000);
      const old = await cluster.leader();
      await cluster.stop(old.id);
      await cluster.leader();
      await cluster.restart(old.id);
    }
    const { leases } = (await cluster.leader()).app.store;
    expect([leases.has(idle.id), leases.has(held.id), held.isAlive]).to.deep.equal([false, true, true]);
  });
});

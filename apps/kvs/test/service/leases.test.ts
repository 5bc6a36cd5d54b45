import { KvsError, LeaseLostError } from '@lolraft/kvs-client';
import { NotLeaderError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { text } from '../support/requests.js';
import { Cluster, type Node } from './support/cluster.js';

const lastIndex = ({ host }: Node): number => host.group('main').consensusState.log.lastIndex;
/** How late the keeper may be: a few ticks. */
const LATE = 500;

describe('leases', function () {
  this.timeout(120_000);

  it('keep their keys while they are renewed, without log entries, and delete all keys at one revision', async () => {
    await using cluster = await Cluster.start();
    const client = cluster.client();
    const { id } = await cluster.done(client.leases.grant(3_000));
    for (const key of ['a', 'b', 'c']) await cluster.done(client.put(key, '1', { lease: id }));
    await cluster.done(client.put('d', '1'));
    const leader = await cluster.leader();
    const before = lastIndex(leader);
    for (let i = 0; i < 10; i++) {
      await cluster.clock.advance(2_900);
      expect(await cluster.done(client.leases.renew(id))).to.equal(3_000);
    }
    expect(lastIndex(leader), 'the two entries that compare the puts').to.equal(before + 2);
    const { store } = leader.app;
    const { revision } = store;
    await cluster.clock.advance(2_900);
    expect(store.size, 'never early').to.equal(4);
    expect((await cluster.done(client.leases.timeToLive(id)))!.left).to.be.within(1, 100);
    await cluster.clock.advance(100 + LATE);
    expect([leader.app.store.size, leader.app.store.revision]).to.deep.equal([1, revision + 1]);
    expect(await cluster.done(client.leases.renew(id))).to.equal(0);
    expect(await cluster.done(client.leases.timeToLive(id))).to.equal(undefined);
  });

  it('expire if they were never renewed', async () => {
    await using cluster = await Cluster.start();
    const client = cluster.client();
    // The leader's keeper starts before this lease exists.
    expect(await cluster.done(client.leases.renew(7))).to.equal(0);
    const { id } = await cluster.done(client.leases.grant(3_000));
    await cluster.done(client.put('a', '1', { lease: id }));
    const leader = await cluster.leader();
    await cluster.clock.advance(2_000);
    expect(leader.app.store.size).to.equal(1);
    await cluster.clock.advance(1_000 + LATE);
    expect([leader.app.store.size, leader.app.store.leases.size]).to.deep.equal([0, 0]);
  });

  it('get their full time from a new leader, and none from one that is cut off', async () => {
    await using cluster = await Cluster.start();
    const client = cluster.client();
    const { id } = await cluster.done(client.leases.grant(5_000));
    await cluster.done(client.put('a', '1', { lease: id }));
    const old = await cluster.leader();
    await cluster.clock.advance(3_000);
    cluster.isolate(old);
    // It still believes that it leads, and must not promise time of which its successor does not know.
    const refused = cluster.fails(old.service.leases().keepAlive([id]), 'a renewal at the old leader');
    const next = await cluster.nextLeader(old);
    const since = cluster.clock.now();
    expect(await refused).to.be.instanceOf(NotLeaderError);
    await cluster.clock.advance(4_900 - (cluster.clock.now() - since));
    expect(next.app.store.size, 'the full time again').to.equal(1);
    await cluster.clock.advance(100 + 2 * LATE);
    expect(next.app.store.size).to.equal(0);
    expect(old.app.store.size, 'the old leader ends nothing by itself').to.equal(1);
    cluster.network.heal();
    await cluster.clock.until(() => old.app.store.size === 0, 'the old leader has learned of it');
  });

  it('are renewed at any node, which forwards the request', async () => {
    await using cluster = await Cluster.start(3, { forward: true });
    const client = cluster.client();
    const { id } = await cluster.done(client.leases.grant(3_000));
    const [follower] = cluster.others(await cluster.leader());
    const own = cluster.client(follower!.id);
    await cluster.clock.advance(2_000);
    const level = { node: `mem:${follower!.id}` };
    const { encodeNamedLeases, decodeTtls, LESSOR_SERVICE } = await import('@lolraft/kvs-client/internal');
    const request = encodeNamedLeases({ group: '', leases: [id, 7] });
    const response = await cluster.done(own.raft.call(LESSOR_SERVICE, 'KeepAlive', request, level));
    expect(decodeTtls(response)).to.deep.equal([3_000, 0]);
    await cluster.clock.advance(2_000);
    expect(await cluster.done(client.leases.renew(id))).to.equal(3_000);
  });

  it('attach and detach keys as puts specify', async () => {
    await using cluster = await Cluster.start(1);
    const client = cluster.client();
    const [one, other] = [
      await cluster.done(client.leases.grant(60_000, { id: 7 })),
      await cluster.done(client.leases.grant(60_000)),
    ];
    const leaseOf = async (key: string): Promise<number | undefined> => (await cluster.done(client.get(key)))?.lease;
    await cluster.done(client.put('a', '1', { lease: one }));
    await cluster.done(client.put('a', '2', { keepLease: true }));
    expect(await leaseOf('a')).to.equal(7);
    await cluster.done(client.put('b', '1', { lease: one.id }));
    await cluster.done(client.put('b', '2', { lease: other }));
    await cluster.done(client.put('c', '1', { lease: one }));
    await cluster.done(client.put('c', '2'));
    expect([await leaseOf('b'), await leaseOf('c')]).to.deep.equal([other.id, 0]);
    const keys: string[] = [];
    await cluster.done(
      (async () => {
        for await (const key of client.leases.keys(7)) keys.push(text(key));
      })(),
    );
    expect(keys).to.deep.equal(['a']);
    expect(await cluster.fails(client.put('x', '1', { lease: 8 }))).to.include({ code: 'LEASE_NOT_FOUND' });
    expect(await cluster.fails(client.put('x', '1', { keepLease: true }))).to.include({ code: 'KEY_NOT_FOUND' });
    expect(await cluster.fails(client.leases.grant(60_000, { id: 7 }))).to.include({ code: 'LEASE_EXISTS' });
    expect((await cluster.done(client.leases.revoke(7))).deleted).to.equal(1);
    expect(await cluster.fails(client.leases.revoke(7)))
      .to.be.instanceOf(KvsError)
      .and.include({ code: 'LEASE_NOT_FOUND' });
    expect(await cluster.done(client.count('all'))).to.equal(2);
  });

  it('that a client holds are renewed by it, and lost by its own clock before the cluster ends them', async () => {
    await using cluster = await Cluster.start(3);
    const client = cluster.client();
    const lease = await cluster.done(client.leases.hold(3_000));
    await cluster.done(client.put('a', '1', { lease }));
    await cluster.clock.advance(30_000);
    expect(lease.isAlive).to.equal(true);
    const leader = await cluster.leader();
    let lostWith: number | undefined;
    lease.signal.addEventListener('abort', () => {
      lostWith = leader.app.store.size;
    });
    // The client reaches no node any more.
    cluster.network.cut(['mem:n1', 'mem:n2', 'mem:n3'], ['client']);
    for (const node of cluster.nodes.values()) cluster.isolate(node);
    await cluster.clock.advance(4_000);
    expect(lostWith, 'its keys were still there').to.equal(1);
    expect(lease.signal.reason).to.be.instanceOf(LeaseLostError);
    cluster.network.heal();
    await cluster.clock.until(() => leader.app.store.size === 0, 'the cluster ends it too', { within: 20_000 });
  });

  it('that a client holds end when it revokes them, or closes', async () => {
    await using cluster = await Cluster.start(1);
    const client = cluster.client();
    const [one, other] = [
      await cluster.done(client.leases.hold(60_000)),
      await cluster.done(client.leases.hold(60_000)),
    ];
    await cluster.done(client.put('a', '1', { lease: one }));
    await cluster.done(client.put('b', '1', { lease: other }));
    await cluster.done(one[Symbol.asyncDispose]());
    const { app } = await cluster.leader();
    expect([one.isAlive, other.isAlive, app.store.size]).to.deep.equal([false, true, 1]);
    await cluster.done(client.close());
    expect([other.isAlive, app.store.size, app.store.leases.size]).to.deep.equal([false, 0, 0]);
    expect(other.signal.reason).to.include({ code: 'CLOSED' });
  });
});

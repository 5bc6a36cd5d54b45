import { LockClient } from '@lolraft/lock-client';
import type { ClientTransport } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, type Node } from './support/cluster.js';

/** Makes clients that can dial no other address than that of the tunnel. */
function tunnelTo({ clock, network }: Cluster, { id }: Node): () => LockClient {
  const inner = network.client();
  const transport: ClientTransport = {
    connect: (address, options) => inner.connect(address === 'mem:tunnel' ? `mem:${id}` : 'mem:no', options),
  };
  return () => new LockClient({ transport, endpoints: ['mem:tunnel'], clock, ttl: 5_000 });
}

describe('a lock client that reaches only a tunnel to a follower', () => {
  it('keeps its session, and waits for a lock', async () => {
    await using cluster = await Cluster.start(3, { forward: true });
    const { clock } = cluster;
    const connect = tunnelTo(cluster, cluster.others(await cluster.leader())[0]!);
    const [one, other] = [connect(), connect()];
    const held = await cluster.done(one.acquire('report'));
    const waiting = other.acquire('report');
    await clock.advance(12_000);
    expect(held.signal.aborted).to.equal(false);
    const { token } = held;
    await cluster.done(held.release());
    expect((await cluster.done(waiting)).token).to.be.above(token);
    await cluster.done(Promise.all([one.close(), other.close()]));
  });

  it('observes an election, and learns that its lock is broken', async () => {
    await using cluster = await Cluster.start(3, { forward: true });
    const leader = await cluster.leader();
    const connect = tunnelTo(cluster, cluster.others(leader)[0]!);
    const [one, other] = [connect(), connect()];
    const leaders = other.observe('chief');
    expect((await cluster.done(leaders.next())).value).to.equal(undefined);
    const { token } = await cluster.done(one.campaign('chief'));
    expect((await cluster.done(leaders.next())).value).to.include({ token });
    const held = await cluster.done(one.acquire('report'));
    await cluster.clock.advance(1_000);
    // The holder needs no watch: its poll is forwarded to the leader.
    expect(cluster.others(leader)[0]?.service.status().watches).to.equal(1);
    await cluster.request(leader, 'Break', { name: 'report', token: held.token });
    await cluster.clock.until(() => held.signal.aborted, 'the holder is notified', { within: 1_000 });
    await cluster.done(Promise.all([one.close(), other.close()]));
  });
});

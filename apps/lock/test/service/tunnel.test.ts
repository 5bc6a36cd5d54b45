import { LockClient } from '@lolraft/lock-client';
import type { ClientTransport } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster } from './support/cluster.js';

describe('a lock client that reaches only a tunnel to a follower', () => {
  it('keeps its session, and waits for a lock', async () => {
    await using cluster = await Cluster.forwarding();
    const { clock, network } = cluster;
    const [follower] = cluster.others(await cluster.leader());
    const inner = network.client();
    const transport: ClientTransport = {
      connect: (address, options) =>
        inner.connect(address === 'mem:tunnel' ? `mem:${follower?.id}` : 'mem:no', options),
    };
    const connect = (): LockClient => new LockClient({ transport, endpoints: ['mem:tunnel'], clock, ttl: 5_000 });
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
});

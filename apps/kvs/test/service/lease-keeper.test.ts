import { type Expiry, LeaseKeeper, type LeaseInfo } from '@lolraft/app/parts';
import { NotLeaderError, OverloadedError } from '@lolraft/raft-core';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const TTL = 5_000;

/** A keeper on a leader. The test decides the outcome of its expiry commands. */
class Node {
  readonly clock = new VirtualClock();
  readonly leases = new Map<number, LeaseInfo>([[7, { epoch: 1, ttl: TTL }]]);
  readonly expiries: { readonly expiry: Expiry<number>; readonly end: (error?: Error) => void }[] = [];
  readonly keeper = new LeaseKeeper<number>({
    clock: this.clock,
    terms: (id) => this.leases.get(id),
    ids: () => [...this.leases.keys()],
    term: () => 1,
    confirm: async () => 1,
    notLeader: () => new NotLeaderError(undefined),
    expire: (expiry) =>
      new Promise((resolve, reject) => {
        this.expiries.push({ expiry, end: (error) => (error === undefined ? resolve() : reject(error)) });
      }),
  });
}

describe('the keeper of leases whose ids are used again', () => {
  it('gives the next lease its full time, also while the expiry of the previous one is in flight', async () => {
    const node = new Node();
    node.keeper.stateChanged();
    await node.clock.advance(TTL + 200);
    expect(node.expiries).to.have.length(1);
    // Meanwhile the owner has revoked the lease, and another client was granted the same id.
    node.leases.delete(7);
    node.keeper.ended(7);
    node.leases.set(7, { epoch: 2, ttl: TTL });
    node.keeper.begun(7);
    node.expiries[0]!.end(new OverloadedError('too many writes'));
    await node.clock.advance(TTL - 200);
    expect(node.expiries).to.have.length(1);
    await node.clock.advance(500);
    expect(node.expiries.map(({ expiry }) => expiry.leases)).to.deep.equal([
      [{ id: 7, epoch: 1 }],
      [{ id: 7, epoch: 2 }],
    ]);
  });

  it('knows how much time is left', async () => {
    const node = new Node();
    node.keeper.stateChanged();
    await node.clock.advance(2_000);
    expect(await node.keeper.timeLeft([7, 8])).to.deep.equal([TTL - 2_000, undefined]);
    await node.keeper.keepAlive([7]);
    expect(await node.keeper.timeLeft([7])).to.deep.equal([TTL]);
  });
});

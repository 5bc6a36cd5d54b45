import { type LeaseCheckpoints, LeaseKeeper } from '@lolraft/app/parts';
import type { Command } from '@lolraft/kvs-client';
import { NotLeaderError, RaftError } from '@lolraft/raft-core';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';

const TTL = 30_000;
const GRACE = 5_000;

interface Entry {
  readonly command: Command;
  readonly term: number;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/** A keeper over a real state, and a log whose entries the test can hold back, fail and lose. */
class Leader {
  readonly clock = new VirtualClock();
  readonly store = Store.empty();
  readonly written: LeaseCheckpoints<number>[] = [];
  readonly held: Entry[] = [];
  isHolding = false;
  isHome = true;
  isDiskFull = false;
  #term = 0;
  readonly keeper = new LeaseKeeper<number>({
    clock: this.clock,
    terms: (id) => this.store.leases.get(id),
    ids: () => Array.from(this.store.leases.after(0), ([id]) => id),
    term: () => this.#term,
    confirm: async () => this.#term,
    notLeader: () => new NotLeaderError(undefined),
    expire: (expiry) => this.#write({ type: 'leaseExpire', ...expiry }),
    checkpoints: {
      isRenewedHere: (id, epoch) => this.isHome && this.store.leases.get(id)?.epoch === epoch,
      isEmpty: () => this.store.leases.checkpoints.size === 0,
      clock: () => this.store.leases.checkpoints.clock,
      deadline: (id) => this.store.leases.checkpoints.get(id),
      write: (checkpoints) => {
        this.written.push(checkpoints);
        return this.#write({ type: 'leaseCheckpoint', ...checkpoints });
      },
    },
  });

  static async with(ttls: readonly number[]): Promise<Leader> {
    const leader = new Leader();
    await leader.elect();
    for (const [at, ttl] of ttls.entries()) {
      leader.store.grantLease(at + 1, ttl, 1);
      leader.keeper.begun(at + 1);
    }
    return leader;
  }

  #write(command: Command): Promise<void> {
    if (this.isDiskFull) return Promise.reject(new RaftError('STORAGE_FULL', 'full', { outcome: 'not_applied' }));
    return new Promise((resolve, reject) => {
      this.held.push({ command, term: this.#term, resolve, reject });
      if (!this.isHolding) this.apply();
    });
  }

  apply(count = Infinity): void {
    for (const { command, term, resolve } of this.held.splice(0, count)) {
      execute(this.store, command, { index: 1, term });
      resolve();
    }
  }

  /** The writers get an error, and the entries stay in the log. */
  fail(): void {
    for (const { reject } of this.held)
      reject(new RaftError('DEADLINE_EXCEEDED', 'no response', { outcome: 'unknown' }));
  }

  /** Of the held entries, so many are committed before the new term. The others are appended in it. */
  async elect(committed = 0): Promise<void> {
    this.fail();
    this.apply(committed);
    const term = ++this.#term;
    this.held.push(...this.held.splice(0).map((entry) => ({ ...entry, term })));
    this.keeper.stateChanged();
    await this.clock.advance(0);
  }

  async left(): Promise<number | undefined> {
    return (await this.keeper.timeLeft([1]))[0];
  }
}

describe('the checkpoints of a keeper', () => {
  it('cost no entry for a lease that is renewed regularly', async () => {
    const leader = await Leader.with([TTL]);
    for (let i = 0; i < 10; i++) {
      await leader.clock.advance(TTL / 2);
      await leader.keeper.keepAlive([1]);
    }
    expect(leader.written).to.deep.equal([]);
  });

  it('have the new deadline of a lease that a command has renewed while its expiry is in flight', async () => {
    const leader = await Leader.with([TTL]);
    await leader.clock.advance(TTL - 100);
    leader.isHolding = true;
    await leader.clock.advance(500);
    const at = leader.held.findIndex(({ command }) => command.type === 'leaseExpire');
    expect(leader.held.splice(at, 1).map(({ command }) => command.type)).to.deep.equal(['leaseExpire']);
    leader.isHolding = false;
    leader.apply();
    // Like a command of a lock session, a revoke and a new grant remove the checkpoint and change the epoch.
    execute(leader.store, { type: 'leaseRevoke', id: 1 }, { index: 2, term: 1 });
    leader.store.grantLease(1, TTL, 2);
    leader.keeper.heard(1);
    await leader.keeper.checkpoint();
    await leader.elect();
    expect(await leader.left()).to.equal(TTL);
  });

  it('do not stop renewals if the log refuses them', async () => {
    const leader = await Leader.with([TTL]);
    leader.isDiskFull = true;
    await leader.clock.advance(TTL * 0.9);
    expect(leader.written).to.not.be.empty;
    expect(await leader.keeper.keepAlive([1])).to.deep.equal([TTL]);
  });

  it('keep the time that is left if a stall at the start of the term is noticed later', async () => {
    const leader = await Leader.with([TTL]);
    const { clock } = leader;
    const now = clock.now.bind(clock);
    let stall = 0;
    clock.now = () => now() + stall;
    const elected = leader.elect();
    stall = 8_000;
    await elected;
    await clock.advance(300);
    expect(leader.keeper.stoodStill).to.be.at.least(7_000);
    await leader.keeper.keepAlive([1]);
    await leader.keeper.checkpoint();
    await leader.elect();
    expect(await leader.left()).to.be.at.least(TTL - 1);
  });

  it('give the next leader the time that is left, and the full time after a renewal', async () => {
    const leader = await Leader.with([TTL]);
    await leader.clock.advance(20_000);
    await leader.elect();
    expect(await leader.left()).to.be.within(10_000, 12_000);
    await leader.keeper.keepAlive([1]);
    await leader.elect();
    expect(await leader.left()).to.equal(TTL);
  });

  it('leave a grace period after a change of leader', async () => {
    const leader = await Leader.with([TTL]);
    await leader.clock.advance(TTL - 100);
    await leader.keeper.checkpoint();
    await leader.elect();
    expect(await leader.left()).to.equal(GRACE);
  });

  for (const [ttl, term] of [
    [1_000, 250],
    [TTL, 250],
    [TTL, 3_000],
    [TTL, 17_000],
  ] as const) {
    it(`end a lease of ${ttl} ms if the leader is lost every ${term} ms`, async () => {
      const leader = await Leader.with([ttl]);
      const start = leader.clock.now();
      while (leader.store.leases.size > 0) {
        expect(leader.clock.now() - start).to.be.below(2 * (ttl + Math.min(ttl, GRACE)) + term);
        await leader.clock.advance(term);
        await leader.elect();
      }
      expect(leader.clock.now() - start).to.be.at.least(ttl);
    });
  }

  for (const outcome of ['in flight', 'of unknown outcome']) {
    it(`are cleared before a renewal is acknowledged if they are ${outcome}`, async () => {
      const leader = await Leader.with([TTL]);
      leader.isHolding = true;
      await leader.clock.until(() => leader.held.length > 0, 'a checkpoint is written', { within: TTL });
      if (outcome !== 'in flight') leader.fail();
      await leader.clock.advance(0);
      const renewal = leader.keeper.keepAlive([1]);
      await leader.clock.advance(0);
      leader.isHolding = false;
      leader.apply();
      expect(await renewal).to.deep.equal([TTL]);
      await leader.elect();
      expect(await leader.left()).to.equal(TTL);
    });
  }

  it('name each idle lease once, in bounded commands at a bounded rate', async () => {
    const leader = await Leader.with(Array.from({ length: 20_000 }, () => 600_000));
    await leader.elect();
    await leader.clock.advance(1_000);
    expect(leader.written.length).to.be.within(1, 10);
    await leader.clock.advance(9_000);
    const sizes = leader.written.splice(0).map(({ leases }) => leases.length);
    expect([Math.max(...sizes), sizes.reduce((a, b) => a + b)]).to.deep.equal([1_024, 20_000]);
    await leader.clock.advance(20_000);
    expect(leader.written.map(({ leases }) => leases.length)).to.deep.equal([0, 0, 0, 0]);
    const ids = Array.from({ length: 3_000 }, (_, at) => at + 1);
    await Promise.all(ids.map((id) => leader.keeper.keepAlive([id])));
    expect(leader.store.leases.checkpoints.size).to.equal(17_000);
    expect(leader.written.length).to.be.at.most(4 + 4);
  });

  it('skip leases that another shard renews, until they have their full time here', async () => {
    const leader = await Leader.with(Array.from({ length: 6_000 }, () => TTL));
    leader.isHome = false;
    await leader.clock.advance(20_000);
    expect(leader.written).to.have.length(0);
    leader.isHome = true;
    leader.keeper.replaced();
    await leader.keeper.checkpoint();
    await leader.elect();
    expect(await leader.keeper.timeLeft([1, 6_000])).to.deep.equal([TTL, TTL]);
  });

  it('never end a lease before the time of an acknowledged renewal', async function () {
    this.timeout(60_000);
    const ttls = [1_000, 6_000, 12_000];
    const action = fc.constantFrom('renew', 'renew', 'hold', 'release', 'apply', 'fail', 'elect', 'flush');
    const step = fc.record({ action, pick: fc.nat(2), pause: fc.constantFrom(0, 0, 130, 700, 4_000) });
    const property = fc.asyncProperty(fc.array(step, { minLength: 30, maxLength: 60 }), async (steps) => {
      const leader = await Leader.with(ttls);
      const { clock, keeper, store } = leader;
      const promised = ttls.map((ttl) => clock.now() + ttl);
      const actions = {
        renew: async (pick: number) => {
          const sentAt = clock.now();
          const [ttl = 0] = await keeper.keepAlive([pick + 1]);
          if (ttl > 0) promised[pick] = Math.max(promised[pick]!, sentAt + ttl);
        },
        hold: async () => void (leader.isHolding = true),
        release: async () => void (leader.isHolding = false),
        apply: async () => leader.apply(1),
        fail: async () => leader.fail(),
        elect: (pick: number) => leader.elect(pick),
        flush: () => keeper.checkpoint(),
      };
      for (const { action, pick, pause } of steps) {
        actions[action](pick).catch((error: unknown) => expect(error).to.be.instanceOf(RaftError));
        await clock.advance(pause);
        for (const [at, ttl] of ttls.entries()) {
          const { leases } = store;
          // What a leader that is elected now would give the lease, without any grace period.
          const deadline = leases.checkpoints.get(at + 1) ?? leases.checkpoints.clock + ttl;
          const left = leases.has(at + 1) ? Math.max(0, deadline - leases.checkpoints.clock) : 0;
          expect(clock.now() + left).to.be.at.least(promised[at]!);
        }
      }
      keeper.close();
    });
    await fc.assert(property, { seed: 1, numRuns: 80 });
  });
});

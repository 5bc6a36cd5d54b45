import type { Compare, KvsClient } from '@lolraft/kvs-client';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EndedLeases } from '../../src/shards/leases/ended-leases.js';
import type { EndListener } from '../../src/shards/leases/lease-end-feed.js';
import { LeaseSweeper } from '../../src/shards/leases/lease-sweeper.js';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { put } from '../support/requests.js';

/** A shard whose leases are all in another one. Each lease has one key. */
class Shard {
  readonly clock = new VirtualClock();
  readonly store = Store.empty();
  readonly alive = new Set<number>();
  readonly queried: number[] = [];
  readonly writes: (readonly Compare[])[] = [];
  listener: EndListener | undefined;
  /** Runs while a response about leases is on its way. */
  meanwhile: (() => void) | undefined;
  readonly feed = {
    isComplete: true,
    subscribe: (listener: EndListener): void => void (this.listener = listener),
    unsubscribe: (): void => void (this.listener = undefined),
  };

  constructor(leases: number) {
    this.store.divideLeases(() => false);
    for (let id = 1; id <= leases; id++) {
      this.alive.add(id);
      this.put(`k${id}`, id);
    }
    const timesToLive: KvsClient['leases']['timesToLive'] = async (ids) => {
      this.queried.push(...ids);
      const times = ids.map((id) => (this.alive.has(id) ? { id, left: 1, ttl: 1 } : undefined));
      this.meanwhile?.();
      this.meanwhile = undefined;
      return times;
    };
    const txn: KvsClient['txn'] = async (compare, success) => {
      this.writes.push(compare);
      const before = this.store.revision;
      execute(this.store, { type: 'txn', compare, success, failure: [] }, { index: 1, term: 1 });
      return { succeeded: this.store.revision > before, revision: 0, results: [] };
    };
    new LeaseSweeper({
      ...{ clock: this.clock, feed: this.feed, store: () => this.store, isActive: () => true, hasStopped: () => false },
      client: () => ({ txn, leases: { timesToLive } }),
      onError: (error) => expect.fail(String(error)),
    });
  }

  put(key: string, lease: number): void {
    execute(this.store, { ...put(key, 'v'), lease }, { index: 1, term: 1 });
  }

  end(...ids: number[]): void {
    for (const id of ids) this.alive.delete(id);
    if (this.feed.isComplete) this.listener?.(ids);
  }

  async runSweeps(count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      await this.clock.advance(500);
      await new Promise(setImmediate);
    }
  }
}

describe('the sweeper of a shard', () => {
  it('checks a lease once, and again only after its end', async () => {
    const shard = new Shard(300);
    await shard.runSweeps(5);
    shard.put('other', 0);
    await shard.runSweeps(5);
    expect(shard.queried.splice(0)).to.have.length(300);
    shard.end(7);
    await shard.runSweeps(5);
    expect([shard.queried, shard.store.leases.attached]).to.deep.equal([[7], 299]);
  });

  it('deletes the keys of many leases in one write', async () => {
    const shard = new Shard(300);
    shard.end(...shard.alive);
    await shard.runSweeps(2);
    expect(shard.writes.map(({ length }) => length)).to.deep.equal([128, 128, 44]);
    expect([shard.store.size, shard.listener]).to.deep.equal([0, undefined]);
  });

  it('misses no lease end during a request, and keeps a key that has changed', async () => {
    const shard = new Shard(3);
    shard.end(2, 3);
    shard.meanwhile = () => {
      shard.end(1);
      shard.put('k2', 0);
    };
    await shard.runSweeps(2);
    expect([shard.store.size, shard.store.leases.attached]).to.deep.equal([1, 0]);
  });

  it('deletes a key that comes after the end of its lease', async () => {
    const shard = new Shard(2);
    shard.end(1);
    await shard.runSweeps(3);
    shard.put('late', 1);
    await shard.runSweeps(1);
    expect(shard.store.size).to.equal(1);
  });

  it('checks all leases while the feed is incomplete', async () => {
    const shard = new Shard(2);
    await shard.runSweeps(1);
    shard.feed.isComplete = false;
    shard.end(1);
    await shard.runSweeps(1);
    expect(shard.store.size).to.equal(1);
  });
});

describe('the list of ended leases', () => {
  const { signal } = new AbortController();

  it('gives a waiting reader the next end, and says when ends may be missing', async () => {
    const ends = new EndedLeases(new VirtualClock());
    const first = await ends.after(undefined, signal);
    const waiting = ends.after(first, signal);
    ends.add(5);
    const second = await waiting;
    expect([first.ids, second.ids]).to.deep.equal([undefined, [5]]);
    for (let id = 0; id < 20_000; id++) ends.add(id);
    const third = await ends.after(second, signal);
    const interrupted = ends.after(third, signal);
    ends.reset();
    expect([third.ids, (await interrupted).ids]).to.deep.equal([undefined, undefined]);
  });
});

import { Leadership } from '@lolraft/app/parts';
import { type Command, leaseRoutingKey } from '@lolraft/kvs-client';
import { decodeCommand, encodeCommand } from '@lolraft/kvs-client/internal';
import { VirtualClock } from '@lolraft/raft-testkit';
import { type Order, ShardApp } from '@lolraft/sharding';
import { encodeOrder } from '@lolraft/sharding/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ServedGroup } from '../../src/service/store-deps.js';
import { StoreLeases } from '../../src/service/store-leases.js';
import { ShardedKvsApp } from '../../src/shards/sharded-app.js';

const TTL = 1_000;

/** The leader of a shard, with a log whose next entries the test can hold back. */
class Leader {
  readonly clock = new VirtualClock();
  readonly app: ShardedKvsApp = new ShardedKvsApp({ onServing: (isOther) => isOther && this.leases.replaced() });
  readonly shard: ShardApp;
  readonly leases: StoreLeases;
  readonly held: (() => Promise<void>)[] = [];
  #index = 0;

  constructor(begins: 'with everything' | 'with nothing') {
    const { app, clock } = this;
    this.shard = new ShardApp(app, { begins });
    const group = {
      consensusState: { role: 'leader', term: 1 },
      read: async () => undefined,
      write: (payload: Uint8Array) =>
        new Promise((resolve) => {
          expect(decodeCommand(payload).type).to.equal('leaseExpire');
          this.held.push(async () => resolve({ value: await this.#apply(payload) }));
        }),
    } as unknown as ServedGroup;
    this.leases = new StoreLeases({ app, clock, group, leadership: new Leadership(group, new Uint8Array(), clock) });
  }

  async #apply(payload: Uint8Array): Promise<Uint8Array | undefined> {
    return (await this.shard.apply([{ index: ++this.#index, term: 1, time: 0, payload }]))[0];
  }

  async write(command: Command): Promise<void> {
    await this.#apply(encodeCommand(command));
  }

  async give(order: Order, bytes?: Uint8Array): Promise<void> {
    await this.#apply(encodeOrder(order, bytes));
  }

  /** Applies the held-back entries, and all that the leader writes within `time` milliseconds. */
  async run(time: number): Promise<void> {
    for (let left = time; left > 0; left -= 50) {
      for (const apply of this.held.splice(0)) await apply();
      await this.wait(50);
    }
  }

  async wait(time: number): Promise<void> {
    for (let left = time; left > 0; left -= 50) {
      await this.clock.advance(50);
      await new Promise(setImmediate);
    }
  }
}

async function withLeases(...ids: number[]): Promise<Leader> {
  const leader = new Leader('with everything');
  await leader.shard.install(undefined);
  for (const id of ids) await leader.write({ type: 'leaseGrant', id, ttl: TTL });
  return leader;
}

describe('a lease that moves to another shard', () => {
  it('gets its full TTL there, however long the copy has waited under a new leader', async () => {
    const range = { from: '', to: 'm' };
    const { bytes } = (await withLeases(1)).app.exportKeys(range, 1_000);
    const target = new Leader('with nothing');
    await target.shard.install(undefined);
    await target.give({ type: 'come', move: 1, range });
    const ranges = [{ ...range, length: bytes.length }];
    await target.give({ type: 'put', move: 1, round: 0, from: '', ranges, time: 0 }, bytes);
    target.leases.stateChanged();
    await target.wait(2 * TTL);
    await target.give({ type: 'take', move: 1, round: 0 });
    await target.run(TTL - 100);
    expect(target.app.store.leases.has(1)).to.equal(true);
    await target.run(TTL);
    expect(target.app.store.leases.has(1)).to.equal(false);
  });

  it('does not prevent the expiry of a lease that stays and was due with it', async () => {
    const source = await withLeases(1, 2);
    source.leases.stateChanged();
    await source.wait(2 * TTL);
    await source.give({ type: 'leave', move: 1, range: { from: leaseRoutingKey(2) } });
    await source.give({ type: 'round', move: 1, round: 1, isLast: true });
    await source.run(2 * TTL);
    expect(source.app.store.leases.has(1)).to.equal(false);
  });
});

import { CLUSTER_VERSION, EntryTooLargeError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { copyPiece } from '../../src/client/copy-piece.js';
import { RangeOwnership, type Order, ShardApp } from '../../src/index.js';
import { ALL_KEYS } from '../../src/keys/key-range.js';
import { encodeOrder } from '../../src/group/orders.js';
import type { GroupOrders } from '../../src/client/group-orders.js';
import { Hosts, RELEASED } from '../support/hosts.js';
import { mapApp, mapCodec } from '../support/map-app.js';

const move = 7;
const range = { from: 'm' };
const context = { index: 1, time: 0 };

/** A move between two groups without logs. The target restarts from its stored state after each order. */
class Move {
  readonly from = mapApp();
  readonly to = mapApp();
  readonly source = new RangeOwnership({ held: [ALL_KEYS], last: 0 });
  target = new RangeOwnership({ held: [], last: 0 });
  readonly sentOrders: (readonly [Order, Uint8Array])[] = [];
  refusals = 0;
  readonly #orders: Pick<GroupOrders, 'give' | 'copy'>;

  constructor(limit: number) {
    this.source.obey({ type: 'leave', move, range }, new Uint8Array(), this.from, context);
    this.give({ type: 'come', move, range });
    this.#orders = {
      copy: async (_, question) => {
        const copied = this.source.copy(question, this.from, 0);
        return copied && { piece: copied.piece, bytes: Buffer.concat(copied.bytes) };
      },
      give: async (_, order, bytes = new Uint8Array()) => {
        const { length } = encodeOrder(order, bytes);
        if (length > limit) {
          this.refusals++;
          throw new EntryTooLargeError(length, limit);
        }
        this.sentOrders.push([order, bytes]);
        this.give(order, bytes);
        return this.target.standing();
      },
    };
  }

  give(order: Order, bytes: Uint8Array = new Uint8Array()): void {
    this.target.obey(order, bytes, this.to, context);
    this.target = new RangeOwnership(JSON.parse(JSON.stringify(this.target.freeze())));
  }

  put(key: string, value: string | null): void {
    this.source.touch(key);
    void this.from.apply([{ ...context, term: 1, payload: mapCodec.command.encode({ op: 'put', key, value }) }]);
  }

  async copyRound(round: number): Promise<void> {
    this.source.obey({ type: 'round', move, round, isLast: false }, new Uint8Array(), this.from, context);
    for (let from: string | undefined = range.from; from !== undefined; )
      from = (await copyPiece(this.#orders, { source: '', target: '', move, round, from }))?.coming?.next;
  }

  get hasFragments(): boolean {
    return this.sentOrders.some(([{ type }]) => type === 'fragment');
  }
}

describe('a piece of a move', function () {
  this.timeout(60_000);

  it('is measured with its keys as they are sent', async () => {
    const moving = new Move(512 * 1024);
    await moving.copyRound(0);
    for (let i = 0; i < 100; i++) moving.put(`q${i}${'\0'.repeat(4_096)}`, null);
    await moving.copyRound(1);
    expect(moving.refusals).to.equal(0);
  });

  it('gets smaller if the target refuses it', async () => {
    const moving = new Move(10_000);
    for (let i = 0; i < 50; i++) moving.put(`q${i}`, 'v'.repeat(1_000));
    await moving.copyRound(0);
    expect([moving.to.state, moving.hasFragments]).to.deep.equal([moving.from.state, false]);
  });

  it('goes in fragments if one key is larger than an entry', async () => {
    const moving = new Move(10_000);
    for (const key of ['n', 'o', `p${'\0'.repeat(5_000)}`]) moving.put(key, '日'.repeat(key === 'n' ? 1 : 20_000));
    await moving.copyRound(0);
    expect([moving.to.state, moving.hasFragments]).to.deep.equal([moving.from.state, true]);
  });

  it('is never made of repeated fragments, or of those of two senders', async () => {
    const sent = async (value: string): Promise<Move['sentOrders']> => {
      const moving = new Move(1_000);
      moving.put('n', value.repeat(3_000));
      await moving.copyRound(0);
      return moving.sentOrders;
    };
    const [first, second] = [await sent('a'), await sent('b')];
    const moving = new Move(1_000);
    first.forEach((fragment, i) => {
      for (const [order, bytes] of [second[i] ?? fragment, fragment, fragment]) moving.give(order, bytes);
    });
    expect(moving.to.state.get('n')).to.equal('a'.repeat(3_000));
  });

  it('is checked by the app before its last fragment enters the log', async () => {
    const moving = new Move(1_000);
    moving.put('n', 'v'.repeat(3_000));
    await moving.copyRound(0);
    const checkImport = (): never => {
      throw new Error('the app refuses');
    };
    const app = new ShardApp(
      { ...mapApp(), checkImport, prepareEntry: (payload) => payload },
      { begins: 'with nothing' },
    );
    const payloads = [{ type: 'come', move, range } as const].map((order) => encodeOrder(order));
    payloads.push(...moving.sentOrders.map(([order, bytes]) => encodeOrder(order, bytes)));
    const last = payloads.pop() ?? new Uint8Array();
    expect(() => app.prepareEntry?.(last)).to.throw('earlier fragments');
    await app.apply(payloads.map((payload, i) => ({ index: i + 1, term: 1, time: 0, payload })));
    expect(() => app.prepareEntry?.(last)).to.throw('the app refuses');
  });

  it('brings a value that has just fitted into an entry to a new group', async () => {
    await using hosts = new Hosts(['h1']);
    await hosts.start(['h1']);
    const value = 'v'.repeat(2 * 1024 * 1024 - 64);
    await hosts.put('z', value);
    await hosts.split('m', ['h1']);
    expect((await hosts.get('z')) === value).to.equal(true);
  });

  it('brings a large key to a group that a host of 0.4.0 leads at cluster version 1', async () => {
    await using hosts = new Hosts(['h1'], { build: RELEASED, maxEntryBytes: 10_000 });
    await hosts.start(['h1']);
    const value = 'v'.repeat(10_000 - 64);
    await hosts.put('z', value);
    const shard = await hosts.split('m', ['h1']);
    expect((await hosts.get('z')) === value).to.equal(true);
    const versions = ['main', shard].map((group) => hosts.replica('h1', group)?.configuration.clusterVersion);
    expect(versions).to.deep.equal([1, CLUSTER_VERSION]);
  });
});

import { rejects } from 'node:assert/strict';
import {
  type SnapshotSource,
  type AppliedCommand,
  InvalidArgumentError,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { MemoryNetwork, MemorySnapshots } from '@lolraft/raft-testkit';
import { type KeyRange, ShardAdmin, ShardHost } from '@lolraft/sharding';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { type KeyedApp, keyedApp } from '../keyed/app.js';
import { KeyedClient } from '../keyed/client.js';
import { keyedCodec } from '../keyed/codec.js';

/** Any character of Unicode. The unit 'binary' of fast-check means the same, and takes a second to make. */
const character = fc
  .oneof(fc.nat(0xd7ff), fc.integer({ min: 0xe000, max: 0x10ffff }))
  .map((code) => String.fromCodePoint(code));

interface Add {
  readonly item: string;
  readonly add: number;
}

const stock: KeyedApp<Add, number, number> = {
  keyOf: ({ item }) => item,
  apply: (value = 0, { add }) => ({ value: value + add === 0 ? undefined : value + add, answer: value + add }),
};

const codec = keyedCodec<Add, number, number>();
const all = (app: ReturnType<typeof keyedApp>, range: KeyRange = { from: '' }) =>
  codec.answer.decode(app.query(codec.query.encode({ range, limit: 1e9 })) as Uint8Array);

function filled(items: readonly string[]) {
  const app = keyedApp(stock);
  const commands = items.map((item, i): AppliedCommand => {
    return {
      index: i + 1,
      term: 1,
      time: 0,
      payload: codec.command.encode({ command: { item, add: 1 }, isStrict: true }),
    };
  });
  void app.apply(commands);
  return app;
}

const items = fc.array(fc.string({ unit: character, maxLength: 4 }), { maxLength: 30 });

describe('a keyed app', () => {
  it('restores a snapshot from pieces of any size, without later writes', async () => {
    await fc.assert(
      fc.asyncProperty(items, fc.integer({ min: 1, max: 50 }), async (input, size) => {
        const app = filled(input);
        const before = all(app);
        const view = app.snapshot?.() as SnapshotSource;
        void app.apply([
          {
            index: 99,
            term: 1,
            time: 0,
            payload: codec.command.encode({ command: { item: 'later', add: 1 }, isStrict: true }),
          },
        ]);
        const bytes = Buffer.concat([...(view.read() as Iterable<Uint8Array>)]);
        const read = async function* () {
          for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
        };
        const other = keyedApp(stock);
        await other.install({ index: 1, term: 1, time: 0, read } satisfies StoredSnapshot);
        expect(all(other)).to.deep.equal(before);
      }),
    );
  });

  it('exports and imports any range, in pieces of any size', () => {
    fc.assert(
      fc.property(
        items,
        fc.string({ unit: character, maxLength: 3 }),
        fc.integer({ min: 0, max: 40 }),
        (input, cut, size) => {
          const [from, to] = [filled(input), filled(['old', cut])];
          const context = { index: 1, time: 0, exportTime: 0 };
          for (let next: string | undefined = cut; next !== undefined; ) {
            const range: KeyRange = { from: next };
            const part = from.exportKeys(range, size);
            to.importKeys({ from: next, to: part.next }, part.bytes, context);
            next = part.next;
          }
          expect(all(to, { from: cut })).to.deep.equal(all(from, { from: cut }));
          to.importKeys({ from: cut }, undefined, context);
          expect(all(to, { from: cut })).to.deep.equal([]);
        },
      ),
    );
  });

  it('behaves as one app on any number of shards', async function () {
    this.timeout(60_000);
    const network = new MemoryNetwork();
    await using _host = await ShardHost.start({
      id: 'h1',
      initial: 'new',
      cluster: { name: 'stock', token: '' },
      members: [{ id: 'h1', address: 'mem:h1' }],
      transport: network.transport('mem:h1'),
      clients: network.client(),
      storage: new MemoryStorage(),
      snapshots: new MemorySnapshots(),
      app: () => keyedApp(stock),
      log: () => undefined,
    });
    const connection = { transport: network.client(), endpoints: ['mem:h1'], timeout: 60_000 };
    await using client = new KeyedClient(stock, connection);
    await using admin = new ShardAdmin(connection);
    const names = Array.from({ length: 2_100 }, (_, i) => `item ${String(i).padStart(4, '0')}`);
    await Promise.all(names.map((item) => client.write({ item, add: 1 })));
    await admin.split('item 1500');
    expect((await admin.map()).shards).to.have.length(2);
    const seen: string[] = [];
    for await (const [item] of client.entries()) seen.push(item);
    expect(seen).to.deep.equal(names);
    expect(await client.write({ item: 'item 2000', add: -1 })).to.equal(0);
    expect([await client.get('item 2000'), await client.get('item 2001')]).to.deep.equal([undefined, 1]);
    // The client makes each command strict, although the app is not.
    await client.write({ item: 'large', add: Number.MAX_VALUE });
    await rejects(client.write({ item: 'large', add: Number.MAX_VALUE }), { appCode: 'NOT_JSON' });
    await rejects(client.write({ item: 'large', add: NaN }), InvalidArgumentError);
    await rejects(client.get(42 as never), InvalidArgumentError);
    expect(await client.get('large')).to.equal(Number.MAX_VALUE);
  });
});

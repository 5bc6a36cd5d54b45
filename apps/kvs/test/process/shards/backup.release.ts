import { type KeyValue, KvsClient, StaleTokenError } from '@lolraft/kvs-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { Counters } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { kvs, output } from '../../support/call.js';
import { failure } from '../../support/failure.js';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const LETTERS = Array.from('0123456789abcdefghijklmnopqrstuvwxyz');
const COUNTED = ['a/count', 'm/count', 'n/count', 'z/count'];

async function contents(client: KvsClient): Promise<Map<string, KeyValue>> {
  const all: KeyValue[] = [];
  for await (const kv of client.range('all')) all.push(kv);
  const found = new Map(all.map((kv) => [text(kv.key), kv]));
  expect(found.size, 'every key once').to.equal(all.length);
  return found;
}

describe('the backup of a store with shards', function () {
  this.timeout(600_000);

  it('is one file with everything, taken while clients write, shards are split and merged, and a node is killed', async () => {
    const ids = ['n1', 'n2', 'n3'];
    await using store = await ShardedStore.bootstrap(ids, 4);
    const { admin, client, fleet } = store;
    await store.waitForShards(4);
    const lease = await client.leases.grant(600_000);
    await client.leases.grant(500_000);
    for (const letter of LETTERS) {
      await client.put(`${letter}/once`, letter.repeat(1_000));
      for (const value of ['1', '2', '3']) await client.put(`${letter}/often`, value);
      await client.put(`${letter}/leased`, 'v', { lease });
    }
    for (const [key, token] of [
      ['0', 7],
      ['z', 9],
    ] as const)
      await client.put(key, 'v', { guard: { name: 'lock', token } });
    const before = await contents(client);

    const load = new Counters(client, COUNTED, 5);
    const file = path.join(fleet.folder, 'backup.kvs');
    let isSaving = true;
    const moving = (async () => {
      while (isSaving) {
        await admin.split('m/often');
        await admin.merge('m/often');
      }
    })();
    let least: ReadonlyMap<string, number> = load.counts;
    for (let changes = 0; changes < 4; ) {
      const { epoch } = await admin.map();
      least = new Map(load.counts);
      await output(['snapshot', 'save', file, '--force']);
      changes = (await admin.map()).epoch - epoch;
    }
    isSaving = false;
    const most = new Map(load.counts);
    await moving;
    await load.check();
    for (const id of ids) await store.counts(id);
    const later = path.join(fleet.folder, 'later.kvs');
    const saved = (await admin.map()).shards.length;
    const saving = output(['snapshot', 'save', later]);
    await until(() => readdirSync(fleet.folder).some((name) => name.startsWith('.later.kvs')), 'it has begun');
    await fleet.kill('n2');
    await saving;

    const info = JSON.parse(await output(['snapshot', 'info', file, '--json']));
    expect(info).to.include({ group: 'main', keys: before.size + COUNTED.length });
    const named = ['--node', fleet.node('n1').address];
    const refused = await kvs(['snapshot', 'save', `${file}.one`, ...named]);
    expect([refused.code, refused.err.includes('without --node')]).to.deep.equal([2, true]);

    for (const { backup, flags, from, to } of [
      { backup: file, flags: [], from: least, to: most },
      { backup: later, flags: ['--shards', '3'], from: load.counts, to: load.counts },
    ]) {
      const restoring = ['--restore', backup, '--cluster-token', 'restored', ...flags];
      await using target = new ShardedStore(await Fleet.bootstrap(['m1'], restoring), ['m1']);
      if (flags.length > 0) await target.waitForShards(Math.max(3, saved));
      const found = await contents(target.client);
      for (const key of COUNTED) {
        const { value, version } = found.get(key) as KeyValue;
        expect(version, key).to.equal(Number(text(value)));
        expect(version, key).to.be.within(from.get(key) as number, (to.get(key) as number) + 1);
        found.delete(key);
      }
      expect(found).to.deep.equal(before);
      const revisions = [...before.values()].map(({ modRevision }) => modRevision);
      expect(info.revision).to.be.at.least(Math.max(...revisions));
      const leases = [];
      for await (const { ttl, keys } of target.client.leases.list()) leases.push([ttl, keys]);
      expect(leases.sort()).to.deep.equal([
        [500_000, 0],
        [600_000, LETTERS.length],
      ]);
      for (const key of ['0', 'k', 'z']) {
        const stale = await failure(target.client.put(key, 'v', { guard: { name: 'lock', token: 8 } }));
        expect(stale, key).to.be.instanceOf(StaleTokenError).and.include({ newest: 9 });
      }
      expect((await target.client.put('z/once', 'later')).revision).to.be.above(info.revision);
    }
  });

  it('ends the watch of a shard if another cluster without that shard takes the address', async () => {
    await using old = await ShardedStore.bootstrap(['n1'], 1);
    await using next = await ShardedStore.bootstrap(['m1'], 1);
    for (const store of [old, next]) await store.waitForShards(1);
    await old.admin.split('m');
    let { address } = old.fleet.node('n1');
    const ws = new WsClientTransport();
    await using client = new KvsClient({
      transport: { connect: (_, options) => ws.connect(address, options) },
      endpoints: [address],
    });
    const watch = client.watch({ key: 'z' });
    await watch.started();
    const changes = watch[Symbol.asyncIterator]();
    await old.client.put('z', '1');
    expect(await changes.next()).to.include({ done: false });

    ({ address } = next.fleet.node('m1'));
    await old.fleet.kill('n1');
    expect(await failure(changes.next())).to.include({ code: 'IDENTITY_MISMATCH' });
  });

  it('fails with the name of a shard that has no leader, and leaves no file', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 1);
    const { admin, fleet } = store;
    await store.waitForShards(1);
    await fleet.join('n2', ['n1']);
    await until(async () => 'n2' in (await admin.map()).hosts, 'the map has n2');
    const { shards } = await admin.split('m', { hosts: ['n2'] });
    await fleet.kill('n2');
    const before = readdirSync(fleet.folder);
    const { code, err } = await kvs(['snapshot', 'save', path.join(fleet.folder, 'backup.kvs'), '--timeout', '3s']);
    expect(code).not.to.equal(0);
    expect(err).to.include(`shard ${shards[1]?.group}, with the keys from "m", cannot be saved`);
    expect(readdirSync(fleet.folder)).to.deep.equal(before);
  });
});

import { CrossShardError, KvsClient, NotOnShardsError, putKey } from '@lolraft/kvs-client';
import { asKvsError } from '@lolraft/kvs-client/internal';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { output } from '../../support/call.js';
import { failure } from '../../support/failure.js';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();
const KEYS = Array.from({ length: 36 }, (_, i) => `${i.toString(36)}/key`);

describe('kvs serve --shards', function () {
  this.timeout(600_000);

  for (const ids of [['n1'], ['n1', 'n2', 'n3']])
    it(`serves the same client and commands on ${ids.length} node${ids.length > 1 ? 's' : ''}, also after a restart`, async () => {
      await using store = await ShardedStore.bootstrap(ids, 6);
      const { client, fleet } = store;
      // The store is still being split into shards.
      await Promise.all(KEYS.map((key) => client.put(key, `value of ${key}`)));
      const { shards } = await store.waitForShards(6);
      expect(new Set(shards.map(({ group }) => group)).size).to.equal(6);
      // With many groups most are idle, and idle groups send nothing.
      const { settings } = await client.status();
      expect(settings.find(({ name }) => name === 'consensus.rest')).to.include({ value: true });

      expect(await store.keys()).to.deep.equal(KEYS);
      expect(await client.count({ from: '3', to: 'x' })).to.equal(30);
      const some: string[] = [];
      for await (const { key, value } of client.range({ from: '5', to: 't' }, { limit: 20, keysOnly: true }))
        some.push(text(key) + text(value));
      expect(some).to.deep.equal(KEYS.slice(5, 25));
      const before = await client.get('k/key');
      expect(text(before?.value)).to.equal('value of k/key');
      expect(await client.cas('k/key', { modRevision: before!.modRevision }, 'swapped')).to.include({ swapped: true });
      expect(await client.cas('k/key', { modRevision: before!.modRevision }, 'lost')).to.include({ swapped: false });
      expect(await client.delete('b/key')).to.include({ deleted: true });
      expect(await client.txn([], [putKey('a/1', '1'), putKey('a/2', '2')])).to.include({ succeeded: true });
      expect(await client.deleteRange({ prefix: 'a/' })).to.include({ deleted: 3 });

      expect(await output(['put', 'a/key', 'from the command line'])).to.match(/^revision \d+\n$/);
      expect(await output(['get', 'a/key'])).to.equal('from the command line\n');
      expect(await output(['range', '--count'])).to.equal('35\n');
      const dumped = await output(['dump']);
      expect(await output(['load'], dumped.replaceAll('value of', 'next value of'))).to.equal('loaded 35\n');
      expect(text((await client.get('z/key'))?.value)).to.equal('next value of z/key');

      const kept = await client.get('z/key');
      await Promise.all(ids.map((id) => fleet.terminate(id)));
      await Promise.all(ids.map((id) => fleet.start(id)));
      expect(await client.get('z/key')).to.deep.equal(kept);
      expect(await store.keys()).to.deep.equal(KEYS.filter((key) => key !== 'b/key'));
      const { revision } = await client.put('z/key', 'later');
      expect(revision).to.be.above(kept!.modRevision);
    });

  it('refuses what no shard can do by itself, and names the shards of a transaction over several', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 2);
    const { client } = store;
    const { shards } = await store.waitForShards(2);
    const crossing = await failure(client.txn([], [putKey('0', ''), putKey('z', '')]));
    expect(crossing).to.be.instanceOf(CrossShardError);
    for (const { group } of shards) expect(String(crossing)).to.include(group);
    expect(await store.keys()).to.deep.equal([]);
    expect(await failure(client.deleteRange('all'))).to.be.instanceOf(CrossShardError);

    await client.put('z', 'v');
    const calls: Record<string, () => Promise<unknown>> = {
      'the size': () => client.stats(),
      'compaction up to a revision': () => client.compact(1),
      'a history limit in revisions': () => client.setRetention({ revisions: 1, bytes: 1 }),
      'a watch from a revision': () => client.watch('all', { fromRevision: 1 })[Symbol.asyncIterator]().next(),
    };
    for (const [what, call] of Object.entries(calls))
      expect(asKvsError(await failure(call())), what).to.be.instanceOf(NotOnShardsError);
    expect(text((await client.get('z'))?.value)).to.equal('v');
  });

  it('moves keys with the token of its nodes if callers have to authenticate', async () => {
    const folder = makeDataFolder(undefined, 'shards-access');
    try {
      const [nodes, user] = [createToken('nodes', 'admin', Infinity), createToken('user', 'write', Infinity)];
      const access = path.join(folder.path, 'access');
      const token = path.join(folder.path, 'token');
      writeFileSync(access, `${formatToken(nodes.record)}\n${formatToken(user.record)}\n`, { mode: 0o600 });
      writeFileSync(token, nodes.token, { mode: 0o600 });
      const flags = ['--shards', '3', '--access-file', access, '--shard-token-file', token];
      await using store = new ShardedStore(await Fleet.bootstrap(['n1'], flags), ['n1'], { credential: user.token });
      await store.client.put('z', 'v');
      await store.waitForShards(3);
      expect(await store.keys()).to.deep.equal(['z']);
    } finally {
      folder.remove();
    }
  });

  it('gives a new node its share, and serves clients that know only that node', async () => {
    await using store = await ShardedStore.bootstrap(['n1', 'n2', 'n3'], 4);
    const { admin, client, fleet } = store;
    await Promise.all(KEYS.map((key) => client.put(key, key)));
    await store.waitForShards(4);
    await fleet.join('n4', ['n1']);
    await until(async () => Object.hasOwn((await admin.map()).hosts, 'n4'), 'the map has n4');
    await admin.apply(await admin.plan());
    const { groups } = await admin.map();
    expect(Object.values(groups).filter(({ hosts }) => hosts.includes('n4'))).to.have.length.above(2);
    await using late = new KvsClient({ transport: fleet.transport, endpoints: fleet.addressesOf('n4') });
    expect(text((await late.get('z/key'))?.value)).to.equal('z/key');
    expect(await late.count('all')).to.equal(KEYS.length);
  });
});

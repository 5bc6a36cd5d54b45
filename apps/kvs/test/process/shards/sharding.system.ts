import type { KvsClient } from '@lolraft/kvs-client';
import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import path from 'node:path';
import { Counters } from '@lolraft/tool-demo';
import { makeLeader } from '@lolraft/tool-process-kit';
import { kvs, output } from '../../support/call.js';
import { Fleet } from '../support/fleet.js';
import { gone, present } from '../support/leased-keys.js';
import { more, ShardedStore } from '../support/sharded-store.js';
import { WatchReader } from '../support/watch-reader.js';

describe('a store without shards', function () {
  this.timeout(600_000);

  const leased = ['user/010', 'user/070', 'user/130', 'user/190'];
  const users = Array.from({ length: 200 }, (_, i) => `user/${String(i).padStart(3, '0')}`);

  async function filled(client: KvsClient): Promise<ReadonlyMap<string, object | undefined>> {
    for (const key of users) await client.put(key, `first ${key}`);
    for (const key of users.slice(50, 150)) await client.put(key, `second ${key}`);
    return new Map(await Promise.all(users.map(async (key) => [key, await client.get(key)] as const)));
  }

  async function hasAll(store: ShardedStore, kept: ReadonlyMap<string, object | undefined>): Promise<void> {
    const { shards } = await store.waitForShards(4);
    for (const [i, { from }] of shards.entries()) {
      const to = shards[i + 1]?.from;
      const count = await store.client.count({ from, ...(to === undefined ? undefined : { to }) });
      expect(count, `keys from ${from}`).to.be.within(40, 60);
    }
    for (const [key, kv] of kept) expect(await store.client.get(key), key).to.deep.equal(kv);
    const newest = Math.max(...[...kept.values()].map((kv) => (kv as { modRevision: number }).modRevision));
    expect((await store.client.put('user/000', 'later')).revision).to.be.above(newest);
  }

  it('gets shards by a rolling restart: revisions stay, and watches and leases continue', async () => {
    const ids = ['n1', 'n2', 'n3'];
    const fleet = await Fleet.bootstrap(ids);
    await using store = new ShardedStore(fleet, ids);
    const { client } = store;
    const kept = await filled(client);
    const lease = await client.leases.hold(10_000);
    const granted = await client.leases.grant(600_000);
    await Promise.all(leased.map((key) => client.put(`${key}/held`, 'v', { lease })));
    await Promise.all(leased.map((key) => client.put(`${key}/granted`, 'v', { lease: granted })));
    const counted = ['user/050/load', 'user/load'];
    const all = await WatchReader.begin(client, { from: 'user/', to: 'user0' });
    const one = await WatchReader.begin(client, { key: 'user/load' });
    const load = new Counters(client, counted);
    fleet.flags = ['--shards', '4'];
    for (const id of ids) {
      await more(load, 5);
      await fleet.terminate(id);
      await more(load, 5);
      await fleet.start(id);
    }
    await store.waitForShards(4);
    await more(load, 5);
    await load.check();
    await all.reaches(load.counts, counted);
    await one.reaches(load.counts, ['user/load']);
    await Promise.all([all, one].map((reader) => reader.end()));

    expect(lease.isAlive).to.equal(true);
    expect(await present(client, '/held')).to.deep.equal(leased);
    await client.leases.revoke(granted.id);
    await gone(client, '/granted');
    await lease.revoke();
    await gone(client, '/held');
    for (const key of counted) await client.delete(key);
    await hasAll(store, kept);

    await fleet.terminate('n3');
    fleet.flags = [];
    expect((await (await fleet.launch('n3')).exited).code).to.equal(2);
    expect(fleet.log('n3')).to.include('add --shards');
  });

  it('can be saved before the last node has shards, and can go back after a snapshot', async () => {
    const ids = ['n1', 'n2'];
    const fleet = await Fleet.bootstrap(ids);
    await using store = new ShardedStore(fleet, ids);
    await store.client.put('a', 'kept');
    await fleet.terminate('n1');
    fleet.flags = ['--shards', '2'];
    await fleet.start('n1');
    // A transfer fails while the two nodes still elect a leader.
    const client = fleet.client(...ids);
    await makeLeader(client, nodeId('n1'));
    await output(['snapshot', 'save', path.join(fleet.folder, 'backup.kvs')]);
    await fleet.terminate('n1');
    const leaderless = await kvs(['snapshot', 'save', path.join(fleet.folder, 'none.kvs'), '--timeout', '1s']);
    expect(leaderless.err).to.include('group main cannot be saved');
    fleet.flags = [];
    await fleet.start('n1');
    expect(await store.keys()).to.deep.equal(['a']);
  });

  it('is restored from a backup as a store with shards, and keeps the revisions of its keys', async () => {
    await using source = new ShardedStore(await Fleet.bootstrap(['n1']), ['n1']);
    const kept = await filled(source.client);
    const file = path.join(source.fleet.folder, 'backup.kvs');
    await output(['snapshot', 'save', file]);
    const flags = ['--shards', '4', '--restore', file, '--cluster-token', 'restored'];
    const ids = ['m1', 'm2', 'm3'];
    await using target = new ShardedStore(await Fleet.bootstrap(ids, flags), ids);
    await hasAll(target, kept);
    for (const [group, { hosts }] of Object.entries((await target.admin.map()).groups))
      expect(hosts, group).to.deep.equal(ids);
  });
});

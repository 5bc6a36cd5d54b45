import { KvsClient } from '@lolraft/kvs-client';
import { nodeId } from '@lolraft/raft-core';
import { DirectoryClient, ShardAdmin } from '@lolraft/sharding';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { until } from '@lolraft/tool-process-kit';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

describe('a store with shards that began on one node', function () {
  this.timeout(300_000);

  it('ends its process if its start fails after it has opened its shards', async () => {
    await using fleet = await Fleet.bootstrap(['n1'], ['--shards', '2']);
    await fleet.terminate('n1');
    const [address = ''] = fleet.addressesOf('n1');
    const other = createServer().listen(Number(new URL(address).port), '127.0.0.1');
    try {
      await once(other, 'listening');
      const node = await fleet.launch('n1');
      await until(
        () => node.exit !== undefined,
        () => `n1 ends:\n${fleet.log('n1').slice(-2_000)}`,
      );
      expect(node.exit?.code).to.equal(1);
    } finally {
      other.close();
    }
  });

  it('ends a second map of that node when a host returns that shares no group with it', async () => {
    await using fleet = await Fleet.bootstrap(['n1'], ['--shards', '1']);
    await fleet.join('n2', ['n1']);
    await using admin = new ShardAdmin({ transport: fleet.transport, endpoints: fleet.addressesOf('n1') });
    await until(async () => 'n2' in (await admin.map()).hosts, 'the map has n2');
    await admin.configure({ automatic: false });
    await admin.split('m', { hosts: ['n2'] });
    await Promise.all(['n1', 'n2'].map((id) => fleet.kill(id)));
    fleet.wipe('n1');
    await fleet.start('n1');
    await using client = new KvsClient({ transport: fleet.transport, endpoints: fleet.addressesOf('n1') });
    await client.put('z', 'in the second map');

    await fleet.launch('n2');
    await until(
      () => fleet.node('n1').process?.exit !== undefined,
      () => `n1 ends:\n${fleet.log('n1').slice(-2_000)}`,
    );
    expect(fleet.log('n1')).to.include('n2 knows this address from an older map').and.to.include('STORE_REFUSED');
    expect(fleet.node('n2').process?.exit).to.equal(undefined);
  });

  it('gets no second, empty shard when that node loses its directory, and repairs the node once it joins', async () => {
    const ids = ['n1', 'n2', 'n3'];
    const fleet = await Fleet.bootstrap(['n1'], ['--shards', '2']);
    await Promise.all(['n2', 'n3'].map((id) => fleet.join(id, ['n1'])));
    await using store = new ShardedStore(fleet, ids);
    await store.waitForShards(2);
    await until(async () => Object.keys((await store.admin.map()).hosts).length === 3, 'the map has all hosts');
    await using directory = new DirectoryClient({ transport: fleet.transport, endpoints: fleet.addressesOf(...ids) });
    const groups = Object.keys((await store.admin.map()).groups);
    for (const group of groups) await directory.change({ type: 'place', group, hosts: ids });
    await until(
      async () => Object.values((await store.admin.map()).groups).every(({ wanted }) => wanted === undefined),
      'each group is on all hosts',
    );
    const keys = ['0', 'z'];
    for (const key of keys) await store.client.put(key, 'before');

    /** Starts n1 with an empty directory, and waits until it has ended or has all its replicas again. */
    const startEmpty = async (): Promise<'ended' | 'repaired'> => {
      await fleet.kill('n1');
      fleet.wipe('n1');
      const from = fleet.log('n1').length;
      const lost = (await store.admin.map()).hosts['n1']?.store;
      const node = await fleet.launch('n1');
      const isRepaired = async (): Promise<boolean> => {
        const health = await store.admin.health().catch(() => undefined);
        const isRegistered = (health?.map.hosts['n1']?.store ?? lost) !== lost;
        return isRegistered && health?.groups.every(({ live }) => live.length === 3) === true;
      };
      await until(
        async () => node.exit !== undefined || (await isRepaired()),
        () => `n1 ends, or has all its replicas again:\n${fleet.log('n1').slice(-2_000)}`,
      );
      expect(fleet.log('n1').slice(from)).not.to.match(/"role":"leader","term":1\b/);
      if (node.exit !== undefined) return 'ended';
      await using client = new KvsClient({ transport: fleet.transport, endpoints: fleet.addressesOf('n1') });
      for (const key of keys) expect(Buffer.from((await client.get(key))?.value ?? []).toString()).to.equal('before');
      return 'repaired';
    };

    // The node's original flags name no other host. It is repaired only if it finds the directory before it is
    // refused.
    if ((await startEmpty()) === 'ended') expect(fleet.log('n1')).to.include('STORE_REFUSED');

    const node = fleet.node('n1');
    fleet.joins.set(node.id, fleet.addressesOf('n2', 'n3'));
    expect(await startEmpty()).to.equal('repaired');
  });
});

describe('an initial member of a store with shards', function () {
  this.timeout(300_000);

  it('expires keys and compacts as the leader of a replica that was refused after a lost disk', async () => {
    const ids = ['n1', 'n2', 'n3'];
    const fleet = await Fleet.bootstrap(ids, ['--shards', '1']);
    await using store = new ShardedStore(fleet, ids);
    const { admin, client } = store;
    await store.waitForShards(1);
    await until(async () => (await admin.map()).policy !== undefined, 'the store has its policy');
    await admin.configure({ automatic: false });

    await fleet.kill('n3');
    fleet.wipe('n3');
    await fleet.launch('n3');
    await until(() => fleet.log('n3').includes('"group":"main","code":"STORE_REFUSED"'), 'n3 is refused');
    expect(fleet.log('n3')).to.include('an empty replica waits to be renewed').and.not.include('stop n3');
    await admin.renew('n3');
    const main = fleet.client(...ids);
    await until(async () => {
      await Promise.allSettled([main.transferLeadership(nodeId('n3'))]);
      return (await fleet.status('n3'))?.role === 'leader';
    }, 'n3 leads');

    await client.compact();
    const { id } = await client.leases.grant(10_000);
    await client.put('leased', 'briefly', { lease: id });
    await until(async () => (await client.get('leased')) === undefined, 'the key has expired');
  });
});

import { KvsClient } from '@lolraft/kvs-client';
import { type ClientTransport, UnavailableError } from '@lolraft/raft-core';
import { mapAt } from '@lolraft/sharding/client/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

describe('a new node of a store with shards', function () {
  this.timeout(120_000);

  it('joins by a host that has no replica, and relays for a client while there is one shard', async () => {
    const fleet = await Fleet.bootstrap(['n1'], ['--shards', '1', '--replicas', '1']);
    await using store = new ShardedStore(fleet, ['n1']);
    await store.waitForShards(1);
    await fleet.join('n2', ['n1']);
    await fleet.join('n3', ['n2']);
    await until(async () => 'n3' in (await store.admin.map()).hosts, 'the map has n3');
    expect((await store.admin.map()).groups['directory']?.hosts).to.deep.equal(['n1']);

    const endpoints = fleet.addressesOf('n2');
    const transport: ClientTransport = {
      connect: (address, options) =>
        endpoints.includes(address)
          ? fleet.transport.connect(address, options)
          : Promise.reject(new UnavailableError('no route', 'not_applied')),
    };
    // A follower names its leader, so no error shows the client that the store has a map.
    await store.admin.apply([{ group: 'main', to: 'n2', hosts: ['n1', 'n2'], reason: 'load' }]);
    await using client = new KvsClient({ transport, endpoints, timeout: 30_000 });
    await client.put('a', 'relayed');
  });
});

describe('a new client of a store with shards', function () {
  this.timeout(120_000);

  it('reaches a healthy shard while the first group and the directory are down', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 1);
    const { admin, fleet } = store;
    await store.waitForShards(1);
    const { address } = await fleet.join('n2', ['n1']);
    await until(async () => 'n2' in (await admin.map()).hosts, 'the map has n2');
    const { epoch } = await admin.split('m', { hosts: ['n2'] });
    await until(async () => ((await mapAt(store.client.raft, address))?.epoch ?? 0) >= epoch, 'n2 knows the map');
    await fleet.kill('n1');

    // With n1, the client cannot know that the first group is out of reach for good.
    for (const ids of [['n2'], ['n1', 'n2']]) {
      const connect = (): KvsClient =>
        new KvsClient({ transport: fleet.transport, endpoints: fleet.addressesOf(...ids), timeout: 30_000 });
      await using writer = connect();
      await using reader = connect();
      await using watcher = connect();
      const { revision } = await writer.put('z', ids.join());
      const { kvs } = await reader.listAndWatch({ prefix: 'z' });
      expect((await kvs.next()).value).to.include({ modRevision: revision });
      for await (const { key } of watcher.watch({ key: 'z' }, { fromRevision: revision })) {
        expect(Buffer.from(key).toString()).to.equal('z');
        break;
      }
    }
  });
});

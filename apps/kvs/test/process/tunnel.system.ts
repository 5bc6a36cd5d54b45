import { KvsClient } from '@lolraft/kvs-client';
import { RaftClient, type RaftClientOptions } from '@lolraft/raft-client';
import { type ClientTransport, UnavailableError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from './support/fleet.js';
import { ShardedStore } from './support/sharded-store.js';

const IDS = ['n1', 'n2', 'n3'];
const TUNNEL = 'ws://tunnel.invalid:1';

function through(fleet: Fleet, node: string): RaftClientOptions {
  const transport: ClientTransport = {
    connect: (address, options) =>
      address === TUNNEL
        ? fleet.transport.connect(node, options)
        : Promise.reject(new UnavailableError(`no route to ${address}`, 'not_applied')),
  };
  return { transport, endpoints: [TUNNEL], timeout: 30_000 };
}

async function useAllShards(options: RaftClientOptions): Promise<void> {
  await using client = new KvsClient(options);
  const { id } = await client.leases.grant(60_000);
  const keys = ['0', 'a', 'm', 'z'];
  await using watch = client.watch('all');
  await watch.started();
  for (const key of keys) await client.put(key, 'v', { lease: id });
  expect(await client.leases.renew(id)).to.equal(60_000);
  const found: string[] = [];
  for await (const { key } of client.range('all')) found.push(Buffer.from(key).toString());
  expect(found).to.deep.equal(keys);
  let events = 0;
  for await (const _ of watch) if (++events === keys.length) break;
}

describe('a client that reaches only a tunnel to one node', function () {
  this.timeout(120_000);

  it('writes, reads, watches, renews leases and takes a snapshot, with shards', async () => {
    await using store = new ShardedStore(await Fleet.bootstrap(IDS, ['--shards', '2', '--forward', 'true']), IDS);
    const { fleet } = store;
    await store.waitForShards(2);
    const { leaderAddress } = await store.client.raft.status();
    const [follower = ''] = fleet.addressesOf(...IDS).filter((address) => address !== leaderAddress);
    const options = through(fleet, follower);
    await useAllShards(options);

    await using raft = new RaftClient(options);
    const node = await raft.upToDateNode();
    expect(node).to.equal(TUNNEL);
    expect((await raft.takeSnapshot(node)).size).to.be.above(0);
  });

  it('does so without forwarding, at a node with no replica and at one with some', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 2);
    const { admin, fleet } = store;
    await store.waitForShards(2);
    await admin.configure({ balanceAfter: 3_600_000 });
    const { address } = await fleet.join('n2', ['n1']);
    await useAllShards(through(fleet, address));
    await until(async () => 'n2' in (await admin.map()).hosts, 'the map has n2');
    await admin.split('t', { hosts: ['n2'] });
    await useAllShards(through(fleet, address));
  });
});

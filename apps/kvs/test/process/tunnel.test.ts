import { KvsClient } from '@lolraft/kvs-client';
import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from './support/fleet.js';
import { ShardedStore } from './support/sharded-store.js';

const IDS = ['n1', 'n2', 'n3'];
const TUNNEL = 'ws://tunnel.invalid:1';

describe('a client that reaches only a tunnel to a follower', function () {
  this.timeout(120_000);

  it('writes, reads, watches, renews leases and takes a snapshot, with shards', async () => {
    await using store = new ShardedStore(await Fleet.found(IDS, 3, ['--shards', '2', '--forward', 'true']), IDS);
    const { fleet } = store;
    await store.cut(2);
    const { leaderAddress } = await store.client.raft.status();
    const [follower = ''] = fleet.addressesOf(...IDS).filter((address) => address !== leaderAddress);
    const transport: ClientTransport = {
      connect: (address, options) =>
        address === TUNNEL
          ? fleet.transport.connect(follower, options)
          : Promise.reject(new UnavailableError(`no route to ${address}`, 'not_applied')),
    };
    const options = { transport, endpoints: [TUNNEL], timeout: 30_000 };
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

    await using raft = new RaftClient(options);
    const node = await raft.upToDateNode();
    expect(node).to.equal(TUNNEL);
    expect((await raft.takeSnapshot(node)).size).to.be.above(0);
  });
});

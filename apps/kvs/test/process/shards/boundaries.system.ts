import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardedStore } from '../support/sharded-store.js';

describe('a store whose shard boundaries are strings that encode no key', function () {
  this.timeout(120_000);

  it('serves ranges, lists and watches over them', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 1);
    const { admin, client } = store;
    await store.waitForShards(1);
    const keys = ['a', 'a日', 'b', '日本'];
    const lease = await client.leases.grant(600_000);
    for (const key of keys) await client.put(key, 'v', { lease });
    for (const boundary of ['a日', 'a本', '日本']) await admin.split(boundary);

    expect(await store.keys()).to.deep.equal(keys);
    expect([await client.count('all'), await client.count({ prefix: 'a' })]).to.deep.equal([4, 2]);
    let count = 0;
    for await (const shard of client.shardStats()) count += shard.keys;
    for await (const one of client.leases.list()) count += one.keys;
    expect(count).to.equal(8);
    const { kvs, changes } = await client.listAndWatch('all');
    for await (const { key } of kvs) await client.delete(key);
    const deleted: string[] = [];
    for await (const { key } of changes) if (deleted.push(Buffer.from(key).toString()) === keys.length) break;
    expect(deleted).to.have.members(keys);
  });
});

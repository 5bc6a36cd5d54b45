import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Counters } from '@lolraft/tool-demo';
import { more, ShardedStore } from '../support/sharded-store.js';
import { WatchReader } from '../support/watch-reader.js';

describe('watches of a store with shards', function () {
  this.timeout(600_000);

  it('deliver each acknowledged change of a key once and in order, while keys move and nodes are killed', async () => {
    await using store = await ShardedStore.bootstrap(['n1', 'n2', 'n3'], 3);
    const { admin, client } = store;
    const keys = ['1', '5', 'a', 'f', 'm', 'mm', 'n', 'z'];
    // The store is still being split into shards.
    const all = await WatchReader.begin(client, 'all');
    const one = await WatchReader.begin(client, { key: 'm' });
    const some = await WatchReader.begin(client, { prefix: 'm' });
    const range = await WatchReader.begin(client, { from: '5', to: 'n' });
    const load = new Counters(client, keys);
    await more(load, 20);
    await store.waitForShards(3);
    await store.splitAndMerge('m', load);
    // A split and a merge, watched by a client that knows the shards from the start.
    const lists: WatchReader[] = [];
    for (const at of ['f', 'mm', 'f', 'mm']) {
      lists.push(await WatchReader.list(client));
      const { shards } = await admin.map();
      if (shards.some(({ from }) => from === at)) await admin.merge(at);
      else await admin.split(at);
      await more(load, 5);
    }
    await load.check();
    expect((await store.waitForShards(3)).moves).to.deep.equal([]);
    for (const reader of [all, ...lists]) await reader.reaches(load.counts, keys);
    await one.reaches(load.counts, ['m']);
    await some.reaches(load.counts, ['m', 'mm']);
    await range.reaches(load.counts, ['5', 'a', 'f', 'm', 'mm']);
    await Promise.all([all, one, some, range, ...lists].map((reader) => reader.end()));
  });
});

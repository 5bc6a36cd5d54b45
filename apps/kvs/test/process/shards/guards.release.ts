import { CrossShardError, putKey, StaleTokenError } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { kvs } from '../../support/call.js';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

describe('guards of a store with shards', function () {
  this.timeout(300_000);

  it('refuse old tokens for a key wherever it goes, also from a store that had no shards', async () => {
    const ids = ['n1', 'n2', 'n3'];
    const fleet = await Fleet.bootstrap(ids);
    await using store = new ShardedStore(fleet, ids);
    const { admin, client } = store;
    const put = (key: string, token: number, name = 'lock'): Promise<unknown> =>
      client.put(key, String(token), { guard: { name, token } });
    const refuses = async (key: string, token: number, newest: number, name = 'lock'): Promise<void> => {
      const failure = await put(key, token, name).catch((error: unknown) => error);
      expect(failure, `${key} ${token}`).to.be.instanceOf(StaleTokenError).and.include({ token, newest });
    };
    await put('a', 7, 'before');
    fleet.flags = ['--shards', '3'];
    for (const id of ids) {
      await fleet.terminate(id);
      await fleet.start(id);
    }
    await store.waitForShards(3);
    for (const key of ['a', 'i', 'z']) await refuses(key, 6, 7, 'before');

    await put('z', 7);
    await refuses('z', 6, 7);
    // The shard of this key has not seen the newer token.
    await put('a', 6);
    // Its keys go to a new group, and come back.
    await admin.split('y');
    await refuses('z', 6, 7);
    await refuses('x', 6, 7);
    await admin.merge('y');
    await refuses('z', 6, 7);
    const { shards } = await admin.map();
    for (const { from } of shards.slice(1)) await admin.merge(from);
    await refuses('a', 6, 7);
    await put('a', 8);
    await refuses('z', 7, 8);

    const stale = await kvs(['put', 'z', 'v', '--guard', 'lock', '--guard-token', '7']);
    expect(stale.code).to.equal(1);
    expect(stale.err).to.include('token 7 is stale: 8 was seen');
    await admin.split('m');
    const guard = { name: 'lock', token: 9 };
    const crossing = client.txn([], [putKey('a', ''), putKey('z', '')], [], { guard });
    expect(await crossing.catch((error: unknown) => error)).to.be.instanceOf(CrossShardError);
    await put('z', 8);
    // The next leader knows the tokens too.
    for (const id of ['n2', 'n3']) await store.counts(id);
    await fleet.kill('n1');
    await refuses('a', 7, 8);
    await refuses('z', 7, 8);
  });
});

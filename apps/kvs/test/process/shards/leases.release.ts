import { KvsError, leaseRoutingKey } from '@lolraft/kvs-client';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { kvs } from '../../support/call.js';
import { gone, KEYS, present } from '../support/leased-keys.js';
import { ShardedStore } from '../support/sharded-store.js';

describe('leases of a store with shards', function () {
  this.timeout(600_000);

  it('keep their keys in all shards while they are renewed, wherever keys and leases move, and delete them then', async () => {
    await using store = await ShardedStore.bootstrap(['n1', 'n2', 'n3'], 4);
    const { admin, client, fleet } = store;
    // A client gives up a lease if renewals fail for two thirds of its TTL. An election may take several seconds.
    const ttl = 20_000;
    const early = await client.leases.hold(ttl);
    await Promise.all(KEYS.map((key) => client.put(`${key}/early`, 'v', { lease: early })));
    await store.waitForShards(4);
    const lease = await client.leases.hold(ttl);
    const short = await client.leases.grant(1_000);
    const revoked = await client.leases.grant(600_000);
    await Promise.all(
      KEYS.flatMap((key) => [
        client.put(`${key}/held`, 'v', { lease }),
        client.put(`${key}/revoked`, 'v', { lease: revoked }),
        client.put(`${key}/short`, 'v', { lease: short }).catch((error: unknown) => {
          expect(error).to.include({ code: 'LEASE_NOT_FOUND' });
        }),
      ]),
    );
    await gone(client, '/short');
    expect(await client.leases.timeToLive(short.id)).to.equal(undefined);
    const failure = await client.put('z', 'v', { lease: short }).catch((error: unknown) => error);
    expect(failure).to.be.instanceOf(KvsError).and.include({ code: 'LEASE_NOT_FOUND' });

    await fleet.kill('n1');
    await admin.split('m');
    await store.restart('n1');
    // The first key range, which owns all leases, moves to a new group.
    const [, second] = (await admin.map()).shards;
    await admin.move({ from: '', to: second?.from }, ['n1', 'n2', 'n3']);
    await client.leases.revoke(revoked.id);
    await gone(client, '/revoked');
    await fleet.kill('n2');
    await admin.merge('m');
    await store.restart('n2');
    const begun = Date.now();
    await until(() => Date.now() - begun > ttl + 1_000, 'longer than the leases live without a renewal', 2 * ttl);
    for (const { signal } of [early, lease]) signal.throwIfAborted();
    expect(await present(client, '/held')).to.deep.equal(KEYS);
    expect(await present(client, '/early')).to.deep.equal(KEYS);
    const listed = [];
    for await (const one of client.leases.list()) listed.push([one.id, one.ttl, one.keys]);
    const held = [early, lease].map(({ id }) => [id, ttl, KEYS.length]);
    expect(listed).to.deep.equal(held.sort(([a = 0], [b = 0]) => a - b));
    const keys = [];
    for await (const key of client.leases.keys(lease.id)) keys.push(Buffer.from(key).toString());
    expect(keys).to.deep.equal(KEYS.map((key) => `${key}/held`));
    const ls = await kvs(['lease', 'ls']);
    expect(ls.out.toString().trim().split('\n'), ls.err).to.have.length(3);
    expect((await kvs(['lease', 'ls', String(lease.id)])).out.toString()).to.equal(`${keys.join('\n')}\n`);
    // A key that has changed since is not the lease's any more.
    await client.put('z/held', 'mine');
    await lease.revoke();
    await until(async () => (await present(client, '/held')).join() === 'z', 'one key is left');

    const granted = await kvs(['lease', 'grant', '30s']);
    expect(granted.code, granted.err).to.equal(0);
    const [id = ''] = /\d+/.exec(granted.out.toString()) ?? [];
    expect((await kvs(['put', 'z/cli', 'v', '--lease', id])).code).to.equal(0);
    const ended = await kvs(['lease', 'revoke', id]);
    expect([ended.code, ended.out.toString()]).to.deep.equal([0, 'revoked; the shards delete its keys in a moment\n']);
    const other = await client.leases.grant(60_000);
    const { out } = await kvs(['lease', 'revoke', String(other.id), '--json']);
    expect(JSON.parse(out.toString())).to.have.all.keys('revision');
    await gone(client, '/cli');
    await early.revoke();
    await gone(client, '/early');
  });

  it('expire in each shard that owns some, and accept no guarded put then', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 2);
    const { admin, client } = store;
    await store.waitForShards(2);
    const ids = [1, 2 ** 52 + 1, 2 ** 52 + 2];
    for (const id of ids) {
      await client.leases.grant(600_000, { id });
      await Promise.all(KEYS.map((key) => client.put(`${key}/${id}`, 'v', { lease: id })));
    }
    for (const id of ids) {
      await client.leases.revoke(id);
      await gone(client, `/${id}`);
      if (id === 1) await admin.split(leaseRoutingKey(2 ** 52));
    }
    await client.put('z', 'kept');
    const guard = { name: 'lock', token: 1 };
    const failure = await client.put('z', 'lost', { lease: 1, guard }).catch((error: unknown) => error);
    expect(failure).to.be.instanceOf(KvsError).and.include({ code: 'LEASE_NOT_FOUND' });
  });

  it('spread over shards if their renewals make one busy', async () => {
    await using store = await ShardedStore.bootstrap(['n1'], 1);
    const { admin, client, fleet } = store;
    await store.waitForShards(1);
    await fleet.join('n2', ['n1']);
    const ids = await Promise.all(Array.from({ length: 64 }, async () => (await client.leases.grant(600_000)).id));
    const renewAll = (): Promise<number[]> => Promise.all(ids.map((id) => client.leases.renew(id)));
    await until(async () => (await admin.map()).policy !== undefined, 'the store is automatic');
    await admin.configure({ splitRate: 10, balanceAfter: 500 });
    await until(async () => {
      expect(await renewAll()).to.deep.equal(ids.map(() => 600_000));
      return (await admin.map()).shards.length > 1;
    }, 'the shard is split');
    const from = (await admin.map()).shards[1]?.from ?? '';
    expect(ids.filter((id) => leaseRoutingKey(id) < from).length).to.be.within(1, ids.length - 1);
    expect(await renewAll()).to.deep.equal(ids.map(() => 600_000));
  });
});

import { MAX_GUARDS } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { tmpdir } from 'node:os';
import { KVS_BACKUP } from '../../src/node-app.js';
import { decodeState } from '../../src/machine/snapshot/decode-state.js';
import { JoinedStore } from '../../src/shards/backup/joined-store.js';
import { Store } from '../../src/machine/state/store.js';
import { execute } from '../../src/machine/state/machine.js';
import { usedMemory } from '../support/memory.js';
import { put } from '../support/requests.js';
import { stateBytes, storeAfter } from '../support/states.js';
import { USER_SETUP } from '../users/support.js';

const NO_LEASES = async (ids: readonly number[]): Promise<undefined[]> => ids.map(() => undefined);
const keysOf = (store: Store): string[] => Array.from(store.records(), ({ key }) => key);
const decoded = (state: Iterable<Uint8Array>): Promise<Store> => decodeState(streamed(state));
const piecesOf = (store: Store): AsyncIterable<Uint8Array> => streamed([stateBytes(store)]);

async function* streamed(pieces: Iterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  yield* pieces;
}

describe('a store merged from shards', () => {
  it('has the keys that each shard served, with their revisions, and continues after the newest revision', async () => {
    const first = storeAfter([put('a', '1'), put('a', '2'), put('x', 'not swept yet')]);
    const second = storeAfter([put('b'), put('m'), put('m'), put('m'), put('z')]);
    using joined = new JoinedStore(tmpdir());
    await joined.add(piecesOf(first), { from: '', to: 'm' });
    await joined.add(piecesOf(second), { from: 'm', to: undefined });
    const store = await decoded(await joined.finish(NO_LEASES, 10));
    expect(keysOf(store)).to.deep.equal(['a', 'm', 'z']);
    for (const [key, shard] of [
      ['a', first],
      ['m', second],
      ['z', second],
    ] as const)
      expect(store.get(key)?.record).to.deep.equal(shard.get(key)?.record);
    expect([store.revision, store.compactRevision, store.history.size]).to.deep.equal([6, 6, 0]);
    expect(store.bytes).to.equal(6);
  });

  it('has nothing of a shard whose transfer failed', async () => {
    const lost = stateBytes(storeAfter([put('m'), put('n', 'x'.repeat(300_000)), put('o')]));
    using joined = new JoinedStore(tmpdir());
    await joined.add(piecesOf(storeAfter([put('a')])), { from: '', to: 'm' });
    const bounds = { from: 'm', to: undefined };
    expect(await joined.add(streamed([lost.subarray(0, -1)]), bounds).catch(String)).to.include('cut short');
    await joined.add(piecesOf(storeAfter([put('z')])), bounds);
    expect(keysOf(await decoded(await joined.finish(NO_LEASES, 10)))).to.deep.equal(['a', 'z']);
  });

  it('is written and verified without its keys in memory', async () => {
    const [shards, keys, valueBytes] = [32, 100, 10_000];
    const nameOf = (shard: number): string => String(shard).padStart(2, '0');
    const add = (shard: number): Promise<void> => {
      const puts = Array.from({ length: keys }, (_, i) => put(`${nameOf(shard)}/${i}`, 'v'.repeat(valueBytes)));
      return joined.add(piecesOf(storeAfter(puts)), { from: nameOf(shard), to: nameOf(shard + 1) });
    };
    const before = usedMemory();
    using joined = new JoinedStore(tmpdir());
    for (let shard = 0; shard < shards; shard++) await add(shard);
    let growth = Infinity;
    async function* measured(): AsyncGenerator<Uint8Array, void, undefined> {
      yield* await joined.finish(NO_LEASES, 10);
      growth = usedMemory() - before;
    }
    expect(await KVS_BACKUP.read(measured())).to.include({ keys: shards * keys });
    expect(growth).to.be.below((shards * keys * valueBytes) / 4);
  });

  it('looks up leases that were granted late, and drops the keys of ended leases', async () => {
    const shard = Store.empty();
    shard.divideLeases((id) => id === 1);
    const attached = [1, 2, 3, 4].map((lease) => ({ ...put(`of ${lease}`), lease }));
    execute(shard, { type: 'leaseGrant', id: 1, ttl: 1_000 });
    for (const command of [...attached, put('own')]) execute(shard, command);
    using joined = new JoinedStore(tmpdir());
    await joined.add(piecesOf(shard), { from: '', to: undefined });
    const lookups: (readonly number[])[] = [];
    const store = await joined.finish(async (ids) => {
      lookups.push(ids);
      return ids.map((id) => (id === 3 ? { ttl: 3_000 } : undefined));
    }, 2);
    expect(lookups).to.deep.equal([[2, 3], [4]]);
    const full = await decoded(store);
    expect(keysOf(full)).to.deep.equal(['of 1', 'of 3', 'own']);
    expect(Array.from(full.leases.after(0), ([id, { ttl }]) => [id, ttl])).to.deep.equal([
      [1, 1_000],
      [3, 3_000],
    ]);
  });

  it("keeps etcd's users and roles, which one shard has", async () => {
    const shard = storeAfter([put('b')]);
    for (const change of USER_SETUP) expect(shard.changeUsers(change)).to.equal(undefined);
    using joined = new JoinedStore(tmpdir());
    await joined.add(piecesOf(shard), { from: '', to: 'm' });
    await joined.add(piecesOf(storeAfter([put('m')])), { from: 'm', to: undefined });
    const store = await decoded(await joined.finish(NO_LEASES, 10));
    expect([...store.users.users.entries()]).to.deep.equal([...shard.users.users.entries()]).and.to.not.be.empty;
  });

  it('has the newest token of each guard, even beyond the guard limit', async () => {
    const shards = [0, 1].map((shard) => {
      const store = Store.empty();
      for (let i = 0; i < MAX_GUARDS; i++) store.setNewestToken(`guard ${i + shard}`, shard + 1);
      return store;
    });
    using joined = new JoinedStore(tmpdir());
    for (const shard of shards) await joined.add(piecesOf(shard), { from: '', to: undefined });
    const store = await decoded(await joined.finish(NO_LEASES, 10));
    expect(store.guards.size).to.equal(MAX_GUARDS + 1);
    expect([0, 1, MAX_GUARDS].map((i) => store.newestToken(`guard ${i}`))).to.deep.equal([1, 2, 2]);
  });
});

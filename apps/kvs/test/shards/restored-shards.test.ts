import { leaseRoutingKey } from '@lolraft/kvs-client';
import { keyOfBytes } from '@lolraft/sharding/client';
import { BACKUP_HEAD, holdsKey } from '@lolraft/sharding/internal';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { execute } from '../../src/machine/state/machine.js';
import { firstNewRevision, newRevisionsCommand } from '../../src/machine/state/new-revisions.js';
import { KEY_BYTES, Store } from '../../src/machine/state/store.js';
import { restoredShards } from '../../src/shards/backup/restored-shards.js';
import { type PlannedShard, ShardPlan } from '../../src/shards/backup/shard-plan.js';
import { ShardedKvsApp } from '../../src/shards/sharded-app.js';
import { failure } from '../support/failure.js';
import { put } from '../support/requests.js';
import { inPieces, stateBytes, storeAfter, storedAs } from '../support/states.js';
import { USER_SETUP } from '../users/support.js';

function planned(store: Store, splitKeys: readonly string[], parts: number): PlannedShard[] {
  const plan = new ShardPlan(splitKeys, store.bytes + store.size * KEY_BYTES, parts);
  const walk = store.walk();
  for (let record = walk.next(); record !== undefined; record = walk.next()) plan.add(record);
  return plan.finish();
}

const withoutHistory = (store: Store): Buffer => stateBytes(store.movedTo(store.revision));

async function restored(state: Buffer, splitKeys: readonly string[], later = state): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of restoredShards({ state: inPieces(state), reopen: () => inPieces(later), splitKeys }, 1))
    pieces.push(Buffer.from(piece));
  return Buffer.concat(pieces);
}

const isDivided = (state: Buffer): boolean => state.subarray(0, BACKUP_HEAD.length).equals(BACKUP_HEAD);

describe('the shards of a restored store', () => {
  it('keep their split keys, and count each key in the range that has it', () => {
    const prefix = fc.constantFrom('', 'p'.repeat(255));
    const text = (...letters: string[]) =>
      fc.tuple(prefix, fc.string({ unit: fc.constantFrom(...letters), minLength: 1, maxLength: 3 }));
    const keys = fc.array(text('a', 'p', '\xff').map((parts) => parts.join('')));
    const splits = fc.uniqueArray(text('a', 'p', '\xff', '\u0100').map((parts) => parts.join('').slice(0, 256)));
    fc.assert(
      fc.property(keys, splits, fc.integer({ min: 1, max: 6 }), (names, splitKeys, parts) => {
        const store = storeAfter(names.map((name) => ({ ...put(''), key: Buffer.from(name, 'latin1') })));
        const shards = planned(store, splitKeys.toSorted(), parts);
        const starts = shards.map(({ range }) => range.from);
        expect(starts).to.deep.equal([...new Set(['', ...starts])].sort());
        expect(starts).to.include.members(splitKeys);
        expect(starts.length).to.be.at.most(splitKeys.length + parts);
        expect(Math.max(...starts.map(({ length }) => length))).to.be.at.most(256);
        expect(shards.map(({ range }) => range.to)).to.deep.equal([...starts.slice(1), undefined]);
        const stored = Array.from(store.records(), ({ key }) => key);
        for (const { range, size } of shards)
          expect(size).to.equal(stored.filter((key) => holdsKey(range, key)).length);
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('have about equally many bytes', () => {
    const store = storeAfter(Array.from('abcdefghi', (key, i) => put(key, 'v'.repeat(i < 6 ? 1_000 : 2_000))));
    expect(planned(store, [], 2).map(({ size }) => size)).to.deep.equal([6, 3]);
  });

  it('begin as one group if the store has users or a history, which moves do not carry', async () => {
    const store = storeAfter([put('a'), put('z')]);
    expect(isDivided(await restored(withoutHistory(store), ['m']))).to.equal(true);
    expect(await restored(stateBytes(store), ['m'])).to.deep.equal(withoutHistory(store));
    store.changeUsers(USER_SETUP[0]!);
    expect(await restored(withoutHistory(store), ['m'])).to.deep.equal(withoutHistory(store));
  });

  it('are refused if the backup changes between two passes', async () => {
    const store = storeAfter([put('a'), put('z')]);
    const before = withoutHistory(store);
    execute(store, put('zz'));
    expect(String(await failure(restored(before, ['m'], withoutHistory(store))))).to.include('has changed');
    expect(String(await failure(restored(withoutHistory(store), ['m'], before)))).to.include('has changed');
  });

  it('resume at the revision that the whole store would, however often they are asked', async () => {
    const newApp = (): ShardedKvsApp => new ShardedKvsApp({ onServing: () => undefined });
    const first = newApp();
    first.apply([{ index: 2, term: 2, time: 0, payload: newRevisionsCommand(Date.UTC(2027, 0), 'long').payload }]);
    for (const revision of [7, first.store.revision + 7]) {
      const shard = newApp();
      await shard.install(storedAs(stateBytes(Store.empty().movedTo(revision))));
      shard.afterRestore(first);
      shard.afterRestore(first);
      expect(shard.store.revision).to.equal(firstNewRevision(revision, first.store.revision));
    }
  });

  it('that own leases are restored last', () => {
    const { restoredLast } = new ShardedKvsApp({ onServing: () => undefined });
    for (const id of [1, 2 ** 40, Number.MAX_SAFE_INTEGER])
      expect(holdsKey(restoredLast, leaseRoutingKey(id)), String(id)).to.equal(true);
    expect(holdsKey(restoredLast, keyOfBytes(Buffer.from('a')))).to.equal(false);
  });
});

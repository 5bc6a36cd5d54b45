import { complete, TimeSlicer } from '@lolraft/app/parts';
import type { Command, KeyValue } from '@lolraft/kvs-client';
import { decodeMessage } from '@lolraft/proto-kit';
import { scalars } from '@lolraft/proto-kit/internal';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { setImmediate } from 'node:timers/promises';
import { bucketsOf } from '../../../src/api/etcd/backup/buckets.js';
import { ChangeList } from '../../../src/api/etcd/backup/change-list.js';
import { sortedIndexes } from '../../../src/api/etcd/backup/radix-sort.js';
import { streamSnapshot } from '../../../src/api/etcd/backup/stream-snapshot.js';
import { BoltDatabase } from '../../../src/api/etcd/backup/bolt/database.js';
import { proto } from '../../../src/api/etcd/wire.js';
import { findFault } from '../../../src/machine/state/check.js';
import { runQuery, execute } from '../../../src/machine/state/machine.js';
import { Store } from '../../../src/machine/state/store.js';
import * as arbitrary from '../../support/arbitraries.js';
import { runs } from '../../support/load.js';
import { bytes, del, put, range, text, txn } from '../../support/requests.js';
import { largeStore, stateBytes, stateOf, storeAfter } from '../../support/states.js';
import { addUser, allow, ENABLE, USER_SETUP } from '../../users/support.js';
import { type Bucket, BoltReader, withoutChecksum } from './bolt-reader.js';

type Stored = Record<keyof KeyValue, string | number>;

async function bucketsIn(store: Store): Promise<ReadonlyMap<string, Bucket>> {
  const changes = await new TimeSlicer().complete(ChangeList.of(store));
  const pieces: Buffer[] = [];
  for await (const piece of (await BoltDatabase.of(bucketsOf(store, changes))).chunks()) pieces.push(piece);
  return new BoltReader(Buffer.concat(pieces)).buckets;
}

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');
const revisionOf = (name: string): number => Number(latin1(name).readBigUInt64BE(0));

function entryOf(encoded: string): Stored {
  const { key, value, create_revision, mod_revision, version, lease } = scalars(
    decodeMessage('KeyValue', proto.KeyValue, latin1(encoded)),
  );
  const revisions = { createRevision: create_revision, modRevision: mod_revision };
  return { key: text(key), value: text(value), ...revisions, version, lease: Number(lease) };
}

/** What etcd would have at a revision: the last change of each key up to then. */
function keysAt(changes: Bucket, revision: number): Stored[] {
  const keys = new Map<string | number, Stored>();
  for (const [name, value] of changes) {
    if (revisionOf(name) > revision) break;
    const entry = entryOf(value);
    if (name.length === 18) expect(keys.delete(entry.key), 'a key that was there is deleted').to.equal(true);
    else keys.set(entry.key, entry);
  }
  return Array.from(keys)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, entry]) => entry);
}

describe("a store in etcd's database", () => {
  it('has the keys of each revision that is kept', async () => {
    const commands = fc.array(arbitrary.command, { maxLength: 50, size: 'max' });
    let historyCount = 0;
    await fc.assert(
      fc.asyncProperty(commands, fc.boolean(), async (all: readonly Command[], isRestored) => {
        const store = Store.empty();
        for (const [i, command] of all.entries())
          if (findFault(command) === undefined) execute(store, command, { index: i + 2, term: 1 });
        const changes =
          (await bucketsIn(isRestored ? await stateOf(stateBytes(store)) : store.clone())).get('key') ?? [];
        for (let revision = Math.max(1, store.compactRevision); revision <= store.revision; revision++) {
          const { result } = runQuery(store, range('\0', '\0', { revision }));
          if (result.type !== 'range') throw new Error(JSON.stringify(result));
          expect(keysAt(changes, revision), `revision ${revision}`).to.deep.equal(
            result.kvs.map((kv) => ({ ...kv, key: text(kv.key), value: text(kv.value) })),
          );
          historyCount++;
        }
      }),
      runs(300),
    );
    expect(historyCount).to.be.above(1_000);
  });

  it('has the compacted revision and the leases', async () => {
    const store = storeAfter([
      { type: 'leaseGrant', id: 2 ** 40, ttl: 60_001 },
      { ...put('a'), lease: 2 ** 40 },
      txn([], [put('b'), put('c')]),
      del('a'),
      { type: 'compact', revision: 3 },
    ]);
    const buckets = await bucketsIn(store);
    const three = '\0\0\0\0\0\0\0\x03_\0\0\0\0\0\0\0\0';
    expect(buckets.get('meta')).to.deep.equal([
      ['finishedCompactRev', three],
      ['scheduledCompactRev', three],
    ]);
    const [[id, lease] = ['', '']] = buckets.get('lease') ?? [];
    expect(revisionOf(id)).to.equal(2 ** 40);
    expect(decodeMessage('StoredLease', proto.StoredLease, latin1(lease))).to.deep.include({ ID: 2 ** 40, TTL: 61 });
    expect(buckets.get('key')?.map(([name]) => name.replaceAll('\0', ''))).to.deep.equal([
      '\x02_',
      '\x03_',
      '\x03_\x01',
      '\x04_t',
    ]);
  });

  it('has users in the order of bytes, and keeps them enabled even if etcd cannot check their passwords', async () => {
    const store = Store.empty();
    // These two names sort in one order as strings, and in the opposite order as UTF-8 bytes.
    const names = ['\u{1f600}', '\uffee'];
    const machine = { type: 'addUser', user: 'machine', password: null } as const;
    for (const change of [
      ...USER_SETUP,
      ...names.map((name) => addUser(name)),
      machine,
      allow('some', 'read', '', '\0'),
    ])
      expect(store.changeUsers(change)).to.equal(undefined);
    expect(store.changeUsers(ENABLE)).to.equal(undefined);
    const buckets = await bucketsIn(store);
    expect(Object.fromEntries(buckets.get('auth') ?? [])).to.include({ authEnabled: '\x01' });
    const users = (buckets.get('authUsers') ?? []).map(([, value]) =>
      decodeMessage('StoredUser', proto.StoredUser, latin1(value)),
    );
    expect(users.map(({ name }) => Buffer.from(name ?? []).toString())).to.deep.equal([
      ...['alice', 'machine', 'root'],
      ...names.reverse(),
    ]);
    expect(users[0]).to.deep.include({ password: new Uint8Array(0), roles: ['more', 'some'] });
    expect(users.map(({ options }) => options?.no_password)).to.deep.equal([false, true, false, false, false]);
    expect(buckets.get('authRoles')?.map(([name]) => name)).to.deep.equal(['more', 'some']);
  });

  it('is streamed completely, once no transaction is in progress', async () => {
    const store = storeAfter([put('a')]);
    store.put(bytes('b'), bytes('x'));
    const received: Required<proto.SnapshotResponse.$Properties>[] = [];
    const streaming = streamSnapshot(() => store, '3.5.0', {
      gone: new AbortController().signal,
      send: async (response) => void received.push(response as (typeof received)[0]),
    });
    for (let turn = 0; turn < 20; turn++) await setImmediate();
    expect(received).to.have.length(0);
    store.commit();
    await streaming;
    const file = withoutChecksum(Buffer.concat(received.map(({ blob }) => blob ?? new Uint8Array(0))));
    const keys = (new BoltReader(file).buckets.get('key') ?? []).map(([, value]) => entryOf(value).key);
    expect(keys).to.deep.equal(['a', 'b']);
    expect(received.map(({ remaining_bytes }) => remaining_bytes).slice(-2)).to.deep.equal([0, 0]);
  });

  it('is sorted in many short steps', async () => {
    const store = largeStore(20_000);
    const work = ChangeList.of(store);
    let steps = 0;
    while (work.next().done !== true) steps++;
    expect(steps).to.be.above(500);
    expect((await bucketsIn(store)).get('key')).to.have.length(20_000);
  });
});

describe('the radix sort', () => {
  it('sorts by value, and is stable', () => {
    const number = fc.oneof(fc.nat(9), fc.nat(70_000), fc.maxSafeNat());
    fc.assert(
      fc.property(fc.array(number, { maxLength: 200 }), (numbers) => {
        const order = complete(sortedIndexes(Float64Array.from(numbers), Math.max(0, ...numbers)));
        const expected = numbers.map((_, i) => i).sort((a, b) => (numbers[a] ?? 0) - (numbers[b] ?? 0) || a - b);
        expect(Array.from(order)).to.deep.equal(expected);
      }),
    );
  });
});

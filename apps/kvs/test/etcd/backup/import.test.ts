import { MAX_KEY_BYTES, MAX_LEASE_TTL } from '@lolraft/kvs-client';
import { TimeSlicer } from '@lolraft/app/parts';
import { CorruptionError, InvalidArgumentError } from '@lolraft/raft-core';
import { hashSync } from 'bcryptjs';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { bucketsOf } from '../../../src/api/etcd/backup/buckets.js';
import { ChangeList } from '../../../src/api/etcd/backup/change-list.js';
import { numberBytes, RevisionName } from '../../../src/api/etcd/backup/revision-name.js';
import type { BoltBucket } from '../../../src/api/etcd/backup/bolt/database.js';
import { type ImportedStore, importStore } from '../../../src/api/etcd/backup/import/import-store.js';
import { leaseIdOf } from '../../../src/machine/leases/lease-aliases.js';
import type { Store } from '../../../src/machine/state/store.js';
import { Passwords } from '../../../src/machine/users/passwords.js';
import * as arbitrary from '../../support/arbitraries.js';
import { runs } from '../../support/load.js';
import { bytes, put } from '../../support/requests.js';
import { stateBytes, stateOf, storeAfter } from '../../support/states.js';
import { addUser, ENABLE, grant, USER_SETUP } from '../../users/support.js';
import { bucketsWith, databaseOf, type Entries, openBytes } from './bolt-files.js';

type Entry = Entries[number];
type Field = bigint | number | string | Buffer;

const WIDE = 0x694d_7f3a_1234_5678n;
const HASH = hashSync('secret', '$2a$04$abcdefghijklmnopqrstuu');

function varint(value: bigint): number[] {
  return value < 0x80n ? [Number(value)] : [Number(value & 0x7fn) | 0x80, ...varint(value >> 7n)];
}

/** A message whose fields are numbered from 1. */
function message(...fields: readonly Field[]): Buffer {
  return Buffer.concat(
    fields.flatMap((field, i) => {
      const tag = 8 * (i + 1);
      if (typeof field === 'bigint' || typeof field === 'number')
        return [Buffer.of(tag, ...varint(BigInt.asUintN(64, BigInt(field))))];
      return [Buffer.of(tag + 2, ...varint(BigInt(field.length))), Buffer.from(field)];
    }),
  );
}

const nameOf = (revision: number, isDeletion = false): Buffer =>
  Buffer.from(new RevisionName().of(revision, 0, isDeletion));
const created = (at: number, key: string, lease = 0n, value = 'v'): Entry => [
  nameOf(at),
  message(key, at, at, 1, value, lease),
];
const deleted = (at: number, key: string): Entry => [nameOf(at, true), message(key)];
const lease = (id: bigint, ttl: number): Entry => [message(id), message(id, ttl)];
const root = (hash: string, noPassword = 0): Entry => ['root', message('root', hash, 'root', message(noPassword))];
const ENABLED: Entries = [
  ['authEnabled', '\x01'],
  ['authRevision', numberBytes(7)],
];

const ofEtcd = (buckets: Readonly<Record<string, Entries>>): BoltBucket[] =>
  bucketsWith({ key: [], meta: [['consistent_index', numberBytes(9)]], ...buckets });
const ofKvs = async (store: Store): Promise<readonly BoltBucket[]> =>
  bucketsOf(store, await new TimeSlicer().complete(ChangeList.of(store)));

/** The store as a node has it: after its state was written and read. */
async function importBytes(database: Buffer): Promise<ImportedStore> {
  const file = await openBytes(database);
  if (file === undefined) throw new CorruptionError('no database');
  const { store, warnings } = await importStore(file);
  return { store: await stateOf(stateBytes(store)), warnings };
}

const imported = async (buckets: readonly BoltBucket[]): Promise<ImportedStore> =>
  importBytes(await databaseOf(buckets));

async function expectRefusal(buckets: readonly BoltBucket[], text: string): Promise<void> {
  const error: unknown = await imported(buckets).catch((thrown: unknown) => thrown);
  expect(error).to.be.instanceOf(InvalidArgumentError).and.have.property('message').that.includes(text);
}

function protectedStore(changes = USER_SETUP): Store {
  const store = storeAfter([put('a', 'one')]);
  for (const change of [...changes, ENABLE]) expect(store.changeUsers(change)).to.equal(undefined);
  return store;
}

describe('the import of a database of etcd', () => {
  it('takes the empty change of --bump-revision for its revision', async () => {
    const { store } = await imported(ofEtcd({ key: [created(2, 'a'), [nameOf(1_000), Buffer.alloc(0)]] }));
    expect([store.size, store.revision]).to.deep.equal([1, 1_000]);
  });

  for (const name of ['finishedCompactRev', 'scheduledCompactRev'])
    it(`begins at ${name} if a compaction has removed the last changes`, async () => {
      const { store } = await imported(ofEtcd({ key: [created(2, 'a')], meta: [[name, nameOf(9)]] }));
      expect(store).to.include({ revision: 9, compactRevision: 9, size: 1 });
    });

  it('keeps 64-bit lease ids, and warns of missing leases and of TTLs out of range', async () => {
    const key = [created(2, 'a', WIDE), created(3, 'orphan', 8n), created(4, 'gone', 8n), deleted(5, 'gone')];
    const { store, warnings } = await imported(
      ofEtcd({ key, lease: [lease(WIDE, 60), lease(-5n, 1e12), lease(7n, 0)] }),
    );
    expect(store.leases.info(leaseIdOf(WIDE))).to.include({ ttl: 60_000, keys: 1 });
    expect([WIDE, -5n].map((id) => store.leases.aliases.get(leaseIdOf(id)))).to.deep.equal([WIDE, -5n]);
    expect([-5n, 7n].map((id) => store.leases.get(leaseIdOf(id))?.ttl)).to.deep.equal([MAX_LEASE_TTL, 1_000]);
    expect(store.live.get(bytes('orphan'))?.lease).to.equal(0);
    expect(warnings.map((text) => text.split(': ')[1])).to.deep.equal(['"7", "-5"', '"orphan"']);
    await expectRefusal(ofEtcd({ lease: [lease(WIDE, 9), lease(BigInt(leaseIdOf(WIDE)), 9)] }), 'another one');
  });

  it('refuses a key that is too long, unless it was deleted', async () => {
    const long = 'k'.repeat(MAX_KEY_BYTES + 1);
    await expectRefusal(ofEtcd({ key: [created(2, long)] }), 'Delete these keys');
    expect((await imported(ofEtcd({ key: [created(2, long), deleted(3, long)] }))).store.size).to.equal(0);
  });

  it('warns of large values and of the alarm NOSPACE, and refuses the alarm CORRUPT', async () => {
    await expectRefusal(ofEtcd({ alarm: [[message(-1n, 2), '']] }), 'alarm disarm');
    const alarm: Entries = [[message(-1n, 1), '']];
    const { store, warnings } = await imported(ofEtcd({ key: [created(2, 'a', 0n, 'v'.repeat(2 ** 21))], alarm }));
    expect(store.size).to.equal(1);
    expect(warnings.join()).to.match(/NOSPACE.*--max-value-bytes: "a"/);
  });

  it('refuses the database of another program', () => expectRefusal(bucketsWith({ other: [] }), 'no bucket of keys'));

  it('keeps bcrypt hashes, in a state that older builds do not read', async () => {
    const { store } = await imported(ofEtcd({ auth: ENABLED, authUsers: [root(HASH)] }));
    expect(store.users.users.get('root')).to.deep.equal({ password: HASH, since: 7, roles: ['root'] });
    expect(stateBytes(store)[0]).to.equal(7);
    const passwords = new Passwords();
    const results = await Promise.all(['secret', 'wrong'].map((password) => passwords.verify(password, HASH)));
    expect(results).to.deep.equal([true, false]);
  });

  it('bounds the cost of bcrypt', async () => {
    const costly = HASH.replace('$04$', '$31$');
    await expectRefusal(ofEtcd({ authUsers: [root(HASH.replace('$04$', '$15$'))] }), '--bcrypt-cost');
    expect(await new Passwords().verify('secret', costly)).to.equal(false);
  });

  it('derives the secret from the password hashes, and refuses enabled users without any', async () => {
    const secretWith = async (hash: string): Promise<string | undefined> =>
      (await imported(ofEtcd({ auth: ENABLED, authUsers: [root(hash)] }))).store.users.secret;
    expect(await secretWith(HASH))
      .to.be.a('string')
      .and.equal(await secretWith(HASH));
    expect(await secretWith(HASH)).to.not.equal(await secretWith(hashSync('secret', 4)));
    for (const user of [root('', 1), root('')])
      await expectRefusal(ofEtcd({ auth: ENABLED, authUsers: [user] }), 'none has a password');
  });

  it('restores a store of kvs, without its history', async () => {
    await fc.assert(
      fc.asyncProperty(fc.array(arbitrary.command, { maxLength: 50, size: 'max' }), async (commands) => {
        const inSeconds = (ttl: number): number => 1_000 * Math.ceil(ttl / 1_000);
        const before = storeAfter(
          commands.map((one) => (one.type === 'leaseGrant' ? { ...one, ttl: inSeconds(one.ttl) } : one)),
        );
        before.setNewestToken('guard', 5);
        const { store } = await imported(await ofKvs(before));
        expect(stateBytes(store)).to.deep.equal(stateBytes(before.movedTo(before.revision)));
      }),
      runs(50),
    );
  });

  it('keeps the users of kvs enabled, with their passwords and another secret', async () => {
    const onlyCertificates = [{ type: 'addUser', user: 'root', password: null } as const, grant('root', 'root')];
    for (const before of [protectedStore(), protectedStore(onlyCertificates)]) {
      const { users } = (await imported(await ofKvs(before))).store;
      expect(users.secret).to.be.a('string').and.not.equal(before.users.secret);
      expect(users.roles.toArray()).to.deep.equal(before.users.roles.toArray());
      for (const [name, { password, roles }] of before.users.users.entries())
        expect(users.users.get(name)).to.deep.include({ password, roles });
    }
  });

  it('keeps users enabled that a release before 0.5.0 has saved as disabled for etcd', async () => {
    const store = protectedStore();
    const auth = bucketsWith({ auth: [['authRevision', numberBytes(store.users.revision)]] });
    const others = (await ofKvs(store)).filter(({ name }) => name !== 'auth');
    const buckets = [...auth, ...others].sort((a, b) => (a.name < b.name ? -1 : 1));
    expect((await imported(buckets)).store.users.areEnabled).to.equal(true);
  });

  it('takes the users of etcd if they were changed there after a move from kvs', async () => {
    const kvs = (await ofKvs(protectedStore([addUser('root'), grant('root', 'root')]))).filter(
      ({ name }) => name === 'kvs',
    );
    const buckets = [...ofEtcd({ auth: ENABLED, authUsers: [root(HASH)] }), ...kvs];
    const { store } = await imported(buckets.sort((a, b) => (a.name < b.name ? -1 : 1)));
    expect(store.users.users.get('root')?.password).to.equal(HASH);
  });

  it('refuses a snapshot of an earlier kvs whose users may have been enabled', async () => {
    const buckets = (await ofKvs(protectedStore())).filter(({ name }) => name !== 'kvs');
    await expectRefusal(buckets, 'an earlier kvs wrote it');
  });

  it('gives a valid state or a typed error for any damaged database', async () => {
    const key = Array.from({ length: 30 }, (_, i) => created(i + 2, `key ${i % 20}`, WIDE, 'v'.repeat(i * 12)));
    const authRoles: Entries = [['some', message('some', message(2, 'a', 'b'))]];
    const valid = await databaseOf(
      ofEtcd({
        key: [...key, created(40, 'large', 0n, 'v'.repeat(5_000)), deleted(41, 'key 3')],
        ...{ lease: [lease(WIDE, 60)], auth: ENABLED, authUsers: [root(HASH)], authRoles },
      }),
    );
    // Most of the file is padding and values, where damage changes nothing.
    const isFiller = (at: number): boolean => valid.subarray(at, at + 8).every((byte) => byte === 0 || byte === 0x76);
    const offsets = [...valid.keys()].filter((at) => !isFiller(at));
    const change = fc.tuple(fc.nat(offsets.length - 1), fc.oneof(fc.nat(16), fc.nat(255)));
    const size = fc.oneof({ weight: 20, arbitrary: fc.constant(valid.length) }, fc.nat(valid.length));
    await fc.assert(
      fc.asyncProperty(fc.array(change, { minLength: 1, maxLength: 4 }), size, async (changes, length) => {
        const file = Buffer.from(valid);
        for (const [i, value] of changes) file[offsets[i] ?? 0] = value;
        await importBytes(file.subarray(0, length)).catch((error: unknown) => {
          const isTyped = error instanceof CorruptionError || error instanceof InvalidArgumentError;
          // The state's own checks must find nothing that the import has let through.
          if (!isTyped || error.message.includes('the state in a snapshot')) throw error;
        });
      }),
      runs(300),
    );
  });
});

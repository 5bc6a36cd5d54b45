import type { Tree } from '@lolraft/app/parts';
import { encodeMessage } from '@lolraft/proto-kit';
import type { Store } from '../../../machine/state/store.js';
import { hashForEtcd } from '../../../machine/users/passwords.js';
import type { Users } from '../../../machine/users/users.js';
import type { BoltBucket } from './bolt/database.js';
import type { BoltEntry } from './bolt/page-builder.js';
import { KVS_BUCKET, kvsEntries } from './import/kvs-bucket.js';
import { permissionMessage } from '../auth/user-methods.js';
import { type Int64, proto } from '../wire.js';
import type { ChangeList } from './change-list.js';
import { numberBytes, RevisionName } from './revision-name.js';

/**
 * A store as the buckets of an etcd database. It has no members and no log position: a restore bootstraps a new
 * cluster.
 * @param store Must not change while the buckets are read.
 */
export function bucketsOf(store: Store, changes: ChangeList): readonly BoltBucket[] {
  const { users } = store;
  return [
    { name: 'alarm', entries: noEntries },
    { name: 'auth', entries: () => authEntries(users) },
    { name: 'authRoles', entries: () => roleEntries(users) },
    { name: 'authUsers', entries: () => userEntries(users) },
    { name: 'cluster', entries: noEntries },
    { name: 'key', entries: () => changes.entries() },
    { name: KVS_BUCKET, entries: () => kvsEntries(store).map(([key, value]) => entry(key, value)) },
    { name: 'lease', entries: () => leaseEntries(store) },
    { name: 'members', entries: noEntries },
    { name: 'members_removed', entries: noEntries },
    { name: 'meta', entries: () => metaEntries(store) },
  ];
}

function noEntries(): readonly BoltEntry[] {
  return [];
}

function entry(key: Uint8Array, value: Uint8Array): BoltEntry {
  return { key, valueLength: value.length, writeValue: (target, at) => target.set(value, at) };
}

/** Users stay enabled even if etcd cannot check a password, so that no copy of protected keys is open to everyone. */
function authEntries({ revision, areEnabled }: Users): readonly BoltEntry[] {
  return [
    entry(Buffer.from('authEnabled'), Uint8Array.of(areEnabled ? 1 : 0)),
    entry(Buffer.from('authRevision'), numberBytes(revision)),
  ];
}

function roleEntries({ roles }: Users): readonly BoltEntry[] {
  return entriesByName(roles, (name, permissions) =>
    encodeMessage(proto.StoredRole, { name, keyPermission: permissions.map(permissionMessage) }),
  );
}

function userEntries({ users }: Users): readonly BoltEntry[] {
  return entriesByName(users, (name, { roles, password }) =>
    encodeMessage(proto.StoredUser, {
      name,
      password: Buffer.from(hashForEtcd(password ?? '')),
      roles: [...roles],
      options: { no_password: password === null },
    }),
  );
}

/** The entries of a tree, sorted by the UTF-8 bytes of their names, which can differ from string order. */
function entriesByName<T>(tree: Tree<string, T>, encode: (name: Buffer, value: T) => Uint8Array): readonly BoltEntry[] {
  return tree
    .toArray()
    .map(([text, value]) => ({ name: Buffer.from(text), value }))
    .sort((a, b) => a.name.compare(b.name))
    .map(({ name, value }) => entry(name, encode(name, value)));
}

function* leaseEntries({ leases }: Store): Generator<BoltEntry, void, undefined> {
  for (const [id, { ttl }] of leases.after(0)) if (leases.aliases.get(id) === undefined) yield leaseEntry(id, ttl);
  // In byte order, all aliases sort after the native ids.
  for (const [alias, id] of leases.aliases.unsigned()) {
    const lease = leases.get(id);
    if (lease !== undefined) yield leaseEntry(alias, lease.ttl);
  }
}

function leaseEntry(ID: Int64, ttl: number): BoltEntry {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(BigInt(ID));
  return entry(key, encodeMessage(proto.StoredLease, { ID, TTL: Math.ceil(ttl / 1000) }));
}

function metaEntries({ compactRevision }: Store): readonly BoltEntry[] {
  if (compactRevision === 0) return [];
  const revision = new RevisionName().of(compactRevision);
  return ['finishedCompactRev', 'scheduledCompactRev'].map((name) => entry(Buffer.from(name), revision));
}

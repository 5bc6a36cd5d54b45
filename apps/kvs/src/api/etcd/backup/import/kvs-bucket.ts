import { createHmac } from 'node:crypto';
import { newTree, type Tree } from '@lolraft/app/parts';
import type { Retention } from '@lolraft/kvs-client';
import { compareKeys } from '../../../../machine/tree/keys.js';
import type { Store } from '../../../../machine/state/store.js';
import { numberBytes } from '../revision-name.js';
import type { BoltFile } from '../bolt/bolt-file.js';
import { leadingCount } from './stored-message.js';

/**
 * The bucket in which a snapshot for etcd has what only kvs can use. etcd ignores the bucket, but keeps it.
 *
 * | key | value |
 * |---|---|
 * | `guard/NAME` | the newest token |
 * | `password/USER` | the hash of the password |
 * | `retention` | revisions and bytes |
 * | `users` | the revision of users and roles; then, if they are enabled, the seed of the next secret |
 *
 * Numbers have 64 bits, highest byte first.
 */
export const KVS_BUCKET = 'kvs';

const GUARD = 'guard/';
const PASSWORD = 'password/';
const RETENTION = 'retention';
const USERS = 'users';

export interface KvsBucket {
  readonly guards: Tree<string, number>;
  readonly passwords: Map<string, string>;
  retention?: Retention;
  /** `seed` is empty if the users were not enabled. */
  users?: { readonly revision: number; readonly seed: Buffer };
}

type Entry = readonly [key: Buffer, value: Buffer];

/** In the order of keys. */
export function kvsEntries({ users, guards, retention }: Store): Entry[] {
  // A restore needs a seed that no client can guess, even if no user has a password. It need not be the secret.
  const seed = users.secret === undefined ? [] : [createHmac('sha256', users.secret).update('seed').digest()];
  const entries: Entry[] = [
    [Buffer.from(RETENTION), Buffer.concat([numberBytes(retention.revisions), numberBytes(retention.bytes)])],
    [Buffer.from(USERS), Buffer.concat([numberBytes(users.revision), ...seed])],
  ];
  for (const [name, token] of guards.entries()) entries.push([Buffer.from(GUARD + name), numberBytes(token)]);
  for (const [name, { password }] of users.users.entries())
    if (password !== null) entries.push([Buffer.from(PASSWORD + name), Buffer.from(password)]);
  return entries.sort(([a], [b]) => a.compare(b));
}

/** The result is empty if the file lacks the bucket. @throws {CorruptionError} */
export async function readKvsBucket(file: BoltFile): Promise<KvsBucket> {
  const bucket: KvsBucket = { guards: newTree(compareKeys), passwords: new Map() };
  await file.forEach(KVS_BUCKET, (key, value) => {
    const name = key.toString();
    if (name.startsWith(GUARD)) bucket.guards.set(name.slice(GUARD.length), leadingCount(value));
    else if (name.startsWith(PASSWORD)) bucket.passwords.set(name.slice(PASSWORD.length), value.toString());
    else if (name === USERS) bucket.users = { revision: leadingCount(value), seed: value.subarray(8) };
    else if (name === RETENTION)
      bucket.retention = { revisions: leadingCount(value), bytes: leadingCount(value.subarray(8)) };
  });
  return bucket;
}

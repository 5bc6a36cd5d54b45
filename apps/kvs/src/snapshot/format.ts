import { MAX_KEY_BYTES } from '@lolraft/kvs-client';
import { MAX_ENTRY_BYTES } from '@lolraft/raft-core';

/**
 * The state as bytes: what the app gives to a snapshot, version 1.
 *
 * First one byte, the version; then items, each behind its length as a 32-bit little-endian number:
 *
 * | item | holds |
 * |---|---|
 * | head, 1 | revision, compactRevision, retention.revisions, retention.bytes, keys, bytes, changes, history bytes |
 * | record, one for each key, in the order of keys | length of the key, key, createRevision, modRevision, version, lease, and the value: the rest |
 * | change, one for each of the history, the oldest first | revision, and what was there before: 1 and a record; or 0 and a key, where there was nothing |
 * | end, 1 | CRC-32C of everything before this item, 32 bits, little endian |
 *
 * All other numbers are base-128 varints as in Protocol Buffers, in their shortest form. What a change has made of its key is not
 * written: it is what the key's next change has replaced, or what the key is now.
 *
 * The bytes follow from the state alone: members that have the same one, whatever led there, write the same bytes.
 */
export const STATE_VERSION = 1;

/**
 * The same with guards: behind the head one more item, the number of them; behind the changes one for each, in the order of names: length of the
 * name in UTF-8, name, and the newest token that was seen. A state without guards is written in version 1, which builds before guards read too.
 */
export const GUARDED_STATE_VERSION = 2;

/**
 * The same for a state that has leases, or keeps more revisions than earlier versions can: behind the head one more item, the number of guards and that
 * of leases; behind it one for each lease, in the order of ids: id, time to live in milliseconds, and log index of its grant; behind the changes the
 * guards as in version 2. Which keys are attached to a lease, their records say.
 */
export const LEASED_STATE_VERSION = 3;

/**
 * The same for a state that has, or had, etcd's users or roles: the item behind the head has two more numbers, that of roles and that of users; behind
 * the guards there is one item for all of them, and one for each role and for each user, in the order of names:
 *
 * | item | holds |
 * |---|---|
 * | users, 1 | revision of users and roles, and the secret; empty if they are not enabled |
 * | role | name, and each permission: 1 for reading, 2 for writing, 3 for both; key, and end of the range |
 * | user | name, revision of its password, 1 and the hash of the password, or 0 for a user without passwords, and the names of its roles |
 *
 * Texts are in UTF-8 behind their lengths.
 */
export const USERS_STATE_VERSION = 4;

/**
 * The same for a shard that has given keys to others, or has got some: the item behind the head has one more number, the revision at which it did so last.
 * Before it, a change may be one of these moves: its first number is then higher by 2 than that of another change. Revisions may be left out, and
 * a key may have come with revisions that the history does not lead to. It may also be attached to a lease that another shard decides about.
 */
export const MOVED_STATE_VERSION = 5;

/** The same for a shard that has more guards than a store lets in, since some have come with keys. */
export const CROWDED_STATE_VERSION = 6;

/**
 * The same for a state that has items of `LEASE_SECTIONS`. The item behind the head ends with the number of items of
 * each section, and the sections follow the users. The revision of the last move is 0 if there was none.
 * A state with a password hash of bcrypt has this version too.
 */
export const SECTIONS_STATE_VERSION = 7;

/** No item is longer: a value is smaller than the largest entry. */
export const MAX_ITEM_BYTES = MAX_ENTRY_BYTES + MAX_KEY_BYTES;

/** The first item. */
export interface Head {
  readonly revision: number;
  readonly compactRevision: number;
  readonly retentionRevisions: number;
  readonly retentionBytes: number;
  readonly keys: number;
  /** Of the keys and their values. */
  readonly bytes: number;
  readonly changes: number;
  /** As retention counts them. */
  readonly historyBytes: number;
}

/** In the order in which they are written. */
export const HEAD_FIELDS = [
  'revision',
  'compactRevision',
  'retentionRevisions',
  'retentionBytes',
  'keys',
  'bytes',
  'changes',
  'historyBytes',
] as const satisfies readonly (keyof Head)[];

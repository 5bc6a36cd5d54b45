import { MAX_KEY_BYTES } from '@lolraft/kvs-client';
import { MAX_ENTRY_BYTES } from '@lolraft/raft-core/internal';

/**
 * The encoding of the state in a snapshot, version 1.
 *
 * The first byte is the version. Items follow, each after its length (32 bits, little-endian):
 *
 * - The head: revision, compactRevision, retention.revisions, retention.bytes, keys, bytes, changes, history bytes.
 * - A record for each key, in key order: key length, key, createRevision, modRevision, version, lease, and the value,
 *   which fills the item.
 * - Each change of the history, oldest first: its revision; then 1 and the record that it replaced, or 0 and the key
 *   if the key did not exist.
 * - The end: the CRC-32C of everything before this item (32 bits, little-endian).
 *
 * All other numbers are base-128 varints as in Protocol Buffers, in their shortest form. The result of a change is not
 * written: it is the record that the key's next change replaced, or the key's current record.
 *
 * The encoding is deterministic: members with the same state write the same bytes, however they reached it.
 */
export const STATE_VERSION = 1;

/**
 * Version 2 adds guards. An item of counts follows the head, with the number of guards. After the changes, each guard
 * has an item, in name order: the length of its UTF-8 name, the name, and the newest token. A state without guards is
 * written in version 1.
 */
export const GUARDED_STATE_VERSION = 2;

/**
 * Version 3 adds leases, and a retention of more revisions than earlier versions allow. The counts are those of guards
 * and of leases. After the counts, each lease has an item, in id order: id, TTL in milliseconds, and the log index of
 * its grant. The records say which keys are attached to a lease.
 */
export const LEASED_STATE_VERSION = 3;

/**
 * Version 4 is for a state that has or had etcd's users or roles. The counts also have the numbers of roles and of
 * users. These items follow the guards:
 *
 * - One item with the revision of users and roles, and the secret, which is empty if users are not enabled.
 * - Each role, in name order: its name, and for each permission the access (1 read, 2 write, 3 both), the key, and the
 *   end of the range.
 * - Each user, in name order: its name; the revision of its password; 1 and the password hash, or 0 for a user without
 *   a password; and the names of its roles.
 *
 * Strings are UTF-8, each after its length.
 */
export const USERS_STATE_VERSION = 4;

/**
 * Version 5 is for a shard that has moved keys in or out. The counts also have the revision of the last move. A change
 * up to that revision may be a move: its flag, 0 or 1, is then higher by 2. Revisions may be skipped, and a moved key
 * may have revisions that the history does not explain. It may also be attached to a lease of another shard.
 */
export const MOVED_STATE_VERSION = 5;

/** Version 6 is for a shard with more guards than a store accepts, since guards move with their keys. */
export const EXCESS_GUARDS_STATE_VERSION = 6;

/**
 * Version 7 is for a state that has items of `LEASE_SECTIONS`, or a bcrypt password hash. The counts end with the
 * number of items of each section, and the sections follow the users. The revision of the last move is 0 if there was
 * none.
 */
export const SECTIONS_STATE_VERSION = 7;

/** The size limit of an item. It suffices, since a value is smaller than the largest entry. */
export const MAX_ITEM_BYTES = MAX_ENTRY_BYTES + MAX_KEY_BYTES;

/** The first item of an encoded state. */
export interface Head {
  readonly revision: number;
  readonly compactRevision: number;
  readonly retentionRevisions: number;
  readonly retentionBytes: number;
  readonly keys: number;
  /** The size of the keys and their values. */
  readonly bytes: number;
  readonly changes: number;
  /** The size of the history, as retention counts it. */
  readonly historyBytes: number;
}

/** The fields of the head, in the order in which they are written. */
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

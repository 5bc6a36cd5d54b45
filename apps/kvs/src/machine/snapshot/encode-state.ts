import type { WrittenBytes } from '@lolraft/raft-core';
import type { History } from '../history/history.js';
import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import type { Walk } from '../tree/walk.js';
import { FIRST_REVISION } from '../users/users.js';
import { toKey } from '../tree/keys.js';
import { MAX_GUARDS, MAX_RETENTION_REVISIONS } from '@lolraft/kvs-client';
import {
  EXCESS_GUARDS_STATE_VERSION,
  GUARDED_STATE_VERSION,
  HEAD_FIELDS,
  type Head,
  LEASED_STATE_VERSION,
  MOVED_STATE_VERSION,
  SECTIONS_STATE_VERSION,
  STATE_VERSION,
  USERS_STATE_VERSION,
} from './format.js';
import { LEASE_SECTIONS } from './lease-sections.js';
import { hasBcryptHash, writeUsers } from './users-items.js';
import { ItemWriter, type RecordFormat, RECORDS_WITH_VALUES } from './item-writer.js';

/** The keys of a state, in order. */
export interface Records {
  readonly size: number;
  /** The size of the keys and their values. */
  readonly bytes: number;
  walk(): Pick<Walk, 'next'>;
}

/**
 * Encodes a state (see `format.ts`) lazily, in pieces of at most 64 KiB. Each piece is valid until the iterator
 * advances. The store must not change meanwhile: pass a clone.
 * @param consumed The consumer's running checksum of exactly these bytes.
 * @param records Replace the keys of a store that has no history.
 */
export function* encodeState(
  store: Store,
  consumed?: WrittenBytes,
  records: Records = store,
  format = RECORDS_WITH_VALUES,
): Generator<Uint8Array, void, undefined> {
  const items = new ItemWriter(consumed);
  const version = versionOf(store);
  const sections = version >= SECTIONS_STATE_VERSION ? LEASE_SECTIONS : [];
  items.byte(version);
  writeHead(items, headOf(store, records));
  if (version >= GUARDED_STATE_VERSION) {
    items.begin();
    items.varint(store.guards.size);
    if (version >= LEASED_STATE_VERSION) items.varint(store.leases.size);
    if (version >= USERS_STATE_VERSION) {
      items.varint(store.users.roles.size);
      items.varint(store.users.users.size);
    }
    // A store that was merged from shards has all their guards, but has never moved a key.
    const leastMoveRevision = store.guards.size > MAX_GUARDS ? 1 : 0;
    if (version >= MOVED_STATE_VERSION) items.varint(Math.max(store.moveRevision, leastMoveRevision));
    for (const section of sections) items.varint(section.count(store.leases));
    items.end();
  }
  for (const [id, { ttl, epoch }] of store.leases.after(0)) {
    if (!items.fits(0)) yield* items.flush();
    items.begin();
    items.varint(id);
    items.varint(ttl);
    items.varint(epoch);
    items.end();
  }
  const walk = records.walk();
  for (let left = walk.next(); left !== undefined; ) {
    left = writeRecords(items, format, walk, left);
    if (left !== undefined) yield* items.flush(format.size(left));
  }
  const { history } = store;
  for (let left = history.firstAfter(0); ; ) {
    left = writeChanges(items, format, history, left);
    const change = history.logged(left);
    if (change === undefined) break;
    yield* items.flush(format.size(change.replaced));
  }
  for (const [guard, token] of store.guards.entries()) {
    const name = toKey(Buffer.from(guard));
    if (!items.fits(name.length)) yield* items.flush(name.length);
    items.begin();
    items.key(name);
    items.varint(token);
    items.end();
  }
  if (version >= USERS_STATE_VERSION) yield* writeUsers(items, store.users);
  for (const section of sections) yield* section.write(items, store.leases);
  yield* items.flush();
  items.begin();
  items.uint32(items.checksum);
  items.end();
  yield* items.flush();
}

// These two loops take nearly all the time. They are plain functions, because a loop in a generator is slower.

/** Writes records from `first` on until the buffer is full. @returns the first record that is not written. */
function writeRecords(
  items: ItemWriter,
  format: RecordFormat,
  walk: Pick<Walk, 'next'>,
  first: Version | undefined,
): Version | undefined {
  let found = first;
  for (; found !== undefined && items.fits(format.size(found)); found = walk.next()) {
    items.begin();
    format.write(items, found);
    items.end();
  }
  return found;
}

/** Like `writeRecords`, but for the changes of the history, by their numbers. */
function writeChanges(items: ItemWriter, format: RecordFormat, history: History, first: number): number {
  for (let number = first; ; number++) {
    const change = history.logged(number);
    if (change === undefined) return number;
    const { revision, replaced, isMove } = change;
    if (!items.fits(format.size(replaced))) return number;
    items.begin();
    items.varint(revision);
    items.byte((replaced.exists ? 1 : 0) + (isMove ? 2 : 0));
    format.write(items, replaced);
    items.end();
  }
}

/** The oldest format version that can represent the state. Every release chooses so, and their bytes must agree. */
function versionOf({ leases, retention, guards, users, moveRevision }: Store): number {
  if (LEASE_SECTIONS.some((section) => section.count(leases) > 0)) return SECTIONS_STATE_VERSION;
  if (hasBcryptHash(users)) return SECTIONS_STATE_VERSION;
  if (guards.size > MAX_GUARDS) return EXCESS_GUARDS_STATE_VERSION;
  if (moveRevision > 0) return MOVED_STATE_VERSION;
  if (users.revision > FIRST_REVISION) return USERS_STATE_VERSION;
  if (leases.size > 0 || retention.revisions > MAX_RETENTION_REVISIONS) return LEASED_STATE_VERSION;
  return guards.size > 0 ? GUARDED_STATE_VERSION : STATE_VERSION;
}

function headOf({ revision, compactRevision, retention, history }: Store, { size, bytes }: Records): Head {
  return {
    revision,
    compactRevision,
    retentionRevisions: retention.revisions,
    retentionBytes: retention.bytes,
    keys: size,
    bytes,
    changes: history.size,
    historyBytes: history.bytes,
  };
}

function writeHead(items: ItemWriter, head: Head): void {
  items.begin();
  for (const field of HEAD_FIELDS) items.varint(head[field]);
  items.end();
}

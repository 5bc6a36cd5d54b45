import { newTree, type TimeSlicer } from '@lolraft/app/parts';
import {
  MAX_GUARD_NAME_BYTES,
  MAX_GUARDS,
  MAX_LEASE_TTL,
  MAX_RETENTION_REVISIONS,
  MIN_LEASE_TTL,
} from '@lolraft/kvs-client';
import { CorruptionError } from '@lolraft/raft-core';
import { History } from '../history/history.js';
import { compareKeys, keyBytes } from '../tree/keys.js';
import { Leases } from '../leases/leases.js';
import { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import { VersionTree } from '../tree/version-tree.js';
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
import { check } from './check.js';
import { type DecodeOptions, ItemReader } from './item-reader.js';
import { LEASE_SECTIONS, type LeaseSection } from './lease-sections.js';
import { isRecord, HistoryBuilder } from './history-builder.js';
import { UsersBuilder } from './users-items.js';
import { MAX_SMALL_VALUE_BYTES } from '../values/reference.js';

/** Receives a record, which is valid only during the call. */
export type RecordSink = (record: Version) => void;

/**
 * Builds a store item by item. As far as it can detect that, it rejects a state that no sequence of commands produces:
 * an inconsistent state would diverge from the other members.
 */
export class StateBuilder {
  #head: Head | undefined;
  readonly #live = new VersionTree();
  readonly #history: History;
  readonly #readVersion: (exists: boolean) => Version;
  #bytes = 0;
  /** Created at the first change, or at the end. */
  #historyBuilder: HistoryBuilder | undefined;
  readonly #guards = newTree<string, number>(compareKeys);
  readonly #leases = Leases.empty();
  #lastLease = 0;
  /** Undefined if the format version has no users. */
  #users: UsersBuilder | undefined;
  #version = STATE_VERSION;
  /** How many guards and leases there are; undefined until it is known. */
  #counts: Counts | undefined;
  #moveRevision = 0;
  /** The sections that are still to be read, each with the number of items that it lacks. */
  #sections: { readonly section: LeaseSection; left: number }[] = [];
  #ended = false;
  readonly #reader = new ItemReader();
  readonly #sinkFor: ((head: Head) => RecordSink | undefined) | undefined;
  #sink: RecordSink | undefined;
  #keys = 0;
  /** The last key that went to the sink. */
  #lastKey: Uint8Array | undefined;
  #skippedChanges = 0;

  /**
   * @param sinkFor If it returns a sink, that gets the records, and the store has no keys and no history. Only the
   * checksum covers the history then.
   */
  constructor(sinkFor?: (head: Head) => RecordSink | undefined, { values, read }: DecodeOptions = {}) {
    this.#sinkFor = sinkFor;
    this.#history = History.of(this.#live, values);
    this.#readVersion = (exists) => read?.(this.#reader, exists) ?? this.#reader.version(exists);
  }

  /** Call it before the first item. */
  begin(version: number): void {
    this.#version = version;
    if (version === STATE_VERSION) this.#counts = { guards: 0, leases: 0 };
  }

  /** Adds the item `bytes[start, end)`. @param checksum Returns the checksum of all earlier bytes. */
  add(bytes: Uint8Array, start: number, end: number, checksum: () => number): void {
    const reader = this.#reader;
    reader.moveTo(bytes, start, end);
    const head = this.#head;
    const counts = this.#counts;
    if (head === undefined) this.#addHead(reader);
    else if (counts === undefined) this.#addCounts(reader, head);
    else if (this.#leases.size < counts.leases) this.#addLease(reader);
    else if (this.#keys < head.keys) this.#addRecord(this.#readVersion(true), head);
    else if (this.#history.size + this.#skippedChanges < head.changes) this.#addChange(reader, head);
    else if (this.#guards.size < counts.guards) this.#addGuard(reader);
    else if (this.#users?.isComplete === false) this.#users.add(reader);
    else if (!this.#addToSection(reader)) this.#end(reader, checksum());
    reader.end();
  }

  /** Whether keys have moved between shards, so that the history does not explain all of the state. */
  get #hasMoved(): boolean {
    return this.#moveRevision > 0;
  }

  #addHead(reader: ItemReader): void {
    this.#head = readHead(reader, this.#version);
    this.#sink = this.#sinkFor?.(this.#head);
  }

  #addCounts(reader: ItemReader, head: Head): void {
    const version = this.#version;
    this.#counts = readCounts(reader, version, head);
    if (version < USERS_STATE_VERSION) return;
    const [roles, users] = [reader.varint(), reader.varint()];
    if (version >= MOVED_STATE_VERSION) this.#moveRevision = readMoveRevision(reader, version, head);
    this.#users = new UsersBuilder(roles, users, version === USERS_STATE_VERSION);
    if (version < SECTIONS_STATE_VERSION) return;
    this.#sections = LEASE_SECTIONS.map((section) => ({ section, left: reader.varint() })).filter(
      ({ left }) => left > 0,
    );
  }

  /** @returns false if all sections are complete. */
  #addToSection(reader: ItemReader): boolean {
    const [first] = this.#sections;
    if (first === undefined) return false;
    first.section.read(reader, this.#leases);
    if (--first.left === 0) this.#sections.shift();
    return true;
  }

  #addLease(reader: ItemReader): void {
    const id = reader.varint();
    const ttl = reader.varint();
    const epoch = reader.varint();
    check(id > this.#lastLease, 'leases are out of order');
    check(ttl >= MIN_LEASE_TTL && ttl <= MAX_LEASE_TTL, 'a lease is invalid');
    this.#lastLease = id;
    this.#leases.grant(id, { ttl, epoch });
  }

  #addRecord(record: Version, head: Head): void {
    const { modRevision, lease } = record;
    const isLeased = lease === 0 || this.#leases.has(lease) || this.#hasMoved;
    check(isLeased, 'a key is attached to a lease that does not exist');
    check(isRecord(record) && modRevision <= head.revision, 'a key is invalid');
    this.#keys++;
    this.#bytes += record.size;
    if (this.#sink === undefined) this.#keep(record);
    else this.#forward(record, this.#sink);
  }

  #keep(record: Version): void {
    const { lease } = record;
    const last = this.#live.seekEnd();
    check(last === undefined || last.compareWith(record) < 0, 'keys are out of order');
    const key = lease === 0 ? undefined : record.keyBytes;
    this.#live.put(this.#history.values?.spill(record, MAX_SMALL_VALUE_BYTES) ?? record);
    if (key !== undefined) this.#leases.move(key, 0, lease);
  }

  #forward(record: Version, sink: RecordSink): void {
    check(this.#lastKey === undefined || record.compareKey(this.#lastKey) > 0, 'keys are out of order');
    this.#lastKey = record.keyBytes;
    sink(record);
  }

  #addChange(reader: ItemReader, head: Head): void {
    if (this.#sink === undefined) {
      this.#historyBuilderFor(head).add(reader, this.#readVersion);
      return;
    }
    reader.skip();
    this.#skippedChanges++;
  }

  #historyBuilderFor(head: Head): HistoryBuilder {
    return (this.#historyBuilder ??= new HistoryBuilder(this.#live, this.#history, head, this.#hasMoved));
  }

  #addGuard(reader: ItemReader): void {
    const bytes = keyBytes(reader.key());
    const name = Buffer.from(bytes).toString('utf8');
    const token = reader.varint();
    check(token > 0 && bytes.length > 0 && bytes.length <= MAX_GUARD_NAME_BYTES, 'a guard is invalid');
    check(Buffer.from(name).equals(bytes), 'the name of a guard is not valid UTF-8');
    const last = this.#guards.maxKey();
    check(last === undefined || last < name, 'guards are out of order');
    this.#guards.set(name, token);
  }

  #end(reader: ItemReader, checksum: number): void {
    check(!this.#ended, 'it has data after its end');
    check(reader.uint32() === checksum, 'it fails its checksum');
    this.#ended = true;
  }

  /** @param left is the number of bytes that belong to no item. */
  async finish(left: number, slicer: TimeSlicer): Promise<Store> {
    const head = this.#head;
    if (head === undefined || !this.#ended || left > 0)
      throw new CorruptionError('the state in a snapshot is cut short');
    check(this.#bytes === head.bytes, 'its size does not match its header');
    if (this.#sink === undefined) await this.#historyBuilderFor(head).finish(slicer);
    const history = this.#history;
    const { revision, compactRevision, retentionRevisions, retentionBytes } = head;
    check(
      (revision - compactRevision <= retentionRevisions || this.#hasMoved) && history.bytes <= retentionBytes,
      'there is more history than is kept',
    );
    return Store.of({
      live: this.#live,
      history,
      bytes: this.#sink === undefined ? this.#bytes : 0,
      revision,
      compactRevision,
      retention: { revisions: retentionRevisions, bytes: retentionBytes },
      guards: this.#guards,
      leases: this.#leases,
      ...(this.#users && { users: this.#users.finish() }),
      moveRevision: this.#moveRevision,
    });
  }
}

interface Counts {
  readonly guards: number;
  readonly leases: number;
}

/** A state must have the oldest format version that can represent it. */
function readCounts(reader: ItemReader, version: number, { retentionRevisions }: Head): Counts {
  const guards = reader.varint();
  const leases = version >= LEASED_STATE_VERSION ? reader.varint() : 0;
  check(
    version >= SECTIONS_STATE_VERSION || guards > MAX_GUARDS === (version === EXCESS_GUARDS_STATE_VERSION),
    'its number of guards is invalid for its version',
  );
  const isNeeded =
    version === GUARDED_STATE_VERSION ? guards > 0 : leases > 0 || retentionRevisions > MAX_RETENTION_REVISIONS;
  check(isNeeded || version >= USERS_STATE_VERSION, 'it is of a later version than it needs');
  return { guards, leases };
}

function readMoveRevision(reader: ItemReader, version: number, { revision }: Head): number {
  const moveRevision = reader.varint();
  const least = version >= SECTIONS_STATE_VERSION ? 0 : 1;
  check(moveRevision >= least && moveRevision <= revision, 'the revision of its last move is invalid');
  return moveRevision;
}

function readHead(reader: ItemReader, version: number): Head {
  const fields = HEAD_FIELDS.map((field) => [field, reader.varint()] as const);
  const head = Object.fromEntries(fields) as unknown as Head;
  check(head.revision >= 1 && head.compactRevision <= head.revision, 'its revisions are invalid');
  check(
    version >= LEASED_STATE_VERSION || head.retentionRevisions <= MAX_RETENTION_REVISIONS,
    'it keeps more revisions than can be kept',
  );
  return head;
}

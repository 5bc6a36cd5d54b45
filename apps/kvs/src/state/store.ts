import { type Effort, newTree, type Stepwise, type Tree } from '@lolraft/app-kit';
import { firstLeaseFrom, type Retention } from '@lolraft/kvs-client';
import { invariant } from '@lolraft/raft-core';
import { encodeRecord, encodeVersion } from './encode-version.js';
import { History } from './history.js';
import { type Bounds, compareKeys, type Key, keyBytes } from './keys.js';
import { Leases, type LeaseTerms } from './leases.js';
import type { KeyRecord } from './records.js';
import { Version } from './version.js';
import { VersionTree } from './version-tree.js';
import type { Walk } from './walk.js';
import type { UserChange, UserRefusal } from '../users/user-change.js';
import { Users } from '../users/users.js';

export const DEFAULT_RETENTION: Retention = { revisions: 10_000, bytes: 128 * 1024 * 1024 };

/** What a key takes beside its name and value, with its place in the tree: measured, and rounded up. */
export const KEY_BYTES = 40;

/** Revision of a store that has never been changed, as etcd's. */
const FIRST_REVISION = 1;

/** What a store is made of. */
export interface StoreContents {
  readonly live: VersionTree;
  /** Of these keys. */
  readonly history: History;
  readonly bytes: number;
  readonly revision: number;
  readonly compactRevision: number;
  readonly retention: Retention;
  /** The newest token that was seen under each name; left out: none. */
  readonly guards?: Tree<string, number>;
  /** Left out: none. */
  readonly leases?: Leases;
  /** Left out: none. */
  readonly users?: Users;
  /** See `Store.moveRevision`. Left out: never. */
  readonly moveRevision?: number;
  /** See `Store.divideLeases`. */
  readonly isHomeOf?: LeaseHomes | undefined;
}

/** Whether the store of a shard decides about a lease, if there is one of this id. */
export type LeaseHomes = (id: number) => boolean;

/** Called before retention drops the changes of a store up to a revision. It may clone the store, but not change it. */
export type RetentionListener = (store: Store, revision: number) => void;

/** A lease that comes with keys. */
export interface MovedLease {
  readonly id: number;
  readonly ttl: number;
}

/**
 * The state: the keys as they are now, the changes that led here, and which of those can still be asked for. Everything
 * in it is equal on every member that has applied the same commands, what is kept of the past too.
 */
export class Store {
  readonly #live: VersionTree;
  readonly #history: History;
  #bytes: number;
  #revision: number;
  #compactRevision: number;
  #retention: Retention;
  readonly #guards: Tree<string, number>;
  readonly #leases: Leases;
  /** Never changed, but replaced: so copies of the store share it. */
  #users: Users;
  #moveRevision: number;
  #isHomeOf: LeaseHomes | undefined;
  #uncommitted = 0;
  /** There are no revisions since the last time. */
  #isTidy = true;
  #retentionListener: RetentionListener | undefined;

  private constructor(contents: StoreContents) {
    this.#live = contents.live;
    this.#history = contents.history;
    this.#bytes = contents.bytes;
    this.#revision = contents.revision;
    this.#compactRevision = contents.compactRevision;
    this.#retention = contents.retention;
    this.#guards = contents.guards ?? newTree(compareKeys);
    this.#leases = contents.leases ?? Leases.empty();
    this.#users = contents.users ?? Users.none();
    this.#moveRevision = contents.moveRevision ?? 0;
    this.#isHomeOf = contents.isHomeOf;
  }

  static empty(): Store {
    const live = new VersionTree();
    return new Store({
      live,
      history: History.of(live),
      bytes: 0,
      revision: FIRST_REVISION,
      compactRevision: 0,
      retention: DEFAULT_RETENTION,
    });
  }

  /** @param contents are the store's from here on, and agree with each other. */
  static of(contents: StoreContents): Store {
    return new Store(contents);
  }

  /**
   * A view of this moment, between transactions. Costs the same however large the state is; neither of the two sees
   * the other change.
   */
  clone(): Store {
    const live = this.#live.clone();
    const copy = new Store({
      live,
      history: this.#history.clone(live),
      bytes: this.#bytes,
      revision: this.#revision,
      compactRevision: this.#compactRevision,
      retention: this.#retention,
      guards: this.#guards.clone(),
      leases: this.#leases.clone(),
      users: this.#users,
      moveRevision: this.#moveRevision,
      isHomeOf: this.#isHomeOf,
    });
    copy.#isTidy = this.#isTidy;
    copy.#retentionListener = this.#retentionListener;
    return copy;
  }

  /** Sets the one listener, which later clones have too. It is no part of the replicated state. */
  beforeRetention(listener: RetentionListener): void {
    this.#retentionListener = listener;
  }

  /** The same keys in another log, at a later revision, and nothing of the past. */
  movedTo(revision: number): Store {
    const live = this.#live.clone();
    return new Store({
      live,
      history: History.of(live),
      bytes: this.#bytes,
      revision,
      compactRevision: revision,
      retention: this.#retention,
      guards: this.#guards.clone(),
      leases: this.#leases.withoutEpochs(),
      users: this.#users,
    });
  }

  /**
   * Replaces the keys within bounds, as another store had them or, without records, deletes them. None of it is a change: the keys keep
   * their revisions, and who watches is told nothing. The changes that were made here are kept, but the state before is not there to be read any
   * more. The store goes on behind `revision`, which is not below those of the records.
   * @param records as snapshots have them, each with a key within the bounds.
   * @param leases whose places are within the bounds, which replace those that were there.
   * @param epoch of these leases.
   */
  replace(
    bounds: Bounds,
    records: Iterable<Uint8Array>,
    revision: number,
    leases: Iterable<MovedLease> = [],
    epoch = 0,
  ): void {
    for (const [id] of [...this.leasesWithin(bounds)]) this.#leases.end(id, this.#revision);
    for (const { id, ttl } of leases) this.#leases.grant(id, { ttl, epoch });
    this.#revision = Math.max(this.#revision, revision);
    this.#moveRevision = this.#revision;
    const walk = this.walk(bounds.from);
    const doomed: Uint8Array[] = [];
    const end = bounds.to === undefined ? undefined : keyBytes(bounds.to);
    for (let found = walk.next(); found !== undefined; found = walk.next()) {
      if (end !== undefined && found.compareKey(end) >= 0) break;
      doomed.push(found.keyBytes);
    }
    for (const key of doomed) {
      const found = this.#live.seek(key);
      if (found === undefined) continue;
      this.#leases.move(key, found.lease, 0);
      this.#bytes -= found.size;
      this.#history.depart(key, this.#revision, found);
      this.#live.remove();
    }
    for (const record of records) {
      const unnumbered = encodeRecord(0, true, record);
      const { keyBytes: key, size, lease } = new Version(unnumbered.bytes, unnumbered.start, unnumbered.end);
      const change = this.#history.arrive(key, this.#revision);
      this.#live.seek(key);
      this.#live.put(change === 0 ? unnumbered : encodeRecord(change, true, record));
      this.#leases.move(key, 0, lease);
      this.#bytes += size;
    }
  }

  get revision(): number {
    return this.#revision;
  }

  /** The store's revision, or the coming one where changes of it are visible already. */
  get visibleRevision(): number {
    return this.#revision + (this.#uncommitted > 0 ? 1 : 0);
  }

  /** The changes up to it are given up, and the state at earlier revisions. */
  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** Keys have come from other stores, or gone there, at this revision last; 0: never. */
  get moveRevision(): number {
    return this.#moveRevision;
  }

  /** The state at earlier revisions is not there any more. */
  get oldestRevision(): number {
    return Math.max(this.#compactRevision, this.#moveRevision);
  }

  get retention(): Retention {
    return this.#retention;
  }

  /** For reading. */
  get guards(): Tree<string, number> {
    return this.#guards;
  }

  /** 0 where none was seen. */
  newestToken(guard: string): number {
    return this.#guards.get(guard) ?? 0;
  }

  setNewestToken(guard: string, token: number): void {
    this.#guards.set(guard, token);
  }

  /** For reading. */
  get leases(): Leases {
    return this.#leases;
  }

  /** etcd's users and roles, for reading. */
  get users(): Users {
    return this.#users;
  }

  /** Changes users or roles, or says why not: then nothing has changed. */
  changeUsers(change: UserChange): UserRefusal | undefined {
    const users = this.#users.clone();
    const refused = users.change(change);
    if (refused === undefined) this.#users = users;
    return refused;
  }

  /** The keys that are there, for reading. */
  get live(): VersionTree {
    return this.#live;
  }

  get history(): History {
    return this.#history;
  }

  /** Keys that are there. */
  get size(): number {
    return this.#live.size;
  }

  /** Of the keys that are there, and their values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Memory that keys, values and the past take on this node, about, in bytes. */
  get memoryBytes(): number {
    return this.#live.size * KEY_BYTES + this.#bytes + this.#history.bytes + this.#leases.memoryBytes;
  }

  /** Valid until the store changes. */
  get(key: Key): Version | undefined {
    return this.#live.get(keyBytes(key));
  }

  count({ from, to }: Bounds): number {
    const end = to === undefined ? this.#live.size : this.#live.rank(keyBytes(to));
    return Math.max(0, end - this.#live.rank(keyBytes(from)));
  }

  /**
   * Calls for each key of the range, in order, until the callback returns false. What it is given is valid during the
   * call. The store must not change meanwhile.
   */
  *visit({ from, to }: Bounds, effort: Effort, callback: (found: Version) => boolean): Stepwise<void> {
    const walk = this.walk(from);
    const end = to === undefined ? undefined : keyBytes(to);
    for (let found = walk.next(); found !== undefined; found = walk.next()) {
      if ((end !== undefined && found.compareKey(end) >= 0) || !callback(found)) return;
      if (effort.spend(found.size)) yield;
    }
  }

  /** Every key from `from` on, or every key, in order; the store must not change meanwhile. */
  walk(from?: Key): Walk {
    return this.#live.walk(from === undefined ? undefined : keyBytes(from));
  }

  /** As `walk`, to be kept. */
  *records(): Generator<KeyRecord, void, undefined> {
    const walk = this.walk();
    for (let record = walk.next()?.record; record !== undefined; record = walk.next()?.record) yield record;
  }

  /**
   * Gives a key a value at the coming revision. It is visible at once; `commit` follows, or `undo`.
   * @param lease is there; 0: the key has none from now on.
   */
  put(key: Uint8Array, value: Uint8Array, lease = 0): void {
    const revision = this.#revision + 1;
    const current = this.#live.seek(key);
    this.#leases.move(key, current?.lease ?? 0, lease);
    const change = this.#history.put(key, revision, current);
    const created = current?.createRevision ?? revision;
    this.#bytes += key.length + value.length - (current?.size ?? 0);
    this.#live.put(encodeVersion(change, key, created, revision, (current?.version ?? 0) + 1, lease, value));
    this.#uncommitted++;
  }

  /** Deletes a key that is there, as `put`. @returns what it was, valid until the next change. */
  delete(key: Uint8Array): Version {
    const current = this.#live.seek(key);
    invariant(current !== undefined, 'a key to delete that is not there');
    this.#leases.move(key, current.lease, 0);
    this.#history.delete(key, this.#revision + 1, current);
    this.#bytes -= current.size;
    this.#live.remove();
    this.#uncommitted++;
    return current;
  }

  /** Takes all changes back that are not committed. */
  *undo(effort: Effort): Stepwise<void> {
    for (; this.#uncommitted > 0; this.#uncommitted--) {
      const before = this.#history.takeBack();
      invariant(before !== undefined, 'a change that is not in the history');
      const key = before.keyBytes;
      const current = this.#live.seek(key);
      this.#leases.move(key, current?.lease ?? 0, before.lease);
      this.#bytes += (before.exists ? before.size : 0) - (current?.size ?? 0);
      if (before.exists) this.#live.put(before);
      else this.#live.remove();
      if (effort.spend(before.keyLength)) yield;
    }
  }

  /**
   * The changes since the last one make up the next revision; where there are none, there is none. Before anybody reads the past, `tidy` follows:
   * once for many revisions, because what is kept then does not depend on how often it was done.
   */
  commit(): void {
    if (this.#uncommitted === 0) return;
    this.#uncommitted = 0;
    this.#revision++;
    this.#isTidy = false;
  }

  /** Gives up what retention does not keep of the past. Between two revisions only. */
  *tidy(effort: Effort): Stepwise<void> {
    if (this.#isTidy) return;
    this.#isTidy = true;
    yield* this.#retain(effort);
  }

  /**
   * From here on, leases and the keys that are attached to them may be in different shards: a lease that ends deletes no keys by itself, and only those
   * leases have to exist that this store decides about.
   */
  divideLeases(isHomeOf: LeaseHomes): void {
    this.#isHomeOf = isHomeOf;
    this.#moveRevision = Math.max(this.#moveRevision, FIRST_REVISION);
  }

  /** The leases whose places are within bounds. The store must not change meanwhile. */
  *leasesWithin({ from, to }: Bounds): Generator<readonly [number, LeaseTerms], void, undefined> {
    const end = to === undefined ? Infinity : firstLeaseFrom(to);
    const first = firstLeaseFrom(from);
    if (first === Infinity) return;
    for (const found of this.#leases.after(first - 1)) {
      if (found[0] >= end) return;
      yield found;
    }
  }

  /** Whether a key may be attached to the lease. */
  takesLease(id: number): boolean {
    return this.#leases.has(id) || this.#isHomeOf?.(id) === false;
  }

  /** @param epoch is the log index of the grant. */
  grantLease(id: number, ttl: number, epoch: number): void {
    this.#leases.grant(id, { ttl, epoch });
  }

  /** Ends a lease, and deletes its keys: all of them make up one revision. @returns how many there were. See also `divideLeases`. */
  *endLease(id: number, effort: Effort): Stepwise<number> {
    if (this.#isHomeOf !== undefined) {
      this.#leases.end(id, this.#revision);
      return 0;
    }
    let deleted = 0;
    for (let key = this.#leases.firstKey(id); key !== undefined; key = this.#leases.firstKey(id)) {
      this.delete(key);
      deleted++;
      if (effort.spend(2 * key.length)) yield;
    }
    this.#leases.end(id, this.visibleRevision);
    this.commit();
    return deleted;
  }

  setRetention(retention: Retention, effort: Effort): Stepwise<void> {
    this.#retention = retention;
    return this.#retain(effort);
  }

  /** Gives up the state before `revision`, which is not above the store's own. */
  compact(revision: number, effort: Effort): Stepwise<void> {
    this.#compactRevision = Math.max(this.#compactRevision, revision);
    return this.#retain(effort);
  }

  /** Gives up what retention does not keep: whole revisions, the oldest first. */
  *#retain(effort: Effort): Stepwise<void> {
    this.#retainAfter(this.#revision - this.#retention.revisions);
    const history = this.#history;
    for (let oldest = history.oldestRevision; oldest !== undefined; oldest = history.oldestRevision) {
      if (oldest > this.#compactRevision) {
        if (history.bytes <= this.#retention.bytes) break;
        this.#retainAfter(oldest);
      }
      if (effort.spend(history.dropOldest())) yield;
    }
    // A watch from the compacted revision still gets the events of that revision.
    if (this.#leases.aliases.size > 0) yield* this.#leases.aliases.dropBefore(this.#compactRevision, effort);
  }

  #retainAfter(revision: number): void {
    if (revision <= this.#compactRevision) return;
    this.#retentionListener?.(this, revision);
    this.#compactRevision = revision;
  }
}

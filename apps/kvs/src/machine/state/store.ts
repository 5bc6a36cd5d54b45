import { type WorkBudget, newTree, type Stepwise, type Tree } from '@lolraft/app/parts';
import type { Retention } from '@lolraft/kvs-client';
import { firstLeaseFrom } from '@lolraft/kvs-client/internal';
import { invariant } from '@lolraft/raft-core/internal';
import { encodeRecord, encodeVersion } from '../tree/encode-version.js';
import { History } from '../history/history.js';
import { type Bounds, compareKeys, type Key, keyBytes } from '../tree/keys.js';
import { Leases, type LeaseRecord } from '../leases/leases.js';
import type { KeyRecord } from '../history/records.js';
import { Version } from '../tree/version.js';
import { VersionTree } from '../tree/version-tree.js';
import type { Walk } from '../tree/walk.js';
import type { UserChange, UserRefusal } from '../users/user-change.js';
import { Users } from '../users/users.js';
import { MAX_SMALL_VALUE_BYTES } from '../values/reference.js';
import type { ValueLog } from '../values/value-log.js';

export const DEFAULT_RETENTION: Retention = { revisions: 10_000, bytes: 128 * 1024 * 1024 };

/** The overhead of a key, including its slot in the tree: measured, and rounded up. */
export const KEY_BYTES = 40;

/** Revision of a store that has never been changed, as etcd's. */
const FIRST_REVISION = 1;

/** The components of a store. */
export interface StoreContents {
  readonly live: VersionTree;
  /** The history of `live`. */
  readonly history: History;
  readonly bytes: number;
  readonly revision: number;
  readonly compactRevision: number;
  readonly retention: Retention;
  /** The newest token of each guard. Default: none. */
  readonly guards?: Tree<string, number>;
  /** The granted leases. Default: none. */
  readonly leases?: Leases;
  /** etcd's users and roles. Default: none. */
  readonly users?: Users;
  /** See `Store.moveRevision`. Default: 0. */
  readonly moveRevision?: number;
  /** See `Store.divideLeases`. */
  readonly isHomeOf?: LeaseHomes | undefined;
}

/** Whether this shard owns a lease id. */
export type LeaseHomes = (id: number) => boolean;

/** Called before retention drops the changes of a store up to a revision. It may clone the store, but not change it. */
export type RetentionListener = (store: Store, revision: number) => void;

/** A lease that moves in with a key range. */
export interface MovedLease {
  readonly id: number;
  readonly ttl: number;
}

/**
 * The replicated state: the live keys, their history, leases, guards and users. All of it, including how much history
 * is retained, is equal on members that have applied the same commands.
 */
export class Store {
  readonly #live: VersionTree;
  readonly #history: History;
  #bytes: number;
  #revision: number;
  #compactRevision: number;
  #advancedTo: number | undefined;
  #retention: Retention;
  readonly #guards: Tree<string, number>;
  readonly #leases: Leases;
  /** The users and roles. Each change replaces the object, so clones of the store can share it. */
  #users: Users;
  #moveRevision: number;
  #isHomeOf: LeaseHomes | undefined;
  #uncommitted = 0;
  /** Whether retention has been applied since the last commit. */
  #isPruned = true;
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

  /** @param values Default: all values stay in memory. */
  static empty(values?: ValueLog): Store {
    const live = new VersionTree();
    return new Store({
      live,
      history: History.of(live, values),
      bytes: 0,
      revision: FIRST_REVISION,
      compactRevision: 0,
      retention: DEFAULT_RETENTION,
    });
  }

  /** @param contents Must be consistent. The store takes ownership of them. */
  static of(contents: StoreContents): Store {
    return new Store(contents);
  }

  /** An independent copy. Call it only between transactions. Its cost does not depend on the number of keys. */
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
    copy.#advancedTo = this.#advancedTo;
    copy.#isPruned = this.#isPruned;
    copy.#retentionListener = this.#retentionListener;
    return copy;
  }

  /**
   * Keeps the files of the app's current state until the result is called. Call it together with `clone`, if values
   * are read from the clone after later commands.
   */
  pin(): () => void {
    return this.#history.values?.pin() ?? (() => undefined);
  }

  /** Sets the one listener, which later clones have too. It is no part of the replicated state. */
  beforeRetention(listener: RetentionListener): void {
    this.#retentionListener = listener;
  }

  /** A copy for a new log, at this revision and without history. */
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
   * Replaces the keys within bounds with those of another shard; without records, it deletes them. This is a move, not
   * a write: the keys keep their revisions, and watches get no events. Earlier changes stay in the history, but
   * earlier revisions can no longer be read.
   * @param records Snapshot records, each with a key within the bounds.
   * @param revision The store advances to at least this revision. No record has a later one.
   * @param leases Replace the leases that belong to the range.
   * @param epoch The epoch of these leases.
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
    const removed: Uint8Array[] = [];
    const end = bounds.to === undefined ? undefined : keyBytes(bounds.to);
    for (let found = walk.next(); found !== undefined; found = walk.next()) {
      if (end !== undefined && found.compareKey(end) >= 0) break;
      removed.push(found.keyBytes);
    }
    for (const key of removed) {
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
      const { bytes, start, end } = change === 0 ? unnumbered : encodeRecord(change, true, record);
      const version = new Version(bytes, start, end);
      this.#live.put(this.#history.values?.spill(version, MAX_SMALL_VALUE_BYTES) ?? version);
      this.#leases.move(key, 0, lease);
      this.#bytes += size;
    }
  }

  get revision(): number {
    return this.#revision;
  }

  /** The store's revision, or the next one if uncommitted changes are already visible. */
  get visibleRevision(): number {
    return this.#revision + (this.#uncommitted > 0 ? 1 : 0);
  }

  /** The revision of the last `advanceTo`, which has no changes. No snapshot has it: see `recallAdvance`. */
  get advancedTo(): number | undefined {
    return this.#advancedTo;
  }

  /** The changes up to this revision are discarded, and earlier revisions cannot be read. */
  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** The last revision at which keys moved in or out; 0 if none ever did. */
  get moveRevision(): number {
    return this.#moveRevision;
  }

  /** The oldest revision that can be read. */
  get oldestRevision(): number {
    return Math.max(this.#compactRevision, this.#moveRevision);
  }

  get retention(): Retention {
    return this.#retention;
  }

  /** The newest token of each guard; read-only. */
  get guards(): Tree<string, number> {
    return this.#guards;
  }

  /** The newest token that a guard has seen; 0 if it has seen none. */
  newestToken(guard: string): number {
    return this.#guards.get(guard) ?? 0;
  }

  setNewestToken(guard: string, token: number): void {
    this.#guards.set(guard, token);
  }

  /** The granted leases; read-only. */
  get leases(): Leases {
    return this.#leases;
  }

  /** etcd's users and roles; read-only. */
  get users(): Users {
    return this.#users;
  }

  /** Changes users or roles. @returns the reason if it rejects the change; nothing has changed then. */
  changeUsers(change: UserChange): UserRefusal | undefined {
    const users = this.#users.clone();
    const refused = users.change(change);
    if (refused === undefined) this.#users = users;
    return refused;
  }

  /** The live keys; read-only. */
  get live(): VersionTree {
    return this.#live;
  }

  get history(): History {
    return this.#history;
  }

  /** The number of live keys. */
  get size(): number {
    return this.#live.size;
  }

  /** The size of the live keys and their values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The approximate memory of keys, values, history and leases, if no value were in a file. The quota counts it. */
  get memoryBytes(): number {
    return this.#live.size * KEY_BYTES + this.#bytes + this.#history.bytes + this.#leases.memoryBytes;
  }

  /** The current version of a key. It is valid until the store changes. */
  get(key: Key): Version | undefined {
    return this.#live.get(keyBytes(key));
  }

  count({ from, to }: Bounds): number {
    const end = to === undefined ? this.#live.size : this.#live.rank(keyBytes(to));
    return Math.max(0, end - this.#live.rank(keyBytes(from)));
  }

  /**
   * Calls the callback for each key of the range, in order, until it returns false. Each version is valid only during
   * its call. The store must not change meanwhile.
   */
  *visit({ from, to }: Bounds, budget: WorkBudget, callback: (found: Version) => boolean): Stepwise<void> {
    const walk = this.walk(from);
    const end = to === undefined ? undefined : keyBytes(to);
    for (let found = walk.next(); found !== undefined; found = walk.next()) {
      if ((end !== undefined && found.compareKey(end) >= 0) || !callback(found)) return;
      if (budget.spend(found.size)) yield;
    }
  }

  /** Every key from `from` on, or every key, in order; the store must not change meanwhile. */
  walk(from?: Key): Walk {
    return this.#live.walk(from === undefined ? undefined : keyBytes(from));
  }

  /** Like `walk`, but the records stay valid. */
  *records(): Generator<KeyRecord, void, undefined> {
    const walk = this.walk();
    for (let record = walk.next()?.record; record !== undefined; record = walk.next()?.record) yield record;
  }

  /**
   * Writes a key at the next revision. The write is visible at once; `commit` or `undo` must follow.
   * @param value The key's current version stands for its value, which must be in a segment. It is not read.
   * @param lease A lease that the caller has checked, or 0 for none.
   */
  put(key: Uint8Array, value: Uint8Array | Version, lease = 0): void {
    const revision = this.#revision + 1;
    const current = this.#live.seek(key);
    this.#leases.move(key, current?.lease ?? 0, lease);
    const change = this.#history.put(key, revision, current);
    const created = current?.createRevision ?? revision;
    const version = (current?.version ?? 0) + 1;
    if (!(value instanceof Version)) this.#bytes += key.length + value.length - (current?.size ?? 0);
    const stored = this.#storeValue(value);
    this.#live.put(encodeVersion(change, key, created, revision, version, lease, stored, stored !== value));
    this.#uncommitted++;
  }

  /** @returns a reference to the value, or the value itself if it stays in memory. */
  #storeValue(value: Uint8Array | Version): Uint8Array {
    const { values } = this.#history;
    if (value instanceof Version) {
      invariant(values !== undefined, 'a reference in a store without segments');
      return values.share(value);
    }
    return value.length > MAX_SMALL_VALUE_BYTES ? (values?.add(value) ?? value) : value;
  }

  /** Deletes an existing key, like `put`. @returns its last version, valid until the next change. */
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

  /** Rolls back all uncommitted changes. */
  *undo(budget: WorkBudget): Stepwise<void> {
    for (; this.#uncommitted > 0; this.#uncommitted--) {
      const before = this.#history.takeBack();
      invariant(before !== undefined, 'a change that is not in the history');
      const key = before.keyBytes;
      const current = this.#live.seek(key);
      this.#leases.move(key, current?.lease ?? 0, before.lease);
      this.#bytes += (before.exists ? before.size : 0) - (current?.size ?? 0);
      if (current !== undefined) this.#history.values?.release(current);
      if (before.exists) this.#live.put(before);
      else this.#live.remove();
      if (budget.spend(before.keyLength)) yield;
    }
  }

  /**
   * Commits the pending changes, if there are any, as the next revision. `tidy` must run before the history is read.
   * One run can cover many revisions, because its result does not depend on how often it runs.
   */
  commit(): void {
    if (this.#uncommitted === 0) return;
    this.#uncommitted = 0;
    this.#revision++;
    this.#isPruned = false;
  }

  /** Resumes at a later revision after entries were lost. Reads and watches of earlier revisions fail as compacted. */
  *advanceTo(revision: number, budget: WorkBudget): Stepwise<void> {
    yield* this.tidy(budget);
    this.#leases.dropCheckpoints();
    this.#revision = revision;
    this.#advancedTo = revision;
    yield* this.compact(revision, budget);
  }

  /** For a loaded store: takes a revision of `advanceTo` in its history. Only the compacted one is of use. */
  recallAdvance(revision: number | undefined): void {
    if (revision === this.#compactRevision) this.#advancedTo = revision;
  }

  /** Compacts the history that exceeds the retention. Call it only between revisions. */
  *tidy(budget: WorkBudget): Stepwise<void> {
    if (this.#isPruned) return;
    this.#isPruned = true;
    yield* this.#retain(budget);
  }

  /**
   * Lets a lease and its keys be in different shards from now on. So ending a lease deletes no keys, and a put checks
   * only the leases that this shard owns.
   */
  divideLeases(isHomeOf: LeaseHomes): void {
    this.#isHomeOf = isHomeOf;
    this.#moveRevision = Math.max(this.#moveRevision, FIRST_REVISION);
  }

  /** The leases that belong to a key range. The store must not change meanwhile. */
  *leasesWithin({ from, to }: Bounds): Generator<readonly [number, LeaseRecord], void, undefined> {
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

  /**
   * Ends a lease, and deletes its keys in one revision; but see `divideLeases`.
   * @returns the number of deleted keys.
   */
  *endLease(id: number, budget: WorkBudget): Stepwise<number> {
    if (this.#isHomeOf !== undefined) {
      this.#leases.end(id, this.#revision);
      return 0;
    }
    let deleted = 0;
    for (let key = this.#leases.firstKey(id); key !== undefined; key = this.#leases.firstKey(id)) {
      this.delete(key);
      deleted++;
      if (budget.spend(2 * key.length)) yield;
    }
    this.#leases.end(id, this.visibleRevision);
    this.commit();
    return deleted;
  }

  setRetention(retention: Retention, budget: WorkBudget): Stepwise<void> {
    this.#retention = retention;
    return this.#retain(budget);
  }

  /** Discards the history before `revision`, which must not be above the store's revision. */
  compact(revision: number, budget: WorkBudget): Stepwise<void> {
    this.#compactRevision = Math.max(this.#compactRevision, revision);
    return this.#retain(budget);
  }

  /** Drops the history that exceeds the retention: entire revisions, the oldest first. */
  *#retain(budget: WorkBudget): Stepwise<void> {
    this.#retainAfter(this.#revision - this.#retention.revisions);
    const history = this.#history;
    for (let oldest = history.oldestRevision; oldest !== undefined; oldest = history.oldestRevision) {
      if (oldest > this.#compactRevision) {
        if (history.bytes <= this.#retention.bytes) break;
        this.#retainAfter(oldest);
      }
      if (budget.spend(history.dropOldest())) yield;
    }
    // A watch from the compacted revision still gets the events of that revision.
    if (this.#leases.aliases.size > 0) yield* this.#leases.aliases.dropBefore(this.#compactRevision, budget);
  }

  #retainAfter(revision: number): void {
    if (revision <= this.#compactRevision) return;
    this.#retentionListener?.(this, revision);
    this.#compactRevision = revision;
  }
}

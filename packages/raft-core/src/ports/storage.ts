import type { EntryBatch } from '../model/entry-batch.js';
import type { ClusterId, GroupId, NodeId, StoreId } from '../model/ids.js';
import type { HardState, SnapshotRecord } from '../model/state.js';

/** Whom a store belongs to, once it is bound. */
export interface StoreIdentity {
  readonly cluster: ClusterId;
  readonly node: NodeId;
}

/** What a store knows of one group at start. */
export interface StoredGroup {
  readonly group: GroupId;
  readonly hardState: HardState;
  readonly snapshot: SnapshotRecord;
  /** First entry held; `lastIndex + 1` where the log is empty. At most `snapshot.index + 1`. */
  readonly firstIndex: number;
  /** Last entry held, or `snapshot.index` where the log is empty. */
  readonly lastIndex: number;
  /** The newest index that `noteCommit` was told and that is durable; absent: none is known. */
  readonly commitIndex?: number;
  /** As last written; absent: never. */
  readonly notes?: Uint8Array;
}

export interface StoredState {
  readonly store: StoreId;
  /** Undefined in a store that was only just formatted. */
  readonly identity: StoreIdentity | undefined;
  readonly groups: readonly StoredGroup[];
  /**
   * Groups that were removed and not written again since: their ids are not to be used again. Absent: the storage does not remember.
   */
  readonly removed?: readonly GroupId[];
  /**
   * How often the store was opened, or loaded, this time included: a number that has grown durably before `load` resolves. So peers find out
   * a store that was put back from an old copy. Absent: the storage does not count.
   */
  readonly opened?: number;
  /** As `writeNotes` wrote them last; absent: never. */
  readonly notes?: Uint8Array;
}

/**
 * One group's part of a write. Applied in the order of the fields: the hard state, then the truncation, then the
 * entries, then snapshot and compaction.
 */
export interface GroupWrite {
  readonly group: GroupId;
  readonly hardState?: HardState;
  /** Removes every entry from this index on, the whole tail. Above the snapshot's index: what it covers is committed. */
  readonly truncateFrom?: number;
  /** Consecutive batches; the first begins right after the last entry that is left. */
  readonly entries?: readonly EntryBatch[];
  /** Replaces the record. A new group's first write carries its founding record. */
  readonly snapshot?: SnapshotRecord;
  /**
   * Removes the entries up to this index, included; at most the index of the snapshot as of this write. Where it lies
   * beyond the last entry, the log restarts empty behind the snapshot.
   */
  readonly compactTo?: number;
  /** Replaces what the core remembers beside its promises: opaque bytes, at most `MAX_NOTES_BYTES`. */
  readonly notes?: Uint8Array;
}

export interface StorageCapabilities {
  /** What `write` acknowledged survives the end of the process, and power loss. */
  readonly durable: boolean;
  /** It keeps notes, takes note of commits, and counts its openings: with that, lost and old directories are found out. */
  readonly remembers?: boolean;
}

/**
 * Where hard states, logs and snapshot records live. One store serves all groups of a host.
 *
 * An implementer may assume: one `write` at a time, no `write` during `load`, `bind` or `removeGroup`; `read` may run
 * beside a `write`, but only for entries that earlier, completed writes hold and that the running one does not remove; nothing is called after
 * `close`; indexes and terms are safe integers; batches are verified and never written to.
 *
 * After a write or sync has failed, a store is poisoned: every later call rejects with `StorageFailedError`, and nothing
 * is ever reported as written that may not be (rule 17).
 */
export interface RaftStorage {
  readonly capabilities: StorageCapabilities;

  /**
   * The state as of the last acknowledged write, or of a later one that was under way at a crash: that one whole, except
   * that its hard states may be there without the rest (they may be written ahead, never behind).
   * @throws {CorruptionError} where acknowledged state is damaged or gone: it never starts with less than was promised.
   */
  load(): Promise<StoredState>;

  /**
   * Writes the owner of a fresh store, durably. Repeating it with the same identity does nothing.
   * @throws {IdentityMismatchError} where the store belongs to another node or cluster.
   */
  bind(identity: StoreIdentity): Promise<void>;

  /**
   * Writes all parts atomically and resolves once they are synced. A group appears at most once in `writes`.
   * @throws {InvalidArgumentError} where a part contradicts the store (see `planGroupWrite`); nothing was written, and
   * the store stays usable.
   * @throws {StorageFullError} when the reserve of space is reached; nothing was written, and the store stays usable.
   * Writes without entries and without a new group are never refused so: hard states, truncation and compaction go on.
   * @throws {StorageFailedError} on any other failure; the store is poisoned.
   */
  write(writes: readonly GroupWrite[]): Promise<void>;

  /**
   * Optional. Replaces the notes of the store itself, durably and atomically: opaque bytes with their own checksum,
   * at most `MAX_NOTES_BYTES`. It counts as a `write`. Without it, an old copy of the store is told only by `opened`.
   * @throws {StorageFullError} if the disk has no room at all; the store stays usable.
   */
  writeNotes?(notes: Uint8Array): Promise<void>;

  /**
   * Optional. Everything up to `index` is committed, and durable in this store. It need not wait for that to be durable itself: a second later,
   * and when the store is closed, is soon enough. Never throws.
   */
  noteCommit?(group: GroupId, index: number): void;

  /**
   * Consecutive verified entries from `from` on, at most up to `to` (included) and `maxBytes` of packed bytes, but at least
   * one. May end earlier than both ask: the caller reads on from there.
   * @throws {CorruptionError} where an entry fails its checksum or is missing.
   */
  read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch>;

  /**
   * Optional. One group as `load` gives it, at any time but during a write to it; undefined where there is none. Without it, a group that
   * has run and was stopped starts again only with its host.
   */
  loadGroup?(group: GroupId): Promise<StoredGroup | undefined>;

  /**
   * Forgets a group, durably and wholly, but for its name (see `StoredState.removed`). Needs no room. An unknown group is no error. A crash
   * leaves the whole group, or nothing of it.
   */
  removeGroup(group: GroupId): Promise<void>;

  /** Waits for what is under way and releases everything. Further calls reject with `ClosedError`. Idempotent. */
  close(): Promise<void>;
}

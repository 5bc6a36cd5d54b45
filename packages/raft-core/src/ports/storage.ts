import type { EntryBatch } from '../model/entry-batch.js';
import type { ClusterId, GroupId, NodeId, StoreId } from '../model/ids.js';
import type { HardState, SnapshotRecord } from '../model/state.js';

/** The owner of a store, set by `bind`. */
export interface StoreIdentity {
  readonly cluster: ClusterId;
  readonly node: NodeId;
}

/** The stored state of one group. */
export interface StoredGroup {
  readonly group: GroupId;
  readonly hardState: HardState;
  readonly snapshot: SnapshotRecord;
  /** First stored entry, or `lastIndex + 1` if the log is empty. At most `snapshot.index + 1`. */
  readonly firstIndex: number;
  /** Last stored entry, or `snapshot.index` if the log is empty. */
  readonly lastIndex: number;
  /** The newest index from `noteCommit` that was persisted, if any. */
  readonly commitIndex?: number;
  /** The last written notes, if any. */
  readonly notes?: Uint8Array;
}

export interface StoredState {
  readonly store: StoreId;
  /** Undefined in a store that was only just formatted. */
  readonly identity: StoreIdentity | undefined;
  readonly groups: readonly StoredGroup[];
  /** Groups that were removed and not written since. Their ids must not be reused. Absent if not tracked. */
  readonly removed?: readonly GroupId[];
  /**
   * How often the store was opened or loaded, including this time. The increment is durable before `load` resolves.
   * Peers use it to detect a store restored from an old copy. Absent if not tracked. The count of a wrapped
   * `MemoryStorage` is ignored, unless the storage declares `remembers`.
   */
  readonly opened?: number;
  /** @internal The count of a `MemoryStorage`. If `opened` equals it, a wrapping storage has only passed it on. */
  readonly openedInMemory?: number;
  /** The notes from the last `writeNotes`, if any. */
  readonly notes?: Uint8Array;
}

/**
 * One group's part of a write. Applied in the order of the fields: the hard state, then the truncation, then the
 * entries, then snapshot and compaction.
 */
export interface GroupWrite {
  readonly group: GroupId;
  readonly hardState?: HardState;
  /** Removes all entries from this index on. Must be above the snapshot, whose entries are committed. */
  readonly truncateFrom?: number;
  /** Consecutive batches; the first begins right after the last entry that is left. */
  readonly entries?: readonly EntryBatch[];
  /** Replaces the record. A new group's first write carries its initial record. */
  readonly snapshot?: SnapshotRecord;
  /**
   * Removes the entries up to and including this index, which must not exceed the snapshot's index after this write.
   * If it is past the last entry, the log restarts empty after the snapshot.
   */
  readonly compactTo?: number;
  /** Replaces the group's local metadata: opaque bytes, at most `MAX_NOTES_BYTES`. */
  readonly notes?: Uint8Array;
  /** The fraction of the space reserve that the write may use. It is the same in all parts of a write. Default: 0. */
  readonly reserveShare?: number;
}

export interface StorageCapabilities {
  /** Whether acknowledged writes survive process exit and power loss. */
  readonly durable: boolean;
  /** Whether it stores notes, commit indexes and an open count, which detect lost directories and old copies. */
  readonly remembers?: boolean;
}

/**
 * Stores hard states, logs and snapshot records. One store serves all groups of a host.
 *
 * An implementation may assume that:
 * - only one `write` runs at a time, and none during `load`, `bind` or `removeGroup`;
 * - a `read` may overlap a `write`, but only for entries that are already written and are not being removed;
 * - nothing is called after `close`;
 * - indexes and terms are safe integers, and batches are verified and immutable.
 *
 * A failed write or sync poisons the store: every later call rejects with `StorageFailedError`, so that no uncertain
 * write is ever acknowledged (rule 17).
 */
export interface RaftStorage {
  readonly capabilities: StorageCapabilities;

  /**
   * Returns the state after the last acknowledged write. A write in flight at a crash is present completely or not at
   * all, except that its hard states may be present without its other parts. The reverse must never happen.
   * @throws {CorruptionError} if acknowledged state is damaged or missing. It never returns less than was
   * acknowledged.
   */
  load(): Promise<StoredState>;

  /**
   * Durably records the owner of a new store. Repeating it with the same identity does nothing.
   * @throws {IdentityMismatchError} if the store belongs to another node or cluster.
   */
  bind(identity: StoreIdentity): Promise<void>;

  /**
   * Writes all parts atomically and resolves once they are synced. A group appears at most once in `writes`.
   * @throws {InvalidArgumentError} if a part contradicts the store (see `planGroupWrite`), or a group appears twice.
   * Nothing was written, and the store stays usable.
   * @throws {StorageFullError} if the space reserve is reached. Nothing was written, and the store stays usable. Only
   * writes with entries or a new group fail this way: hard states, truncation and compaction continue.
   * @throws {StorageFailedError} on any other failure. The store is poisoned.
   */
  write(writes: readonly GroupWrite[]): Promise<void>;

  /**
   * Optional. Checks that this many bytes are free above the reserve now, and may reclaim space for that. May be
   * called at any time. A store that has it must honour `GroupWrite.reserveShare`.
   * @throws {StorageFullError} if they are not. The store stays usable.
   */
  checkSpace?(bytes: number): Promise<void>;

  /**
   * @internal Removes the bytes of all compacted, truncated and removed entries from the files, while writes continue.
   * @param exclusively Runs a short step that counts as a `write`.
   * @throws {StorageFullError} if the remaining entries cannot be copied. The store stays usable.
   */
  eraseCompacted?(exclusively: (step: () => Promise<void>) => Promise<void>): Promise<void>;

  /**
   * Optional. Durably and atomically replaces the notes of the store itself: opaque bytes with their own checksum, at
   * most `MAX_NOTES_BYTES`. Counts as a `write`. Without it, only `opened` detects an old copy.
   * @throws {StorageFullError} if the disk is completely full. The store stays usable.
   */
  writeNotes?(notes: Uint8Array): Promise<void>;

  /**
   * Optional. Records that entries up to `index` are committed, and durable in this store. The index itself need not
   * be durable at once: persisting it a second later, and on close, is enough. Never throws.
   */
  noteCommit?(group: GroupId, index: number): void;

  /**
   * Reads consecutive verified entries from `from`, limited by `to` (inclusive) and `maxBytes` of packed bytes, but at
   * least one. May return fewer than the limits allow.
   * @throws {InvalidArgumentError} if `to` is below `from`.
   * @throws {CorruptionError} if an entry is missing or fails its checksum.
   */
  read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch>;

  /**
   * Optional. Loads one group like `load`, or returns undefined if it does not exist. May be called at any time,
   * except during a write to that group. Without it, restarting a stopped group requires restarting its host.
   */
  loadGroup?(group: GroupId): Promise<StoredGroup | undefined>;

  /**
   * Durably and atomically deletes a group, except for its name (see `StoredState.removed`). Needs no free space. An
   * unknown group is not an error.
   */
  removeGroup(group: GroupId): Promise<void>;

  /** Waits for pending operations and releases everything. Further calls reject with `ClosedError`. Idempotent. */
  close(): Promise<void>;
}

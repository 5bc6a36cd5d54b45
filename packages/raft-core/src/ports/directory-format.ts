import type { Entry, Proposal } from '../model/entry.js';
import type { GroupId, StoreId } from '../model/ids.js';
import type { HardState, SnapshotRecord } from '../model/state.js';
import type { InspectedEntry } from './stored-entries.js';
import type { RaftStorage, StoreIdentity } from './storage.js';

/** A storage that keeps its store in a directory. */
export interface DirectoryStorage extends RaftStorage {
  /** Where an unreadable log tail was truncated on open, if any. */
  readonly tornEnd: { readonly file: string; readonly offset: number } | undefined;
}

export interface DirectoryOptions {
  /** Creates a store if the directory is empty or missing. If false, that is a `StorageFormatError`. Default: true. */
  readonly create?: boolean;
  /** Disk space to keep free. Below this, writes with entries are rejected. */
  readonly reserveBytes?: number;
}

/** The identity that a new store inherits from the store it replaces. */
export interface StoreOrigin {
  readonly store: StoreId;
  /** The open count of the old store. */
  readonly opened: number;
}

/** The stored metadata of one group. */
export interface InspectedGroup {
  readonly group: GroupId;
  /** Undefined if lost. */
  readonly hardState: HardState | undefined;
  /** Undefined if lost. */
  readonly snapshot: SnapshotRecord | undefined;
  /** The expected first index. For an empty log, the index after the snapshot. */
  readonly firstIndex: number;
  /** The log must extend at least to this index. */
  readonly reach: number;
}

/** An offline view of a store. Works even if the store is too damaged to open. */
export interface StoreInspection extends AsyncDisposable {
  /** The data directory. */
  readonly path: string;
  readonly store: StoreId;
  readonly identity: StoreIdentity | undefined;
  readonly groups: readonly InspectedGroup[];
  /** Human-readable problems other than damaged entries. */
  readonly problems: readonly string[];
  /**
   * The entries of a group from `from` to `to`, in order, including damaged ones.
   * @throws {CorruptionError} if the start of the log cannot be determined.
   */
  entries(group: GroupId, from?: number, to?: number): AsyncIterable<InspectedEntry>;
  close(): Promise<void>;
}

/**
 * The on-disk format of a durable storage. It lets tools open, check, repair or convert a directory without knowing
 * which storage created it. All methods except `open` are for stopped nodes.
 */
export interface DirectoryFormat {
  /** The name that administrators use. */
  readonly name: string;
  /** The format's files and folders. The first identifies the store and its owner: without it there is no store. */
  readonly files: readonly [string, ...string[]];

  /** Opens the store as a node does. @throws as the storage's own `open` does. */
  open(directory: string, options?: DirectoryOptions): Promise<DirectoryStorage>;

  /**
   * Creates a store with the identity of another one, and leaves it closed.
   * @param directory The directory to create.
   * @throws as `open` does.
   */
  succeed(directory: string, origin: StoreOrigin): Promise<void>;

  /**
   * @param scratchDirectory A scratch folder, created on demand and removed by `close`. If inspection could destroy the
   * remains of a damaged store, a copy there is inspected. Without it, such a store is rejected.
   * @throws {StorageFormatError} if there is no store, or it is from a newer build.
   * @throws {StorageLockedError} if the node is running.
   * @throws {CorruptionError} if the store is too damaged to inspect.
   */
  inspect(directory: string, scratchDirectory?: string): Promise<StoreInspection>;

  /**
   * Replaces the content of one entry, keeping its index, term and time. Do this on all members: otherwise their
   * states diverge, and log matching cannot detect it.
   *
   * @param replacement Receives the old entry. If it throws, nothing is changed.
   * @throws {InvalidArgumentError} if the log lacks the entry, or a snapshot already includes its effect.
   * @throws as `open` does.
   */
  replaceEntry(
    directory: string,
    group: GroupId,
    index: number,
    replacement: (entry: Entry) => Promise<Proposal> | Proposal,
  ): Promise<void>;
}

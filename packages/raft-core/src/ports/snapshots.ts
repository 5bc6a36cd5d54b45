import type { ClusterId, GroupId, NodeId, StoreId } from '../model/ids.js';
import type { SnapshotTag } from '../model/state.js';

/** The owner of snapshots. A node lists and deletes only its own. */
export interface SnapshotOwner {
  readonly cluster: ClusterId;
  readonly group: GroupId;
  readonly node: NodeId;
  readonly store: StoreId;
}

/** The name of a resource under its owner. The nonce ensures that a name is never reused for different content. */
export interface SnapshotName {
  readonly index: number;
  readonly term: number;
  /** 128 bits as 32 lower-case hexadecimal digits. */
  readonly nonce: string;
}

/** A resource that is complete and durable. */
export interface SavedSnapshot {
  readonly tag: SnapshotTag;
  readonly size: number;
  /** CRC-32C of all the resource's bytes. */
  readonly checksum: number;
}

/** A resource that its owner holds. */
export interface ListedSnapshot {
  readonly tag: SnapshotTag;
  /** The size in bytes. Undefined if unknown, as for an incomplete multipart upload. */
  readonly size: number | undefined;
  /** Whether the resource is uncommitted. It can be deleted, or resumed if the store supports that, but not opened. */
  readonly partial: boolean;
}

/**
 * Writes one resource, one call at a time. The resource cannot be opened until `commit` resolves. The signal passed to
 * `create` also aborts `write` and `commit`. `suspend` and `abort` still work after that, and after `close`. Once the
 * writer has ended, `write` and `commit` reject with `InvalidArgumentError`.
 */
export interface SnapshotWriter {
  /**
   * The number of bytes already stored, after which the first `write` continues. Above 0 only if `create` resumed an
   * earlier writer of the same name.
   */
  readonly offset: number;
  /**
   * Appends bytes. Resolves when the writer can accept more, which bounds memory, and the chunk may then be reused.
   * After an error, only `suspend` or `abort` may follow.
   * @param checksum The chunk's CRC-32C, if known, so that the writer need not compute it.
   * @throws {StorageFullError | SnapshotStoreError}
   */
  write(chunk: Uint8Array, checksum?: number): Promise<void>;
  /** Durably publishes the complete resource under its name. After an error, only `suspend` may follow. */
  commit(): Promise<SavedSnapshot>;
  /**
   * Keeps the data for a later writer of the same name, or deletes it if the store cannot resume. Idempotent, and a
   * no-op after `commit`.
   */
  suspend(): Promise<void>;
  /** Deletes the written data. Idempotent, and a no-op after `commit`. */
  abort(): Promise<void>;
}

export interface OpenOptions {
  /** First byte; 0 by default. At most the resource's size. */
  readonly from?: number;
  /** Maximum number of bytes. Default: to the end. */
  readonly length?: number;
  readonly signal?: AbortSignal;
}

/**
 * Holds snapshot resources, for example in a folder or bucket. A resource is written once under a unique name, and
 * then only read or deleted. `RaftStorage` keeps the tags, and this store converts between tags and streams. One store
 * serves all groups of a host.
 *
 * Every method may throw `SnapshotStoreError` (with `retryable`) if the store fails or is unreachable, `AbortedError`
 * if its signal fires, and `ClosedError` after `close`.
 */
export interface SnapshotStore {
  /**
   * Identifies shared storage. Stores with the same realm can read each other's tags, so nodes send a tag instead of
   * the bytes. 1 to 1,024 characters, or undefined if only this node can read the tags.
   */
  readonly realm: string | undefined;

  /**
   * Starts a resource, or resumes a suspended or interrupted one with the same owner and name.
   * @throws {SnapshotExistsError} if the resource is committed, or this store is already writing it.
   */
  create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter>;

  /**
   * Reads a resource or a range of it. Ending the iteration early cancels the read. Chunks are at most 1 MiB, and the
   * reader may keep them.
   * @throws {SnapshotNotFoundError} during iteration, if the resource is missing or the tag is malformed.
   * @throws {InvalidArgumentError} if `from` is beyond the end.
   * @throws {CorruptionError} if the store detects damage. A stream never ends early without an error.
   */
  open(tag: SnapshotTag, options?: OpenOptions): AsyncIterable<Uint8Array>;

  /**
   * Copies a resource of the same realm to `owner`, server-side if possible. The caller must verify the content.
   * @throws {SnapshotNotFoundError} if the source does not exist.
   * @throws {SnapshotExistsError} as `create` does.
   */
  adopt(owner: SnapshotOwner, name: SnapshotName, source: SnapshotTag, signal?: AbortSignal): Promise<SnapshotTag>;

  /**
   * Deletes a complete or partial resource of `owner`. A missing resource is not an error. Rejects with
   * `InvalidArgumentError` if the resource has another owner or this store is writing it.
   */
  delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void>;

  /** Lists each complete or partial resource of `owner` once, in any order. May list active writes as partial. */
  list(owner: SnapshotOwner): AsyncIterable<ListedSnapshot>;

  /** @internal Tells an operator where a resource is, and how to get its bytes. */
  locate?(tag: SnapshotTag): string | undefined;

  /** Ends pending operations, suspends open writers and releases everything. Idempotent. */
  close(): Promise<void>;
}

// The commands and snapshots that pass between a node and its app.

/** A committed command, in log order. */
export interface AppliedCommand {
  readonly index: number;
  readonly term: number;
  /** Log time in milliseconds: elapsed leadership, equal on every replica, never a wall clock. */
  readonly time: number;
  /**
   * The version of the app that is in force at this entry, equal on every replica: see `RaftApp.version`. A node always
   * sets it. In a command that a test has built, absent means 0.
   */
  readonly appVersion?: number;
  /** A view into the log: never change it. It stays valid, but keeps its whole batch in memory, unlike a copy. */
  readonly payload: Uint8Array;
}

/** A snapshot as it is stored: the state after the entry at `index`. */
export interface StoredSnapshot {
  readonly index: number;
  readonly term: number;
  /** Log time of the entry at `index`, in milliseconds. */
  readonly time: number;
  /**
   * Reads the verified bytes that the app wrote, possibly in different chunks. May be called again or ended early.
   * @throws {RaftError} during iteration if the bytes cannot be read. Let it propagate.
   */
  read(): AsyncIterable<Uint8Array>;
}

/** Describes the chunks that the app has yielded so far. */
export interface WrittenBytes {
  /** CRC-32C of the chunks that the app has yielded so far. */
  readonly checksum: number;
}

/** A part of a state, such as one of the app's files. Each part is a file or object of the snapshot store. */
export interface StatePart {
  /**
   * A name, only for an immutable part: at most 256 characters that never name other bytes, on any node. Use a hash of
   * the content or a random id, and no counter.
   */
  readonly name?: string | undefined;
  /** As `SnapshotSource.read`. */
  read(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

/** A state as bytes, to be stored. */
export interface SnapshotSource {
  /**
   * Yields the state in chunks. Called at most once. Keep each step short, so that the event loop is not blocked. Each
   * chunk is copied before the next is requested. A throw fails only this snapshot. If the snapshot is cancelled,
   * iteration ends without awaiting the current step.
   * @param written The running checksum, so that an app that ends its state with a checksum need not compute it.
   */
  read(written?: WrittenBytes): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /**
   * The same bytes as `read`, in parts. The node may call it instead of `read`, and the tag then names a manifest of
   * the parts. A named part that the previous snapshot has is verified in the store, and stored again only if it is
   * damaged. A part is deleted with the last snapshot that names it. `install`, followers and backups still get one
   * complete stream.
   *
   * Make parts of megabytes: each costs a sync or an upload, and a snapshot has fewer than 100,000.
   */
  readInParts?(): Iterable<StatePart>;
  /** Releases the source. Called once, at the end, whether the source was read or not. */
  release?(): void;
}

export type MaybePromise<T> = T | Promise<T>;

import type { AppliedCommand, MaybePromise, SnapshotSource, StoredSnapshot } from './app-data.js';

/**
 * Makes the app's own files the base of its log. The node compacts its log up to a
 * checkpoint, which only refers to these files. It calls `RaftApp.snapshot` only for a follower, a backup, or the
 * rare scan of `comparison.snapshots`.
 *
 * A start calls `open` if the base of the log is a checkpoint, and `RaftApp.install` otherwise. `install` must replace
 * whatever the files hold, also after a failed `open`. It need not sync: a crash before the next checkpoint repeats it.
 * The code that created the app closes its files after the node has stopped.
 */
export interface DurableState {
  /**
   * Begins a checkpoint of the state after the entry at `index`. Called synchronously between two batches. A throw
   * fails only this checkpoint. A view from `RaftApp.snapshot` may be open, and must keep its files until its release.
   */
  checkpoint(index: number): Checkpoint;

  /**
   * The last checkpoint that was begun is now the base of the log, so files that only earlier ones need may be deleted.
   * Until then, a start may open the previous base or any later checkpoint. A throw stops the group on this node.
   */
  checkpointRecorded?(index: number): void;

  /**
   * Opens the files. The app then has the state of the checkpoint, or with `applied` the state at its position. May be
   * called again after a failure.
   * @param checkpoint Reads the bytes of `Checkpoint.read`.
   * @throws {CorruptionError} if the files are missing or damaged. The node then requests a peer's snapshot. Any other
   * error stops the group on this node.
   */
  open(checkpoint: StoredSnapshot): MaybePromise<void>;

  /**
   * The approximate bytes of the state. A follower waits for that much free space before an install, and a large state
   * is not compared at each start. Must not throw.
   */
  size?(): number;

  /**
   * @internal Removes all remains of deleted data from the files, while commands are applied.
   * @throws if some may stay. That fails only the erasure.
   */
  readonly eraseDeleted?: ((context: ErasureContext) => Promise<void>) | undefined;

  /** @internal Whether queries may run during the present `apply`, because it has changed nothing that they see. */
  readonly isReadable?: () => boolean;

  /** @internal Whether the files lack a part of the present state. The node takes snapshots meanwhile. */
  readonly isSuspended?: () => boolean;

  /** The stored position and responses of an app that changes its files in place, perhaps ahead of the checkpoint. */
  readonly applied?: AppliedState;

  /** Below this cluster version the node takes snapshots instead, so that older builds can still open its data. */
  readonly sinceClusterVersion?: number;
}

/** @internal See `DurableState.eraseDeleted`. */
export interface ErasureContext {
  /** The index of a recorded checkpoint that follows the deletions. */
  readonly index: number;
  readonly signal: AbortSignal;
  /** Resolves when another checkpoint is recorded. */
  readonly checkpoint: () => Promise<unknown>;
  /** See `RaftStorage.checkSpace`. */
  readonly checkSpace: (bytes: number) => Promise<void>;
  /** Reports deleted data that the app cannot remove. The erasure removes all else, and then fails with this reason. */
  readonly reportRemains: (reason: string) => void;
}

/** `read` yields what `open` needs beside the files, such as an index of them. It may yield nothing. */
export interface Checkpoint extends Pick<SnapshotSource, 'read' | 'release'> {
  /**
   * Resolves when the state up to the checkpoint survives a power loss. Called once, before `read`, while commands are
   * applied. A rejection stops the group on this node, because a second sync may succeed although data was lost.
   * The install of a snapshot waits for it.
   */
  sync(): MaybePromise<void>;
  readonly files?: CheckpointFiles | undefined;
}

/** What `open` needs, so that offline tools can check it without the app. */
export interface CheckpointFiles {
  /** The path of the files' folder. It is checked only if it lies directly in `state` of the data directory. */
  readonly folder: string;
  /** The least size of each file, by its name. Only the first 2,000 files are checked. */
  readonly minBytes: Readonly<Record<string, number>>;
  /** The name of a file that the app creates if it finds damage. */
  readonly damageMarker?: string | undefined;
}

/**
 * What an app stores in one transaction with the changes of each command. The node gives such an app only commands
 * that are durable in the local log, and after a start only those after its position.
 */
export interface AppliedState {
  /** The last command in the app's files. Called while the app is idle. */
  position(): AppliedPosition;

  /**
   * Returns the stored responses to commands after the checkpoint and up to the position, one for each. From them, a
   * start rebuilds sessions and digests. Responses up to the index of `checkpointRecorded` are not needed again.
   * @throws {CorruptionError} as `DurableState.open`.
   */
  responses(commands: readonly AppliedCommand[]): MaybePromise<readonly Uint8Array[]>;
}

/** The last command in the app's files. Index and term are 0 if there was none since `RaftApp.install`. */
export interface AppliedPosition {
  /** Identifies the files, in at most 128 characters. Each `install` draws a new random id. */
  readonly id: string;
  readonly index: number;
  readonly term: number;
}

import type { Connection } from '../client/connection.js';
import type { ReplayApp } from '@lolraft/node/internal';
import type { RestoreSource, SnapshotPart } from '@lolraft/raft-core';

/** A summary of a state's contents, such as `{ keys: 3 }`. */
export type StateCounts = Readonly<Record<string, number>>;

/**
 * Reads a complete state, as a node would when it starts from it.
 * @throws {CorruptionError | UnknownEntryError} if no node of this build could start from it.
 */
export type StateReader = (state: AsyncIterable<Uint8Array>) => Promise<StateCounts>;

/** How an app reads its state from a backup, and what a new cluster starts with. */
export interface AppBackup {
  readonly read: StateReader;
  /**
   * Makes the first state of a new cluster from that of a backup, if the two differ. The result must depend on the
   * backup alone, because each of the first members makes it for itself.
   * `reopen` reads the state once more, so that it need not be kept in memory. It is absent for an imported file.
   * `splitKeys` are the keys at which shards began, if the state was joined from them.
   */
  readonly restored?: (
    state: AsyncIterable<Uint8Array>,
    reopen?: () => AsyncIterable<Uint8Array>,
    splitKeys?: readonly string[],
  ) => AsyncIterable<Uint8Array>;
  /** @internal Turns the restored snapshot into that of the first group, for an app with shards. */
  readonly forFirstGroup?: (restored: RestoreSource) => RestoreSource;
  /**
   * Reads a backup of another product. It is called for a regular file that is no snapshot of lol. The state must
   * depend on the file alone, and goes through `restored` like any other.
   * @param hasShards Whether the new cluster has shards.
   * @returns undefined if the app does not know the format either.
   */
  readonly import?: (file: string, hasShards?: boolean) => Promise<ImportedBackup | undefined>;
  /** @internal An instance that replays the log of an archive. It may keep files in `folder`. */
  readonly openApp?: (folder: string) => Promise<ReplayApp>;
  /** The files that `import` reads, for error messages: `a snapshot of etcd`. */
  readonly importedFiles?: string;
  /**
   * Returns a function that collects the snapshot of a sharded store, which no single node can take. Returns undefined
   * if the main group has all data.
   * @throws {RaftError}
   */
  readonly gathering?: (connection: Connection) => Promise<SnapshotCollector | undefined>;
}

/** A backup of another product, as a state of the app. */
export interface ImportedBackup {
  /** Name of the file's format, such as `etcd`. */
  readonly format: string;
  readonly counts: StateCounts;
  /** Warnings for the operator, for example about data that was changed or omitted. */
  readonly warnings: readonly string[];
  /** Iterated at most once. A chunk is valid until the next one is requested. */
  readonly state: Iterable<Uint8Array>;
}

/** Streams the parts of a snapshot. @throws {RaftError} from the iteration. */
export type SnapshotCollector = (options: SnapshotCollectorOptions) => AsyncIterable<SnapshotPart>;

export interface SnapshotCollectorOptions {
  /** Milliseconds for each group. */
  readonly timeout: number;
  readonly signal: AbortSignal;
  /** The folder of the backup, for large temporary files. Undefined if the backup goes to a pipe or device. */
  readonly folder?: string | undefined;
  /** Shows how many shards have been read. */
  readonly onProgress?: (done: number, shards: number) => void;
  /** Warns that a snapshot comes from a replica that differs from the others of its group. */
  readonly onDivergence?: (message: string) => void;
}

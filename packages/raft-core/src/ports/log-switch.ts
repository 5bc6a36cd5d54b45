import type { NodeId } from '../model/ids.js';

/** @internal What this replica knows from the comparison of replicas. */
export interface ComparisonStatus {
  /** Whether the replica takes part in the comparison, and could replace the states of the others as the leader. */
  readonly isOn: boolean;
  /** Whether the replica differs from another replica, or may. */
  readonly hasAlarm: boolean;
  /** Whether the replica's complete state has equalled that of a majority since its start. */
  readonly hasAgreed: boolean;
  /** The first applied command whose result is not compared yet; Infinity if there is none. */
  readonly firstUnreported: number;
}

/** @internal */
export interface RollbackBackupOptions {
  /** The backup must have this entry, unless the replica has stopped before it. */
  readonly from: number;
  /** The highest cluster version that the release before can restore. */
  readonly clusterVersion: number;
  /** Whether the release before can read the present state. Called between two batches. */
  readonly isReadable: () => boolean;
}

/** @internal What a group offers to an app that changes the format of its log for good. */
export interface LogSwitch {
  /** Sets the function that responds to `requestAll`. It is also called while the replica has stopped to differ. */
  onRequest(respond: (request: Uint8Array) => Uint8Array): void;

  /**
   * Sends a request, which must not be empty, to every member and to this node. A member of 0.4.0 responds with its
   * `RaftApp.describeCode`. Never rejects.
   */
  requestAll(request: Uint8Array): Promise<ReadonlyMap<NodeId, Uint8Array | undefined>>;

  comparison(): ComparisonStatus;

  /** At the leader: compares the last results at once, or the complete states. */
  compare(what: 'results' | 'states'): void;

  /** At the leader: all other replicas save their states, and get this one. @throws {RaftError} */
  keepOwnState(): void;

  /** Stores the applied state, so that no restart computes it again. @throws {RaftError} */
  checkpoint(): Promise<unknown>;

  /** See `RollbackBackupOptions.from`. An erasure deletes the backup. */
  hasBackup(from: number): boolean;

  /**
   * Stores this replica's state durably, apart from its snapshots, and deletes an earlier such backup.
   * @returns where it is, for people. Undefined if the state cannot be saved yet.
   * @throws whatever the snapshot store or the app throws.
   */
  saveBackup(options: RollbackBackupOptions): Promise<string | undefined>;

  /**
   * Takes a snapshot that has the entry `index`, and drops the log up to that entry.
   * @returns false if an archive or a follower still needs some of it.
   * @throws {RaftError}
   */
  dropLog(index: number): Promise<boolean>;
}

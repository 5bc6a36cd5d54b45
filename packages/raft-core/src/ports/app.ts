import type { AccessRole } from '../model/access.js';
import type { EntryBatch } from '../model/entry-batch.js';
import type { AppliedCommand, MaybePromise, SnapshotSource, StoredSnapshot } from './app-data.js';
import type { AppHost } from './app-host.js';
import type { DurableState } from './durable-state.js';
import type { Evaluator } from './evaluator.js';
import type { MountedService } from './mounted-service.js';

export type * from './app-data.js';

/** The context in which a command would be appended. */
export interface ValidationInfo {
  /**
   * The current cluster version. All present and future members support its features. Newer features may be written
   * only after it is raised (rule 20).
   */
  readonly clusterVersion: number;
  /** The version of the app in force. The command is applied under this one or a higher one. A node always sets it. */
  readonly appVersion?: number;
}

/**
 * Work split into steps, between which the node may yield to heartbeats and other tasks. Each step should take well
 * under a millisecond. The iterator returns the result. The node calls `return` if the result is no longer needed.
 */
export type Steps<T> = Iterator<undefined, T, undefined>;

/** How the replicas of an app are compared, beyond the digest of its responses. */
export interface AppComparison {
  /**
   * The current state as bytes that are equal on all correct replicas, regardless of chunking. It is a view with the
   * guarantees of `RaftApp.snapshot`. Without it, `snapshots` applies.
   */
  state?(): SnapshotSource;
  /**
   * Whether an app without `state` has the bytes of `RaftApp.snapshot` compared now and then. A difference only raises
   * the alarm, also with `repair`. Set it to false if equal states can give unequal bytes. Default: true.
   */
  readonly snapshots?: boolean;
  /** The part of a response that is compared, if correct replicas may differ in the rest. It gets no `AppError`. */
  readonly comparedPart?: (response: Uint8Array) => Uint8Array;
  /**
   * The array that `apply` returns for a command that has changed the state as on all replicas, but whose response
   * this replica cannot build. The results since the last check are then not compared.
   * @internal
   */
  readonly lostResponse?: Uint8Array;
  /**
   * For an app whose `state` leaves out the order of keys: a digest of 32 bits that has it. It is taken with `state`.
   * Another order is harmless for most code, so it raises no alarm: the node only calls `differs`. Neither may throw.
   * @internal
   */
  readonly keyOrder?: { digest(): number; differs(index: number): void };
  /**
   * Names the encoding of the responses and of `state`. Digests of different formats are not compared, so change it
   * if a new build gives other bytes for the same results.
   */
  readonly format?: string;
  /**
   * Whether a replica that differs from the leader stops serving, and takes a peer's snapshot once a majority confirms
   * the leader. By default it only reports the difference.
   */
  readonly repair?: boolean;
  /** @internal For an app whose replicas differ only by damage: a majority decides, and repairs the leader too. */
  readonly byMajority?: boolean;
  /**
   * @internal A hash of what the command at `index` has changed, if its response does not show that. Called after
   * `apply` or `AppliedState.responses` for their commands. Undefined if it is not known.
   */
  readonly changesOf?: (index: number) => number | undefined;
  /**
   * @internal Whether the app knows that its state lacks the effect of this command, which other replicas may have.
   * Called like `changesOf`. It needs `repair`.
   */
  readonly hasFailed?: (command: AppliedCommand) => boolean;
  /** @internal Whether this node is about to put a new `version` in force. Its own request of a scan then waits. */
  readonly expectsVersion?: () => boolean;
  /**
   * @internal Why a replay may give a better state than this one. A snapshot would end that, so `takeSnapshot` and
   * `checkpoint` are refused. An operator's compaction is not, nor a snapshot that is due, so the log stays bounded.
   */
  readonly needsReplay?: () => string | undefined;
  /** @internal The version of the app in force. A new one causes a scan, and ends a dispute. */
  readonly version?: () => number;
  /**
   * @internal What the result of a replay depends on besides the log, such as the build of SQLite. Defined while a
   * replay runs no code of the app.
   */
  readonly replayBuild?: () => string | undefined;
  /**
   * @internal Whether all members that respond run the same code, which is known not to be deterministic. Two results
   * then make a dispute. Called at the leader for each report. Never rejects.
   */
  readonly isRandom?: () => false | Promise<boolean>;
}

/**
 * The user's state machine. Without `durableState`, its state is volatile: each start calls `install` and then
 * replays the log, so the app needs no files of its own.
 *
 * The node never calls two of `apply` and `install` at once; `query` sees only states between batches.
 */
export interface RaftApp {
  /**
   * The highest version of the app that this build can run: a whole number, read once at the start. Default: 0.
   * `validate` and `apply` get the version in force as `appVersion`, which only `raiseAppVersion` changes. A build
   * below that stops with `UnknownEntryError`.
   */
  readonly version?: number | undefined;

  /**
   * Applies committed commands in order and returns one response for each. Must be deterministic: the same commands
   * give the same state and responses on every replica. They may depend on `time`, but not on clocks, randomness or
   * I/O. The responses of one call need a buffer each. The next call may reuse those.
   *
   * The app reports its own failures as responses. If it throws or rejects, its group stops on this node with
   * `AppFailedError`, and the batch is neither retried immediately nor skipped. The error names the first command of
   * the batch, unless the app throws an `AppFailedError` that names another.
   */
  apply(commands: readonly AppliedCommand[]): MaybePromise<readonly Uint8Array[]>;

  /** Like `apply`, but in steps. Replaces `apply` if defined. Queries wait for the last step. */
  applyInSteps?(commands: readonly AppliedCommand[]): Steps<readonly Uint8Array[]>;

  /**
   * Reads the current state without changing it. A throw fails only this query. Several asynchronous queries run at
   * once, so those cannot share a buffer for their results.
   */
  query(request: Uint8Array): MaybePromise<Uint8Array>;

  /** @internal Whether the app never reads or changes a response or query result again, so that it needs no copy. */
  readonly hasNewResponses?: boolean;

  /** @internal Whether a response of `apply` encodes an `AppError`, with which the app has refused its command. */
  isRefusal?(response: Uint8Array): boolean;

  /**
   * @internal Replaces `query` in an app that queues its queries.
   * @param timeLeft the milliseconds for which the caller still waits. At most 0 after its timeout or abort.
   */
  queryWithDeadline?(request: Uint8Array, timeLeft: () => number): MaybePromise<Uint8Array>;

  /**
   * Like `query`, but in steps. Replaces `query` if defined. Commands may be applied between steps, but the response
   * must reflect the state before the first step, so work on an immutable view.
   */
  queryInSteps?(request: Uint8Array): Steps<Uint8Array>;

  /**
   * Replaces all state, all or nothing. `undefined` is the empty initial state. Called first at each start, unless the
   * node opens a checkpoint of `durableState`.
   */
  install(snapshot: StoredSnapshot | undefined): MaybePromise<void>;

  /**
   * Returns a view of the current state that later `apply` calls do not change. It is taken synchronously between two
   * batches and read later. Its cost must not grow with the state: use a persistent tree or copy-on-write. A throw
   * fails only this snapshot.
   *
   * The same state should give the same bytes on every replica, which `comparison.snapshots` checks. A view may be
   * taken for that alone, and while another is open. Without `snapshot` or `fold`, the log is never compacted.
   */
  snapshot?(): SnapshotSource;

  /**
   * Builds the next snapshot from the previous one and the commands since, concurrently with `apply` and without the
   * live state. `old` is undefined for the empty initial state. The commands are those that `apply` saw, in log order,
   * and each batch is valid until the next is requested. Used if `snapshot` is missing or the compaction options
   * select it.
   */
  fold?(old: StoredSnapshot | undefined, commands: AsyncIterable<readonly AppliedCommand[]>): SnapshotSource;

  /** The checkpoints of an app that keeps its state in its own files. The app needs `snapshot` too. */
  readonly durableState?: DurableState | undefined;

  /** Called after each batch. Returns whether to take a snapshot now, or with `durableState` a checkpoint. */
  wantsSnapshot?(): boolean;

  /**
   * Called before a command is appended. Throw to reject it. Reject every command that `apply`, or a member with an
   * older build, could not decode (see `requireClusterVersion`), so that it never enters the log. The caller owns the
   * bytes: copy any that are needed after the call.
   */
  validate?(payload: Uint8Array, info: ValidationInfo): void;

  /**
   * The role that a client needs for this command, if access control is on. Default: `write`. Must depend only on the
   * command. Called before `validate`; throw if the bytes are not a command. Writes from this process need no role.
   */
  roleOfCommand?(payload: Uint8Array): AccessRole;

  /** @internal Like `roleOfCommand`, for a query. Default: `read`. It may throw only a `RaftError`. */
  roleOfQuery?(request: Uint8Array): AccessRole;

  /**
   * Called at the leader after `validate`, with the very array that was passed to `write`. Returns the bytes that
   * enter the log instead, so the leader can add what replicas cannot compute, such as the date. Throw to refuse.
   */
  prepareEntry?(payload: Uint8Array): Uint8Array;

  /**
   * @internal Runs a loop that calls `query` or `entryEvaluator`. The app may abandon the loop within a call, without
   * any `finally` block. It then runs `loop` again, which must first repeat that call. Declared apps do not use it.
   */
  runCalls?(kind: 'command' | 'query', loop: () => void): void;

  /** @internal The evaluator of an app whose entries hold what a command has changed. It needs `prepareEntry` too. */
  readonly entryEvaluator?: Evaluator;

  /**
   * Called at the first leader of a group that was restored from a backup, or made by a forced recovery. Returns a
   * command that is applied before every new one, and is not validated. With it, the app can skip numbers that the lost
   * cluster may have given out. If that leader fails, the next one may be asked; only one command is applied.
   * @param term The term of that leader.
   */
  commandAfterRestore?(term?: number): RestoreCommand;

  /**
   * @internal For an app whose `commandAfterRestore` depends on its state. It gets the stored log when the group
   * starts, committed or not. While that command is due, the node campaigns only once its snapshot is installed.
   */
  previewLog?(entries: EntryBatch): void;

  /** Called once when the group starts on this node, after the first `install` has begun. For background work. */
  attachToHost?(host: AppHost): void;

  /**
   * Called on the leader before a leadership transfer, so that the app can write state that only this node has. The
   * transfer waits for at most `electionTimeoutMin`, and continues after a `RaftError`.
   */
  prepareHandover?(): Promise<void>;

  /**
   * @internal Called before each local read is served. A promise defers the read: this is called again when it
   * resolves, and the read fails if it rejects. The read's timeout still applies. Must not throw.
   */
  beforeLocalRead?(query: Uint8Array): Promise<void> | undefined;

  /** Describes the code that this node runs, in at most 64 KiB: see `AppHost.describeMembers`. */
  describeCode?(): Uint8Array;

  /** @internal Called at the leader before an erasure: deletes expired data that later commands would delete. */
  prepareErasure?(signal: AbortSignal): Promise<void>;

  /** Services that a `RaftNode` or `start` mounts beside those of its options. Only the app of `main` is asked. */
  readonly servicesToMount?: readonly MountedService[];

  readonly comparison?: AppComparison;

  /** @internal The entries are not the commands of users, or their inputs are private: no `follow`, and no `watch`. */
  readonly hasPrivateLog?: true;
}

/** See `RaftApp.commandAfterRestore`. */
export interface RestoreCommand {
  readonly payload: Uint8Array;
  /** The group is raised to this version first. Members with builds that do not support it stop. */
  readonly clusterVersion: number;
}

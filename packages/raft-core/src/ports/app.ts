import type { AccessRole } from '../model/access.js';
import type { AppHost } from './app-host.js';
import type { MountedService } from './mounted-service.js';

/** A committed command, in log order. */
export interface AppliedCommand {
  readonly index: number;
  readonly term: number;
  /** Log time in milliseconds: elapsed leadership, equal on every replica, never a wall clock. */
  readonly time: number;
  /** A view into the log; copy what is kept beyond the call. */
  readonly payload: Uint8Array;
}

/** Under what a command would be appended. */
export interface CommandTerms {
  /**
   * The cluster version that is in effect. Every member's build knows what belongs to it, those that take part now and
   * those that come; what is newer may be written when it is raised (rule 20).
   */
  readonly clusterVersion: number;
}

/** A snapshot as it is stored: the state after the entry at `index`. */
export interface StoredSnapshot {
  readonly index: number;
  readonly term: number;
  /** Log time of that entry, in milliseconds. */
  readonly time: number;
  /**
   * The bytes that the app gave once, in other pieces perhaps, each verified. May be called again, and left early.
   * @throws {RaftError} from the iteration, where they cannot be read: pass it on.
   */
  read(): AsyncIterable<Uint8Array>;
}

/** The bytes that an app has given so far, up to the piece before the one that it is asked for. */
export interface GivenBytes {
  /** CRC-32C of all of them. */
  readonly checksum: number;
}

/** A state as bytes, to be stored. */
export interface SnapshotSource {
  /**
   * Called once at most; left early where the snapshot is given up. Take what is there in slices: the loop belongs to
   * others too. What it throws fails the snapshot and nothing else. Each piece is copied before the next one is asked for. A step
   * that is under way when the snapshot is given up is not waited for.
   * @param given tells of the pieces so far: an app that closes its state with a checksum need not go through the bytes for it.
   */
  read(given?: GivenBytes): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /** Called once, at the end, whether it was read or not. */
  release?(): void;
}

export type MaybePromise<T> = T | Promise<T>;

/**
 * Work that the node does step by step, and may leave between two of them: heartbeats, and everything else, have their turn then. Each step should
 * take well below a millisecond. It ends with its result; it is left early, by `return`, where nobody waits for that any more.
 */
export type Steps<T> = Iterator<undefined, T, undefined>;

/** How the replicas of an app are compared, beyond the digest of its responses. */
export interface AppComparison {
  /**
   * The present state as bytes that are equal on all correct replicas, however they are cut into pieces. It is a view
   * with the promises of `RaftApp.snapshot`. Without it, only the responses are compared.
   */
  state?(): SnapshotSource;
  /** The part of a response that is compared, if correct replicas may differ in the rest. It gets no `AppError`. */
  readonly comparedPart?: (response: Uint8Array) => Uint8Array;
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
   * Whether a replica that differs from the majority stops serving and takes a peer's snapshot. By default it only
   * reports the difference.
   */
  readonly repair?: boolean;
}

/**
 * The user's state machine. Its state is volatile: each start calls `install` and then replays the log, so an app needs
 * no files of its own.
 *
 * The node never calls two of `apply` and `install` at once; `query` sees only states between batches.
 */
export interface RaftApp {
  /**
   * Applies committed commands in order and returns one response for each. Must be deterministic: the same commands
   * give the same state and responses on every replica; no clock, randomness or I/O may influence them (`time` may).
   *
   * The app reports its own failures as responses. If it throws or rejects, its group stops on this node with
   * `AppFailedError`: never retried on the spot, never skipped. The error names the first command of the batch, unless the
   * app itself throws an `AppFailedError` that names another.
   */
  apply(commands: readonly AppliedCommand[]): MaybePromise<readonly Uint8Array[]>;

  /** As `apply`, in steps, and called in its place where it is there. Queries wait until the last step is done. */
  applyInSteps?(commands: readonly AppliedCommand[]): Steps<readonly Uint8Array[]>;

  /** Answers from the present state without changing it. What it throws goes to the caller and harms nothing else. */
  query(request: Uint8Array): MaybePromise<Uint8Array>;

  /**
   * As `query`, in steps, and called in its place where it is there. Commands may be applied between two steps: the answer is that of the
   * state before the first one all the same, so go on with a view of it.
   */
  queryInSteps?(request: Uint8Array): Steps<Uint8Array>;

  /** Replaces all state, all or nothing. `undefined` is the empty initial state. Called first at each start. */
  install(snapshot: StoredSnapshot | undefined): MaybePromise<void>;

  /**
   * A view of the present state that stays as it is while `apply` goes on: taken synchronously, between two batches, at a
   * cost that does not grow with the state (a persistent tree, copy on write). Read later. A throw fails this snapshot only.
   *
   * The same state should give the same bytes on every replica. An app without `snapshot` and `fold` keeps its log for ever.
   */
  snapshot?(): SnapshotSource;

  /**
   * The next snapshot from the last one and the commands since, beside `apply` and without the present state; `old` is
   * undefined for the empty initial state. The commands are those that `apply` saw, in log order; a batch is valid until the next one
   * is asked for. Used where `snapshot` is missing or the group's compaction says so.
   */
  fold?(old: StoredSnapshot | undefined, commands: AsyncIterable<readonly AppliedCommand[]>): SnapshotSource;

  /** Asked after each batch: whether the app would like a snapshot taken now. */
  wantsSnapshot?(): boolean;

  /**
   * Called before a command is appended, where it is given. Throw to refuse it: bytes that `apply` could not decode
   * never enter the log, nor does a command that members with older builds could not decode (`requireClusterVersion`).
   * The bytes are its writer's: copy what is kept beyond the call.
   */
  validate?(payload: Uint8Array, terms: CommandTerms): void;

  /**
   * The role that a client needs to write this command, where nodes check who calls: `write` without this method. Must depend on the
   * command alone. Nodes ask it of what clients send, before `validate`; throw for bytes that are no command. What this process writes
   * itself needs no role.
   */
  roleOfCommand?(payload: Uint8Array): AccessRole;

  /**
   * Called at the leader after `validate`, with the very array that was passed to `write`. Returns the bytes that
   * enter the log instead, so the leader can add what replicas cannot compute, such as the date. Throw to refuse.
   */
  prepareEntry?(payload: Uint8Array): Uint8Array;

  /**
   * Called at the first leader of a group that was restored from a backup, or made by `raftctl recover`. Returns a
   * command that is applied before every new one, and is not validated. With it, the app can skip numbers that the lost
   * cluster may have given out. If that leader fails, the next one may be asked; only one command is applied.
   */
  commandAfterRestore?(): RestoreCommand;

  /** Called once when the group starts on this node, after the first `install` has begun. For background work. */
  attachToHost?(host: AppHost): void;

  /**
   * Called at the leader before it hands leadership over, so that the app can write what only this node knows. The
   * handover waits for at most `electionTimeoutMin`, and goes on after a `RaftError`.
   */
  prepareHandover?(): Promise<void>;

  /**
   * @internal Called before each local read is answered. A promise defers the read: this is called again when it
   * resolves, and the read fails if it rejects. The read's timeout still counts. Must not throw.
   */
  beforeLocalRead?(query: Uint8Array): Promise<void> | undefined;

  /** Describes the code that this node runs, in at most 64 KiB: see `AppHost.describeMembers`. */
  describeCode?(): Uint8Array;

  /** Services that a `RaftNode` mounts beside those of its options. */
  readonly servicesToMount?: readonly MountedService[];

  readonly comparison?: AppComparison;
}

/** See `RaftApp.commandAfterRestore`. */
export interface RestoreCommand {
  readonly payload: Uint8Array;
  /** The group is raised to this version first. Members with builds that do not support it stop. */
  readonly clusterVersion: number;
}

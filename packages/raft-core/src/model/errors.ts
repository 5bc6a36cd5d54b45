import { entryName } from './entry-name.js';
import { errorMessage } from '../internal/error-message.js';
import { isBytes } from '../internal/is-bytes.js';
import { warnOnce } from '../internal/warn-once.js';
import { because, groundsOf, withReason } from './reason.js';
import { forwarded, warnOfUnknownOptions } from './unknown-options.js';

/**
 * What a caller knows about a call that failed:
 * - `not_applied`: it has had no effect and never will; a retry is safe.
 * - `unknown`: it may have been applied, or may be yet; only a session makes a retry safe.
 */
export type Outcome = 'not_applied' | 'unknown';

/**
 * The `code` of a `RaftError`. Codes are stable, and the same on every transport.
 *
 * - `APP_ERROR`: The app has refused the call. `appCode` says why.
 * - `DEADLINE_EXCEEDED`: The call has timed out, usually because no majority responds. Retry a command only if
 *   `outcome` is `not_applied`.
 * - `UNAVAILABLE`: No node was reachable, or a connection broke. Check the addresses. The outcome is `unknown` if the
 *   request may have arrived.
 * - `ABORTED`: The caller's `AbortSignal` has fired. The outcome is `unknown` if the command may be in the log.
 * - `CLOSED`: The node, client or store is closed, or is shutting down. The outcome can be `unknown`.
 * - `NOT_LEADER`: No effect. Retry at the `leader` that the error names, or at another node.
 * - `LEADERSHIP_LOST`: The leader stepped down after it had appended the command. The outcome is `unknown`. A client
 *   retries safely in its session.
 * - `OVERLOADED`: A queue is full. Retry after a backoff. No effect, unless a streaming call was under way.
 * - `STORAGE_FULL`: The disk is nearly full. Free some space, and retry if `outcome` is `not_applied`.
 * - `UNAUTHENTICATED`: The token or certificate is missing or invalid. No effect.
 * - `PERMISSION_DENIED`: The caller's role is too low. No effect.
 * - `INVALID_ARGUMENT`: The call can never work as it is. But with `sessionWindow`, the command was too far ahead of
 *   its session: send it again once the earlier ones have settled.
 * - `ENTRY_TOO_LARGE`: The command exceeds `limits.maxEntryBytes`, or fits in no message between nodes. Split it.
 * - `SESSION_EXPIRED`: The client's session has ended. This attempt has no effect, but an earlier one may have had.
 * - `RESPONSE_EVICTED`: The command was applied once, at `index`, but its response is gone. Do not retry.
 * - `SEQUENCE_FORGOTTEN`: The client has acknowledged or abandoned this sequence number. This attempt has no effect.
 * - `TOO_MANY_SESSIONS`: `group.maxSessions` is reached. Reuse clients, and retry after a backoff.
 * - `CHANGE_IN_PROGRESS`: Another change of members or a transfer is under way, or the leader is new. Retry.
 * - `QUORUM_AT_RISK`: No majority of the future voters responds within `electionTimeoutMin`. Repair them first. `force`
 *   overrides this.
 * - `LEARNER_BEHIND`: A new voter does not catch up, and is still a learner. Check it, and retry.
 * - `CONFIGURATION_CHANGED`: The configuration is not the `expected` one. Read it again.
 * - `TRANSFER_FAILED`: The other node did not become leader. Retry.
 * - `CLUSTER_VERSION`: A member's build does not know the cluster version. Upgrade that member.
 * - `APP_VERSION`: The app's version was not raised, because a member lacks it or does not respond. Deploy it there.
 * - `STORAGE_LOCKED`: Another process has the data directory open. Give each node its own.
 * - `IDENTITY_MISMATCH`: A data directory, peer or client belongs to another cluster or node.
 * - `STORE_REFUSED`: The cluster knows another data directory under this node's id, or this one is an old copy. The
 *   message says what to do.
 * - `REMOVED`: The node was removed from the cluster. Its id can return with an empty data directory.
 * - `APP_FAILED`: The app has thrown at `index`, and its group has stopped on this node. Fix the app.
 * - `STORAGE_FAILED`: A write or sync has failed, and the node's groups have stopped. The outcome is `unknown`. Check
 *   the disk, and restart the node.
 * - `CORRUPTION`: Stored or received bytes fail their checksum, or contradict each other.
 * - `DATA_LOSS`: A member has committed entries that the leader lacks, because a majority of the data directories was
 *   lost or put back from old copies. The leader has stopped.
 * - `STORAGE_FORMAT`: The data directory has a newer format, or was not created by lol.
 * - `UNKNOWN_ENTRY`: The log has an entry of a newer build, of lol or of the app. Upgrade this node.
 * - `SNAPSHOT_STORE`: The snapshot store has failed, or is unreachable.
 * - `SNAPSHOT_NOT_FOUND`: The snapshot that a tag names does not exist.
 * - `SNAPSHOT_EXISTS`: A snapshot of this name was written before. Names are used once.
 * - `GROUP_NOT_FOUND`: The node does not run this group.
 * - `GROUP_EXISTS`, `GROUP_REMOVED`: A new group needs an id that this host has never had. A removed one returns by
 *   `addReplica`.
 * - `METHOD_NOT_FOUND`: The node has no such service or method.
 * - `ALREADY_EXISTS`: What the call would create exists already.
 * - `POSITION_GONE`: The commands after this position of a feed are compacted, or their outcomes are not known. Begin
 *   again with a result of `watch`.
 * - `FOREIGN_POSITION`: The position is of another cluster or group, or of entries that a restore or recovery has lost.
 * - `PROTOCOL`: A peer or client has violated the protocol.
 * - `INTERNAL`: A bug in lol, or corrupt memory. The outcome is `unknown`. The node's log says more.
 */
export type ErrorCode =
  | 'INVALID_ARGUMENT'
  | 'ENTRY_TOO_LARGE'
  | 'NOT_LEADER'
  | 'OVERLOADED'
  | 'LEADERSHIP_LOST'
  | 'SESSION_EXPIRED'
  | 'SEQUENCE_FORGOTTEN'
  | 'RESPONSE_EVICTED'
  | 'TOO_MANY_SESSIONS'
  | 'DEADLINE_EXCEEDED'
  | 'ABORTED'
  | 'CLOSED'
  | 'UNAVAILABLE'
  | 'GROUP_NOT_FOUND'
  | 'GROUP_EXISTS'
  | 'GROUP_REMOVED'
  | 'PROTOCOL'
  | 'CORRUPTION'
  | 'STORAGE_FAILED'
  | 'STORAGE_FULL'
  | 'STORAGE_LOCKED'
  | 'STORAGE_FORMAT'
  | 'IDENTITY_MISMATCH'
  | 'STORE_REFUSED'
  | 'DATA_LOSS'
  | 'REMOVED'
  | 'CHANGE_IN_PROGRESS'
  | 'CONFIGURATION_CHANGED'
  | 'QUORUM_AT_RISK'
  | 'LEARNER_BEHIND'
  | 'CLUSTER_VERSION'
  | 'APP_VERSION'
  | 'TRANSFER_FAILED'
  | 'SNAPSHOT_STORE'
  | 'SNAPSHOT_NOT_FOUND'
  | 'SNAPSHOT_EXISTS'
  | 'UNKNOWN_ENTRY'
  | 'APP_FAILED'
  | 'APP_ERROR'
  | 'METHOD_NOT_FOUND'
  | 'UNAUTHENTICATED'
  | 'PERMISSION_DENIED'
  | 'ALREADY_EXISTS'
  | 'POSITION_GONE'
  | 'FOREIGN_POSITION'
  | 'INTERNAL';

export interface RaftErrorOptions {
  readonly outcome?: Outcome;
  /** Whether the same call can succeed later without intervention. */
  readonly retryable?: boolean;
  readonly cause?: unknown;
}

const RAFT_ERROR_OPTIONS = { outcome: true, retryable: true, cause: true };
const APP_ERROR_OPTIONS = { ...RAFT_ERROR_OPTIONS, details: true, data: true };

/** The base of every error that lol raises on purpose. */
export class RaftError extends Error {
  // `declare` avoids initializing each field twice. Under overload, thousands of errors are created.
  declare readonly code: ErrorCode;
  declare readonly outcome: Outcome;
  declare readonly retryable: boolean;
  // The type omits the field `reason`: subclasses of users have their own, of any type. Read it with `hasReason`.

  constructor(code: ErrorCode, message: string, options?: RaftErrorOptions) {
    warnOfUnknownOptions('RaftError', options, RAFT_ERROR_OPTIONS);
    super(message, options?.cause === undefined ? undefined : { cause: options.cause });
    this.name = new.target.name;
    this.code = code;
    this.outcome = options?.outcome ?? 'not_applied';
    this.retryable = options?.retryable ?? false;
    // A subclass may have a getter named `reason`.
    if (options?.cause instanceof RaftError && !Reflect.has(this, 'reason'))
      Object.assign(this, groundsOf(options.cause));
  }
}

/** An argument or option that can never work; the message says what was expected. */
export class InvalidArgumentError extends RaftError {
  /**
   * The current session window, if the command was too far ahead of its session's acknowledgements. The command can be
   * resent once the earlier ones are settled.
   */
  declare readonly sessionWindow?: number;

  constructor(message: string, sessionWindow?: number) {
    super('INVALID_ARGUMENT', message);
    if (sessionWindow !== undefined) this.sessionWindow = sessionWindow;
  }
}

/** A command over the limit of `maxEntryBytes`, or of what fits in a message between nodes. */
export class EntryTooLargeError extends RaftError {
  /** @param why A human-readable reason for the limit. */
  constructor(bytes: number, limit: number, why?: string) {
    const what = `a command of ${bytes} bytes is over the limit of ${limit} bytes`;
    super('ENTRY_TOO_LARGE', why === undefined ? what : `${what}: ${why}`);
  }
}

/** Where the leader was last known to be. */
export interface LeaderHint {
  readonly id: string;
  readonly address: string;
}

/** The node is not the leader. `leader` is the last leader that it knows of. */
export class NotLeaderError extends RaftError {
  readonly leader: LeaderHint | undefined;
  constructor(leader: LeaderHint | undefined) {
    super(
      'NOT_LEADER',
      leader === undefined
        ? 'not the leader, and no leader is known'
        : `not the leader; the leader is ${leader.id} at ${leader.address}`,
      {
        retryable: true,
      },
    );
    this.leader = leader;
  }
}

/**
 * A bounded queue is full. Retry shortly. The call had no effect unless the outcome is `unknown`: a streaming call may
 * hit a limit midway.
 */
export class OverloadedError extends RaftError {
  constructor(what: string, outcome: Outcome = 'not_applied') {
    super('OVERLOADED', `overloaded: ${what}`, { outcome, retryable: true });
  }
}

/** The leader stepped down after the command was appended: a later leader may or may not commit it. */
export class LeadershipLostError extends RaftError {
  constructor(message = 'leadership was lost after the command was appended; it may or may not be committed') {
    super('LEADERSHIP_LOST', message, { outcome: 'unknown', retryable: true });
  }
}

export const DEADLINE_PASSED = 'the deadline has passed';

/** The deadline passed. The outcome is `unknown` if the command may have been appended. */
export class DeadlineExceededError extends RaftError {
  constructor(outcome: Outcome, message: string = DEADLINE_PASSED) {
    super('DEADLINE_EXCEEDED', message, { outcome, retryable: true });
  }
}

/**
 * The session was closed or has expired. This attempt of the command will never be applied. Whether an earlier attempt
 * was is no longer known.
 */
export class SessionExpiredError extends RaftError {
  constructor(session: number, outcome: Outcome = 'unknown') {
    super('SESSION_EXPIRED', `session ${session} is gone: open another one`, { outcome });
  }
}

/** The client has already acknowledged or abandoned this sequence number. This attempt is never applied. */
export class SequenceForgottenError extends RaftError {
  constructor(session: number, sequence: number) {
    super('SEQUENCE_FORGOTTEN', `command ${sequence} of session ${session} was acknowledged or given up before`, {
      outcome: 'unknown',
    });
  }
}

/** The command was applied once, at `index`, but its response was evicted. A retry cannot recover it. */
export class AppliedResponseEvictedError extends RaftError {
  readonly index: number;
  constructor(index: number) {
    super('RESPONSE_EVICTED', `the command was applied at index ${index}, but its response is not kept any more`, {
      outcome: 'unknown',
    });
    this.index = index;
  }
}

/** The group has reached `maxSessions`. Retry after some have expired. */
export class TooManySessionsError extends RaftError {
  constructor(limit: number) {
    super('TOO_MANY_SESSIONS', `${limit} sessions are open, which is the limit`, { retryable: true });
  }
}

/** The caller's `AbortSignal` fired. The outcome is `unknown` if the command may have been appended. */
export class AbortedError extends RaftError {
  constructor(outcome: Outcome, cause?: unknown) {
    super('ABORTED', 'the call was aborted by its caller', { outcome, cause });
  }
}

/** The node, host, client or store is closed. */
export class ClosedError extends RaftError {
  constructor(what: string, outcome: Outcome = 'not_applied') {
    super('CLOSED', `${what} is closed`, { outcome });
  }
}

/** No node was reachable, or a connection broke. The outcome is `unknown` if the request may have arrived. */
export class UnavailableError extends RaftError {
  constructor(message: string, outcome: Outcome, cause?: unknown) {
    super('UNAVAILABLE', message, { outcome, retryable: true, cause });
  }
}

export class GroupNotFoundError extends RaftError {
  constructor(group: string) {
    super('GROUP_NOT_FOUND', `this host runs no group ${JSON.stringify(group)}: it is unknown, removed or stopped`);
  }
}

/** The host has this group already. */
export class GroupExistsError extends RaftError {
  constructor(message: string) {
    super('GROUP_EXISTS', message);
  }
}

/**
 * The group was removed from this host, with its votes and log. It is never bootstrapped here again, and returns only
 * as a new member: see `RaftGroup.addReplica`.
 */
export class GroupRemovedError extends RaftError {
  /** The number of the last replica here, for `AddReplicaOptions.after`. Only present on the host itself. */
  declare readonly replica?: number;

  constructor(group: string, replica?: number) {
    super(
      'GROUP_REMOVED',
      `group ${group} was removed from this host. To bring it back, call addReplica with { after: ${replica ?? 0} } ` +
        "on a member, and create it here with initial 'existing' and the new replica number. " +
        `Ids of groups are never used again: give a new one another id, such as ${group}-2`,
    );
    if (replica !== undefined) this.replica = replica;
  }
}

/** The node has no such service, or the service no such method of that kind. */
export class MethodNotFoundError extends RaftError {
  /** @param why Human-readable details, if any. */
  constructor(service: string, method: string, why?: string) {
    const what = `this node has no method ${service}/${method} of that kind`;
    super('METHOD_NOT_FOUND', why === undefined ? what : `${what}: ${why}`);
  }
}

const BEGIN_AGAIN = 'To begin again, take a result of watch, and follow from its position';

/** A feed cannot continue without a gap: the next commands are compacted, or their outcomes are not known. */
export class PositionGoneError extends RaftError {
  constructor(why: string) {
    super('POSITION_GONE', `the position of the feed is gone: ${why}. ${BEGIN_AGAIN}`);
  }
}

/** The position of a feed is not in this group's history. The consumer may have seen commands that the group lacks. */
export class ForeignPositionError extends RaftError {
  constructor(why: string) {
    super('FOREIGN_POSITION', `the position of the feed belongs to another history: ${why}. ${BEGIN_AGAIN}`);
  }
}

/** A peer or client violated the protocol. */
export class ProtocolError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('PROTOCOL', message, { cause });
  }
}

/** Stored or received bytes fail their checksum or contradict each other. Never repaired by guessing. */
export class CorruptionError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('CORRUPTION', message, { cause });
  }
}

/** A write or sync failed: the store is poisoned and must be reopened; every group on it has stopped. */
export class StorageFailedError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('STORAGE_FAILED', message, { outcome: 'unknown', cause });
  }
}

/** The reserve of disk space is reached: writes are refused before anything is lost. */
export class StorageFullError extends RaftError {
  constructor(message: string) {
    super('STORAGE_FULL', message, { retryable: true });
  }
}

/** Another process has the data directory open. */
export class StorageLockedError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('STORAGE_LOCKED', message, { cause });
  }
}

/** The data directory has a newer format, or was not created by lol. */
export class StorageFormatError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('STORAGE_FORMAT', message, { cause });
  }
}

/** A data directory, peer or client belongs to another cluster or node. */
export class IdentityMismatchError extends RaftError {
  constructor(message: string) {
    super('IDENTITY_MISMATCH', message);
  }
}

/** The cluster knows another store under this node's id: this data directory is not the one that it trusts. */
export class StoreRefusedError extends RaftError {
  /** Set if the directory is an old copy of the trusted one. Only present on the node itself. */
  declare readonly isOldCopy?: true;

  constructor(message: string, isOldCopy = false) {
    super('STORE_REFUSED', message);
    if (isOldCopy) this.isOldCopy = true;
  }
}

/**
 * This leader lacks entries that a member has committed: a majority of the data directories was lost or restored from
 * old copies. The node stops to prevent further damage.
 */
export class DataLossError extends RaftError {
  constructor(holder: string, index: number) {
    super(
      'DATA_LOSS',
      withReason(
        `${holder} has committed entries up to ${index} that this node, which was elected, has not got: ` +
          'data directories were lost or are old copies. Remove no directory. ' +
          `Stop all nodes, keep a copy of the directory of ${holder}, and recover a cluster from it. ` +
          `Only if the data of ${holder} is a leftover that nobody needs, such as an earlier attempt to restore: ` +
          `stop ${holder} and remove its directory. Then start the stopped nodes again`,
        'LOST_ENTRIES',
      ),
    );
    because('LOST_ENTRIES', this);
  }
}

/** The node was removed from the cluster. Its id can be added again, but only with a new data directory. */
export class RemovedError extends RaftError {
  constructor(id: string, isByRecovery = false) {
    const fate = isByRecovery
      ? 'may have writes that a recovery has lost: keep it if you need them'
      : 'may be deleted, unless it has other groups';
    super('REMOVED', `${id} was removed from the cluster: it has stopped, and its data directory ${fate}`);
  }
}

/**
 * Another membership change or leadership transfer is in progress, or the leader has not yet committed in its term.
 */
export class ChangeInProgressError extends RaftError {
  constructor(message: string) {
    super('CHANGE_IN_PROGRESS', message, { retryable: true });
  }
}

/** The caller's credentials are missing or invalid. The call had no effect, and the message contains no secret. */
export class UnauthenticatedError extends RaftError {
  constructor(message: string) {
    super('UNAUTHENTICATED', message);
  }
}

/** The caller is authenticated but lacks permission. The call had no effect. */
export class PermissionDeniedError extends RaftError {
  constructor(message: string) {
    super('PERMISSION_DENIED', message);
  }
}

/** The configuration is not the one that the change expected. Read it again. */
export class ConfigurationChangedError extends RaftError {
  constructor(expected: number, index: number) {
    super('CONFIGURATION_CHANGED', `the configuration is that of index ${index}, not of ${expected}: read it again`);
  }
}

/**
 * The change would leave the cluster without a reachable quorum. `force` overrides this. The outcome is `unknown` if
 * this was detected midway, when new voters have already been added as learners.
 */
export class QuorumAtRiskError extends RaftError {
  constructor(reachable: number, voters: number, outcome: Outcome) {
    super(
      'QUORUM_AT_RISK',
      `of the ${voters} voters that there would be, the leader reaches only ${reachable}: ` +
        'start or remove the others first, or force the change',
      { outcome },
    );
  }
}

/** A learner failed to catch up and was not promoted. The change may be retried. */
export class LearnerBehindError extends RaftError {
  constructor(message: string) {
    super('LEARNER_BEHIND', message, { outcome: 'unknown', retryable: true });
  }
}

/**
 * A member's build does not support the current or requested cluster version. Change that build, then retry. The
 * outcome is `unknown` if this was detected midway.
 */
export class ClusterVersionError extends RaftError {
  constructor(message: string, outcome: Outcome = 'not_applied') {
    super('CLUSTER_VERSION', message, { outcome });
  }
}

/** A raise of the app's version is refused, or the raise under which a command was validated has been overwritten. */
export class AppVersionError extends RaftError {
  constructor(message: string) {
    super('APP_VERSION', message, { outcome: 'not_applied' });
  }
}

/** The target did not become leader. The old leader remains, or another node was elected. */
export class TransferFailedError extends RaftError {
  constructor(message: string) {
    super('TRANSFER_FAILED', message, { retryable: true });
  }
}

/** A snapshot store failed or is unreachable. The message names the resource and any server request id. */
export class SnapshotStoreError extends RaftError {
  constructor(message: string, options: { readonly retryable: boolean; readonly cause?: unknown }) {
    warnOfUnknownOptions('SnapshotStoreError', options, { retryable: true, cause: true });
    super('SNAPSHOT_STORE', message, options);
  }
}

/** The resource that a tag names does not exist. */
export class SnapshotNotFoundError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('SNAPSHOT_NOT_FOUND', message, { cause });
  }
}

/** A snapshot of that name has been written already: names are used once. */
export class SnapshotExistsError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('SNAPSHOT_EXISTS', message, { cause });
  }
}

/** An entry of a kind or version that this build does not know; skipping it would diverge. */
export class UnknownEntryError extends RaftError {
  constructor(message: string) {
    super('UNKNOWN_ENTRY', message);
  }
}

/** The app threw from `apply` or `install`: its group has stopped on this node at `index`. */
export class AppFailedError extends RaftError {
  readonly index: number;
  /** @param checksum The entry's checksum, by which an operator can skip it. The node adds it if `apply` has thrown. */
  constructor(index: number, cause: unknown, checksum?: number) {
    super('APP_FAILED', `the app failed at ${entryName(index, checksum)}: ${errorMessage(cause)}`, {
      outcome: 'unknown',
      cause,
    });
    this.index = index;
  }
}

export interface AppErrorOptions extends RaftErrorOptions {
  /** Machine-readable details in the app's own format, at most `MAX_APP_DETAILS` bytes. */
  readonly details?: Uint8Array;
  /**
   * A value for the caller, such as `{ seat: 4 }`. It becomes the `details`, as `JSON.stringify` writes it. If that
   * throws, or exceeds 4,096 bytes, the error has no data, and a warning is printed. Of the errors of commands, only
   * those of declared apps reach the caller with their data.
   */
  readonly data?: unknown;
}

/** @limit Bytes of the `details` of an `AppError`, or of its `data` as JSON. */
export const MAX_APP_DETAILS = 4096;
const APP_CODE = /^[A-Z0-9_]{1,64}$/;

/**
 * An `AppError` comes from an app or a service, and every transport carries it unchanged. A client retries it only if
 * it is `retryable`, and the call had no effect or may be repeated. The wrappers of apps, such as `typedApp`, use these
 * values of `appCode`.
 *
 * - `APPLY_FAILED`: `apply` of a class app or a shard has thrown another error. It may have changed the state.
 * - `ASYNC_APPLY`: `apply` has returned a promise. It must change the state at once.
 * - `BAD_ANSWER`: The command was applied, but its response cannot be encoded.
 */
export class AppError extends RaftError {
  /** The app's code, such as `SESSION_GONE`: 1 to 64 upper-case letters, digits and `_`. May equal an `ErrorCode`. */
  readonly appCode: string;
  readonly details: Uint8Array;
  /** The value of `details`, if they are JSON. See `AppErrorOptions.data`. */
  declare readonly data?: unknown;

  /** @throws {InternalError} on an invalid code or oversized details, which is a bug in the app. */
  constructor(appCode: string, message: string, options: AppErrorOptions = {}) {
    warnOfUnknownOptions('AppError', options, APP_ERROR_OPTIONS);
    super('APP_ERROR', message, forwarded(options));
    const details = encodeData(appCode, options.data) ?? options.details ?? new Uint8Array();
    invariant(APP_CODE.test(appCode), () => `${JSON.stringify(appCode)} is no code: 1 to 64 of A-Z, 0-9, _`);
    invariant(details.length <= MAX_APP_DETAILS, () => `the details of an error have ${details.length} bytes`);
    // Throwing for details that are not bytes would stop a group that replays such a command from its log.
    if (!isBytes(details)) warnOnce(`the details of the error ${appCode} are no Uint8Array`, 'pass them as `data`');
    this.appCode = appCode;
    this.details = new Uint8Array(details);
    // A subclass may have a getter named `data`.
    if (!Reflect.has(this, 'data')) Object.assign(this, errorData(details));
  }
}

/** Encodes the data of an `AppError` as JSON. Never throws, because another error would hide the app's code. */
function encodeData(appCode: string, data: unknown): Uint8Array | undefined {
  if (data === undefined) return undefined;
  try {
    const bytes = new TextEncoder().encode(JSON.stringify(data));
    if (bytes.length > 0 && bytes.length <= MAX_APP_DETAILS) return bytes;
  } catch {
    // JSON cannot encode some data, such as a bigint or a cycle.
  }
  warnOnce(`AppError ${appCode}`, `its data is dropped: pass JSON of at most ${MAX_APP_DETAILS} bytes`);
  return undefined;
}

/** The field `data` of an error with these details. Undefined unless they are JSON. */
export function errorData(details: Uint8Array): { readonly data: unknown } | undefined {
  try {
    return details.length === 0 ? undefined : { data: JSON.parse(new TextDecoder().decode(details)) };
  } catch {
    return undefined;
  }
}

/** A broken invariant, from a bug in lol or corrupt memory. The group stops before data is lost. */
export class InternalError extends RaftError {
  constructor(message: string, cause?: unknown) {
    super('INTERNAL', message, { outcome: 'unknown', cause });
  }
}

/**
 * An assertion that stays on in production, for cases in which continuing would lose data. Pass a computed message as
 * a function, because most calls are on hot paths.
 */
export function invariant(condition: boolean, message: string | (() => string)): asserts condition {
  if (!condition) throw new InternalError(`invariant broken: ${typeof message === 'string' ? message : message()}`);
}

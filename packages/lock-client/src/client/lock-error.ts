import { decodeMessage } from '@lolraft/proto-kit';
import { AppError, type Outcome, RaftError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { proto } from '../codec/generated.js';
import { kindOf } from '../model/kinds.js';
import type { LockErrorCode as ServiceCode } from '../protocol/errors.js';
import type { KindName } from '../protocol/kinds.js';

/**
 * The `code` of a `LockError`. The client raises the first two itself. The service sends the others as the `appCode` of
 * an `AppError` with `ErrorDetails`, and gives a repeated request the same response.
 *
 * - `NOT_ACQUIRED`: Others held the lock for the whole `wait`.
 * - `LOCK_LOST`: The hold has ended. Stop the work that it protected.
 * - `SESSION_GONE`: The session has ended, or never existed. The outcome is `unknown`, because an earlier attempt may
 *   have been granted.
 * - `NOT_HELD`: The session does not hold the object, or nothing is held under this token.
 * - `KIND_MISMATCH`: The object is in use as another `kind`.
 * - `SIZE_MISMATCH`: The object is in use with another `size`: a barrier, or a semaphore below cluster version 11.
 * - `UPGRADE_REFUSED`: The session holds or awaits the read lock, so it would deadlock. Release the read lock first.
 * - `QUOTA_EXCEEDED`: The `quota` has reached its `limit`.
 * - `REUSED`: The request id or session id was used before with other arguments.
 * - `ENDED`: The request is over. `ending` is `released`, `cancelled`, `broken`, `left` or `forgotten`, and `token` is
 *   that of its hold. The outcome is `unknown` if it held something or is forgotten.
 */
export type LockFailureCode = ServiceCode | 'NOT_ACQUIRED' | 'LOCK_LOST';

export interface LockErrorOptions {
  readonly outcome?: Outcome;
  readonly retryable?: boolean;
  readonly cause?: unknown;
}

const LOCK_ERROR_OPTIONS = { outcome: true, retryable: true, cause: true };

/** The lock service has refused a request, or you have lost what you held. Other failures are `RaftError`s. */
export class LockError extends Error {
  readonly code: LockFailureCode;
  /** `outcome` and `retryable` mean the same as in `RaftError`. */
  readonly outcome: Outcome;
  readonly retryable: boolean;

  constructor(code: LockFailureCode, message: string, options: LockErrorOptions = {}) {
    warnOfUnknownOptions('LockError', options, LOCK_ERROR_OPTIONS);
    const { outcome = 'not_applied', retryable = false, cause } = options;
    super(message, cause === undefined ? undefined : { cause });
    this.name = new.target.name;
    this.code = code;
    this.outcome = outcome;
    this.retryable = retryable;
  }
}

/**
 * The session is over, or the cluster has not answered for the session's `ttl`, so it may be. All that it held is lost.
 * You can open another session.
 */
export class SessionExpiredError extends LockError {
  constructor(message: string, cause?: unknown) {
    super('SESSION_GONE', message, { retryable: true, cause });
  }
}

/** The lock was not granted within the wait time. You hold nothing, and the request is withdrawn. */
export class NotAcquiredError extends LockError {
  constructor(name: string, message = `${name} is held by others`) {
    super('NOT_ACQUIRED', message, { retryable: true });
  }
}

/** The session does not hold the object, or the token does not hold anything. */
export class NotHeldError extends LockError {
  constructor(message: string, options?: LockErrorOptions) {
    super('NOT_HELD', message, options);
  }
}

/** The name is in use for another kind of object, such as a semaphore instead of a mutex. */
export class KindMismatchError extends LockError {
  readonly kind: KindName;

  constructor(message: string, kind: KindName, options?: LockErrorOptions) {
    super('KIND_MISMATCH', message, { ...options, retryable: true });
    this.kind = kind;
  }
}

/** The barrier is in use with another size. Below cluster version 11, that also holds for a semaphore. */
export class SizeMismatchError extends LockError {
  readonly size: number;

  constructor(message: string, size: number, options?: LockErrorOptions) {
    super('SIZE_MISMATCH', message, { ...options, retryable: true });
    this.size = size;
  }
}

/** The session has the lock for reading. If it waited to write, it would wait for itself. */
export class UpgradeRefusedError extends LockError {
  constructor(message: string, options?: LockErrorOptions) {
    super('UPGRADE_REFUSED', message, options);
  }
}

/** The id of a session or request was used for something else before. */
export class RequestReusedError extends LockError {
  constructor(message: string, options?: LockErrorOptions) {
    super('REUSED', message, options);
  }
}

/** A quota of the namespace is used up, such as `sessions`. */
export class QuotaExceededError extends LockError {
  readonly quota: string;
  readonly limit: number;

  constructor(message: string, quota: string, limit: number, options?: LockErrorOptions) {
    super('QUOTA_EXCEEDED', message, { ...options, retryable: true });
    this.quota = quota;
    this.limit = limit;
  }
}

/** The request ended before its caller received the grant: its hold was released, or broken by an administrator. */
export class RequestEndedError extends LockError {
  /** How the request ended, such as `broken`. */
  readonly ending: string;

  constructor(message: string, ending: string, options?: LockErrorOptions) {
    super('ENDED', message, { ...options, retryable: true });
    this.ending = ending;
  }
}

/**
 * Why you do not hold something any more: its session has `expired`, or may have; an administrator has `broken` it; you
 * have `released` it; or its session or client was `closed`.
 */
export type LossCause = 'expired' | 'broken' | 'released' | 'closed';

/** You do not hold the lock any more, or cannot be sure that you do. This is the reason of `Lock.signal`. */
export class LockLostError extends LockError {
  readonly lock: string;
  readonly token: number;
  readonly why: LossCause;
  /** @internal The message states the outcome, so a command line adds no note about it. */
  readonly statesOutcome = true;

  constructor(lock: string, token: number, why: LossCause, cause?: unknown) {
    super('LOCK_LOST', `${lock} is not held any more: ${EXPLANATIONS[why]}`, {
      outcome: 'unknown',
      retryable: true,
      cause,
    });
    this.lock = lock;
    this.token = token;
    this.why = why;
  }
}

const EXPLANATIONS: Readonly<Record<LossCause, string>> = {
  expired: 'its session has expired, or may have',
  broken: 'an administrator has broken it',
  released: 'it was released',
  closed: 'its session was closed',
};

/** Whether the cluster could not be reached, or had no leader. */
export function isOutage(error: unknown): boolean {
  return error instanceof RaftError && OUTAGE_CODES.includes(error.code);
}

const OUTAGE_CODES: readonly string[] = ['DEADLINE_EXCEEDED', 'UNAVAILABLE', 'NOT_LEADER', 'LEADERSHIP_LOST'];

/** Converts an error of the lock service to its `LockError` class. Returns other errors unchanged. */
export function asLockError(error: unknown): unknown {
  if (!(error instanceof AppError)) return error;
  const { appCode, message, details: bytes } = error;
  const details = decodeMessage('details of an error', proto.ErrorDetails, bytes);
  const options = { outcome: error.outcome, cause: error };
  switch (appCode) {
    case 'SESSION_GONE':
      return new SessionExpiredError(message, error);
    case 'NOT_HELD':
      return new NotHeldError(message, options);
    case 'KIND_MISMATCH':
      return new KindMismatchError(message, kindOf(details.kind), options);
    case 'SIZE_MISMATCH':
      return new SizeMismatchError(message, details.size, options);
    case 'UPGRADE_REFUSED':
      return new UpgradeRefusedError(message, options);
    case 'REUSED':
      return new RequestReusedError(message, options);
    case 'QUOTA_EXCEEDED':
      return new QuotaExceededError(message, details.quota, details.limit, options);
    case 'ENDED':
      return new RequestEndedError(message, details.ending, options);
    default:
      return error;
  }
}

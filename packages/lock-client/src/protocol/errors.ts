import { decodeMessage } from '@lolraft/proto-kit';
import { AppError } from '@lolraft/raft-core';
import { proto } from '../codec/generated.js';

/** The `AppError` codes of the lock service. Only add to this list. */
export const LOCK_ERROR_CODES = [
  /** The session does not exist or has ended. */
  'SESSION_GONE',
  /** The session does not hold this; or nothing is held under this token. */
  'NOT_HELD',
  /** The object is of another kind (`kind` of the details) while it has holders or waiters. */
  'KIND_MISMATCH',
  /** The object is in use with a different number of permits or parties (`size` of the details). */
  'SIZE_MISMATCH',
  /** The session holds or awaits a read lock, so waiting for the write lock would deadlock. */
  'UPGRADE_REFUSED',
  /** The request id or session id was already used with different arguments. */
  'REUSED',
  /** `quota` and `limit` of the details identify the quota. */
  'QUOTA_EXCEEDED',
  /** The request has ended permanently. `ending` says how, and `token` is the token of its former hold. */
  'ENDED',
] as const;

export type LockErrorCode = (typeof LOCK_ERROR_CODES)[number];

/** How a request ended, in `ErrorDetails.ending`. */
export type RequestEnding = 'released' | 'cancelled' | 'broken' | 'left' | 'forgotten';

/** The code that an error of the lock service has; undefined if it is another error. */
export function lockErrorCode(error: unknown): LockErrorCode | undefined {
  return error instanceof AppError ? LOCK_ERROR_CODES.find((code) => code === error.appCode) : undefined;
}

/** The details of a lock service error; undefined if they are malformed. */
export function lockErrorDetails(error: AppError): proto.ErrorDetails | undefined {
  try {
    return decodeMessage('the details of an error', proto.ErrorDetails, error.details);
  } catch {
    return undefined;
  }
}

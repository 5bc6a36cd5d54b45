import { decodeMessage } from '@lolraft/proto-kit';
import { AppError } from '@lolraft/raft-core';
import { proto } from '../codec/generated.js';

/** The `AppError` codes of the lock service, which `LockFailureCode` describes. Only add to this list. */
export const LOCK_ERROR_CODES = [
  'SESSION_GONE',
  'NOT_HELD',
  'KIND_MISMATCH',
  'SIZE_MISMATCH',
  'UPGRADE_REFUSED',
  'REUSED',
  'QUOTA_EXCEEDED',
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

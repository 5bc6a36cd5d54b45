import type { LockErrorCode } from '@lolraft/lock-client';
import { kindName, lockErrorCode, lockErrorDetails } from '@lolraft/lock-client/internal';
import { AppError } from '@lolraft/raft-core';
import type { FailureBody } from '@lolraft/node';

const STATUS: Readonly<Record<LockErrorCode, number>> = {
  SESSION_GONE: 410,
  NOT_HELD: 409,
  KIND_MISMATCH: 409,
  SIZE_MISMATCH: 409,
  UPGRADE_REFUSED: 409,
  REUSED: 409,
  QUOTA_EXCEEDED: 429,
  ENDED: 409,
};

/** The HTTP status and body for a lock service error; undefined for any other error. */
export function lockFailure(error: unknown): { readonly status: number; readonly body: FailureBody } | undefined {
  const code = lockErrorCode(error);
  if (code === undefined || !(error instanceof AppError)) return undefined;
  const { message, outcome, retryable } = error;
  return { status: STATUS[code], body: { code, message, outcome, retryable, details: detailsOf(error) } };
}

function detailsOf(error: AppError): Record<string, unknown> {
  const { kind = 0, size, quota, limit, ending, token } = lockErrorDetails(error) ?? {};
  const all = { kind: kindName(kind), size, quota, limit, ending, token };
  return Object.fromEntries(
    Object.entries(all).filter(([, value]) => value !== undefined && value !== 0 && value !== ''),
  );
}

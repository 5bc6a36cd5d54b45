import { encodeMessage, type LockErrorCode, proto } from '@lolraft/lock-client';
import { kindNumber } from '@lolraft/lock-client/internal';
import { AppError, type Outcome } from '@lolraft/raft-core';
import type { Result } from '../../machine/index.js';

/** The results with which the state machine rejects a command. */
export type Rejection = Extract<
  Result,
  {
    readonly type:
      | 'sessionGone'
      | 'notHeld'
      | 'kindMismatch'
      | 'sizeMismatch'
      | 'upgradeRefused'
      | 'reused'
      | 'quotaExceeded'
      | 'ended';
  }
>;

function lockError(
  code: LockErrorCode,
  message: string,
  details: proto.ErrorDetails.$Properties = {},
  outcome: Outcome = 'not_applied',
): AppError {
  return new AppError(code, message, { outcome, details: encodeMessage(proto.ErrorDetails, details) });
}

/** Converts a rejection to the non-retryable error that the caller receives. */
export function rejectionError(result: Rejection): AppError {
  switch (result.type) {
    case 'sessionGone':
      // The outcome of earlier attempts is no longer known.
      return lockError('SESSION_GONE', 'the session does not exist, or has ended', {}, 'unknown');
    case 'notHeld':
      return lockError('NOT_HELD', 'the object is not held');
    case 'kindMismatch':
      return lockError('KIND_MISMATCH', `the object is in use with kind ${result.kind}`, {
        kind: kindNumber(result.kind),
      });
    case 'sizeMismatch':
      return lockError('SIZE_MISMATCH', `the object is in use with size ${result.size}`, { size: result.size });
    case 'upgradeRefused':
      return lockError('UPGRADE_REFUSED', 'the session holds the read lock: release it before you write');
    case 'reused':
      return lockError('REUSED', 'this request number or id is already used for something else');
    case 'quotaExceeded':
      return lockError('QUOTA_EXCEEDED', `the quota of ${result.limit} ${result.which} is reached`, {
        quota: result.which,
        limit: result.limit,
      });
    case 'ended': {
      const { how, token } = result;
      // A request that was withdrawn from the queue has had no effect.
      const outcome = how === 'cancelled' && token === 0 ? 'not_applied' : 'unknown';
      return lockError('ENDED', `this request is over: ${how}`, { ending: how, token }, outcome);
    }
  }
}

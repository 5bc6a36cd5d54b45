import type { Refusal } from '../../consensus/effects.js';
import { errorMessage } from '../../internal/error-message.js';
import { InternalError, InvalidArgumentError, NotLeaderError, OverloadedError, RaftError } from '../../model/errors.js';

/** Wraps an unexpected error as an `InternalError`, with `context` as the prefix of its message. */
export function asRaftError(error: unknown, context: string): RaftError {
  return error instanceof RaftError ? error : new InternalError(`${context}: ${errorMessage(error)}`, error);
}

/** The error for a call that consensus refused. `overload` is the message to use if a limit was reached. */
export function refusalError(refusal: Refusal, overload: string): RaftError {
  switch (refusal.reason) {
    case 'notLeader':
      return new NotLeaderError(refusal.leader);
    case 'transferring':
      return new OverloadedError('leadership is being handed over');
    case 'overloaded':
      return new OverloadedError(overload);
  }
}

/** The error for a command that the app rejected as invalid. */
export function commandRefused(error: unknown): RaftError {
  return error instanceof RaftError
    ? error
    : new RaftError('INVALID_ARGUMENT', `the command was refused: ${errorMessage(error)}`, { cause: error });
}

export function queryFailed(error: unknown): RaftError {
  return error instanceof RaftError
    ? error
    : new RaftError('APP_FAILED', `the query failed: ${errorMessage(error)}`, { cause: error });
}

/** The same error with the outcome `not_applied`, for a call that had no effect. */
export function notApplied(error: RaftError): RaftError {
  return error.outcome === 'not_applied'
    ? error
    : new RaftError(error.code, error.message, { outcome: 'not_applied', cause: error });
}

/** The same error with the outcome `unknown`, for a call that was appended. */
export function unknownOutcome(error: RaftError): RaftError {
  return error.outcome === 'unknown'
    ? error
    : new RaftError(error.code, error.message, { outcome: 'unknown', cause: error });
}

export function noSnapshots(): RaftError {
  return new InvalidArgumentError('this host cannot store snapshots: give it a snapshot store');
}

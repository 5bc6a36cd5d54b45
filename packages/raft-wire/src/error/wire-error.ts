import type { LeaderHint, Outcome } from '@lolraft/raft-core';
import {
  AppError,
  AppFailedError,
  AppliedResponseEvictedError,
  errorData,
  InvalidArgumentError,
  NotLeaderError,
  RaftError,
  type Grounds,
  groundsOf,
} from '@lolraft/raft-core/client/internal';
import { classOfCode } from './classes.js';

/** A serialized error: a plain value, the same on every transport. */
export interface WireError extends Grounds {
  /** Mostly one of `ErrorCode`; a newer build may know more. */
  readonly code: string;
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
  /** With `NOT_LEADER`, if a leader is known. */
  readonly leader: LeaderHint | undefined;
  /** With `APP_FAILED` and `RESPONSE_EVICTED`: the index of the entry. */
  readonly index: number | undefined;
  /** With `APP_ERROR`: the app's code and details. */
  readonly app?: { readonly code: string; readonly details: Uint8Array } | undefined;
  /** With `INVALID_ARGUMENT`: the session window, if the command exceeded it. */
  readonly sessionWindow?: number | undefined;
}

/** The syntax of an error code, known or not. */
export const CODE = /^[A-Z0-9_]{1,64}$/;

function hasIndex(error: RaftError): error is AppFailedError | AppliedResponseEvictedError {
  return error instanceof AppFailedError || error instanceof AppliedResponseEvictedError;
}

/**
 * Serializes an error for a caller. A `RaftError` keeps its code, message, outcome and hints. Any other error becomes
 * `INTERNAL` with a fixed message, to avoid leaking details. Stacks and causes are never sent.
 */
export function toWireError(error: unknown): WireError {
  if (!(error instanceof RaftError && CODE.test(error.code))) {
    const message = 'the node met an unexpected error; its log says more';
    return { code: 'INTERNAL', message, outcome: 'unknown', retryable: false, leader: undefined, index: undefined };
  }
  const { code, message, outcome, retryable } = error;
  const leader = error instanceof NotLeaderError ? error.leader : undefined;
  const index = hasIndex(error) ? error.index : undefined;
  const wire = { code, message, outcome, retryable, leader, index, ...groundsOf(error) };
  if (error instanceof AppError) return { ...wire, app: { code: error.appCode, details: error.details } };
  if (!(error instanceof InvalidArgumentError) || error.sessionWindow === undefined) return wire;
  return { ...wire, sessionWindow: error.sessionWindow };
}

/**
 * The inverse of `toWireError`. Returns an instance of the code's class, or of `RaftError` for an unknown code. The
 * stack is that of this call.
 */
export function fromWireError(wire: WireError): RaftError {
  const { code, message, outcome, retryable } = wire;
  const errorClass = classOfCode(code);
  // Run only the base constructor, because subclass constructors would build a new message.
  const error = Reflect.construct(RaftError, [code, message, { outcome, retryable }], errorClass) as RaftError;
  Object.assign(error, groundsOf(wire));
  if (error instanceof NotLeaderError) Object.assign(error, { leader: wire.leader });
  if (error instanceof AppError) {
    const { code: appCode, details } = wire.app ?? { code: 'UNSPECIFIED', details: new Uint8Array() };
    Object.assign(error, { appCode, details }, errorData(details));
  }
  if (hasIndex(error)) Object.assign(error, { index: wire.index ?? 0 });
  if (error instanceof InvalidArgumentError && wire.sessionWindow !== undefined)
    Object.assign(error, { sessionWindow: wire.sessionWindow });
  return error;
}

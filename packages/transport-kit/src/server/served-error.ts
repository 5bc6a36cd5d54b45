import { InternalError, OverloadedError, RaftError, UnavailableError, type ServiceResponse } from '@lolraft/raft-core';
import { mayHaveEffect } from '@lolraft/raft-core/internal';
import type { ServedCall } from './served-call.js';

/**
 * The error to send to the client. Anything but a `RaftError` is a bug in the handler, and its details are hidden.
 * @param onFault Receives such an error instead.
 */
export function toCallerError(
  error: unknown,
  call: ServedCall | undefined,
  onFault: (error: unknown) => void,
): RaftError {
  if (error instanceof RaftError) return error;
  // A cancelled handler may throw its own `AbortError`, which is not a bug.
  if (call?.isOver() !== true || !isAbort(error)) onFault(error);
  return new InternalError('the node met an unexpected error; its log says more', error);
}

/** A fault of a handler, for logs. */
export function describeFault(error: unknown): string {
  return `handling a call failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
}

/** The error for a response that cannot be sent. A write has been applied anyway, so its outcome is `unknown`. */
export function tooLarge(response: ServiceResponse, reason: string): RaftError {
  return mayHaveEffect(response) ? new UnavailableError(reason, 'unknown') : new OverloadedError(reason);
}

function isAbort(error: unknown): boolean {
  return error instanceof Error && error.name === 'AbortError';
}

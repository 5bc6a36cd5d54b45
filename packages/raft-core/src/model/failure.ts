import { type AnyReason, because, type Failure } from './reason.js';
import { readReleasedFailure } from './released-texts.js';

/** The plain data of an error or refusal. One without a reason may be from a released build, so its text is read. */
export function readFailure({ message, reason, facts, code }: Failure & { readonly code?: string }): Failure {
  if (reason !== undefined) return { message, reason, facts };
  const released = readReleasedFailure(message);
  const isDenied = code === 'UNAUTHENTICATED' || code === 'PERMISSION_DENIED';
  return released.reason === undefined && isDenied ? because('ACCESS_DENIED', released) : released;
}

export function hasReason(failure: Failure | undefined, ...reasons: readonly AnyReason[]): boolean {
  const reason = failure && readFailure(failure).reason;
  return reasons.some((each) => each === reason);
}

import { type AnyReason, because, type Failure } from './reason.js';

/** The messages that 0.3.0 sends without the reason `STARTING`. Read no other text: give a new message a reason. */
const STARTING_TEXT = /\bthe (host|node) is starting$/;

/** The plain data of an error or refusal. */
export function readFailure({ message, reason, facts, code }: Failure & { readonly code?: string }): Failure {
  if (reason !== undefined) return { message, reason, facts };
  if (STARTING_TEXT.test(message)) return because('STARTING', { message });
  const isDenied = code === 'UNAUTHENTICATED' || code === 'PERMISSION_DENIED';
  return isDenied ? because('ACCESS_DENIED', { message }) : { message };
}

export function hasReason(failure: Failure | undefined, ...reasons: readonly AnyReason[]): boolean {
  const reason = failure && readFailure(failure).reason;
  return reasons.some((each) => each === reason);
}

import { withAdvice } from '@lolraft/raft-client/internal';
import type { Outcome } from '@lolraft/raft-core';
import { printable, hasReason } from '@lolraft/raft-core/internal';
import { printableJson } from './printable-json.js';

/** An expected error, such as a `RaftError`. Its message is shown to the user without a stack trace. */
export interface UserFacingError extends Error {
  readonly code: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
  /** Whether the message says what was applied, so that it needs no note on an unknown outcome. */
  readonly statesOutcome?: boolean;
}

/** Whether the user can act on an error. Any other error is a bug. */
export function isUserFacing(error: unknown): error is UserFacingError {
  return (
    error instanceof Error &&
    'code' in error &&
    typeof error.code === 'string' &&
    'outcome' in error &&
    (error.outcome === 'not_applied' || error.outcome === 'unknown') &&
    'retryable' in error &&
    typeof error.retryable === 'boolean'
  );
}

/** Indents the further lines of a message, so that users' text cannot be mistaken for a line of the program. */
function indented(message: string): string {
  return message.split('\n').map(printable).join('\n  ');
}

/** Formats an error as text, or as one line of JSON. @param app The fields of an `AppError` to show too. */
export function describeFailure(
  program: string,
  error: UserFacingError,
  json: boolean,
  app?: { readonly appCode: string; readonly data: unknown },
): string {
  const { code, outcome, retryable } = error;
  const message =
    withAdvice(error) +
    (hasReason(error, 'UNKNOWN_CA') ? ". Pass the cluster's CA with --tls-ca, and check that it has not expired" : '');
  if (json) return printableJson({ error: { code, message, outcome, retryable, ...app } });
  const text = indented(app === undefined ? message : `${app.appCode}: ${message}`);
  const data = app?.data === undefined ? '' : ` ${printableJson(app.data)}`;
  const isInDoubt = outcome === 'unknown' && error.statesOutcome !== true;
  return `${program}: ${text}${data}${isInDoubt ? ' (it may have been applied all the same)' : ''}`;
}

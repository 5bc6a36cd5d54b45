// What a log of changes keeps of the input of a command. The rules, unless the app has `privateInputs: false`:
//
// 1. No entry has the input, or its length.
// 2. A message that the app has not written may quote the input, as those of schemas and of `JSON.parse` do. Entries,
//    spans and the responses that sessions store have a fixed text instead. Only the waiting caller gets the message.
// 3. The hash of an input with an idempotency key is salted with that key, which the log does not have.
import { AppError } from '@lolraft/raft-core';
import { bugError, FUNCTION_SUSPENDED, isUnexpected, LIMIT_EXCEEDED, VERSION_PENDING } from '../errors.js';
import type { Outcome } from '../machine/evaluate.js';
import { asStored } from '../machine/idempotency.js';
import type { Entry } from '../machine/messages.js';
import type { Tasks } from '../machine/tasks.js';

type Failure = Pick<AppError, 'appCode'> & { readonly data?: unknown };

/** Rule 2: whether a message may quote input. Time limits name only the function, and a slow call is often resent. */
export function mayQuoteInput(error: AppError): boolean {
  return isUnexpected(error) && error.appCode !== LIMIT_EXCEEDED && error.appCode !== FUNCTION_SUSPENDED;
}

/** Rule 2: the error with a fixed message. The paths of a schema's issues go too, as they may be keys of the input. */
export function withoutMessage({ appCode, data }: Failure, name: string): AppError {
  const message = `${name} has failed. The log keeps no message that may quote an input`;
  return bugError(appCode, message, { data: appCode === 'INVALID_INPUT' ? { issues: [] } : data });
}

/** The header of a prepared entry for the log. @param tasks those that the entry sees. */
export function loggedHeader(entry: Entry, tasks: Tasks, keepsInputs: boolean): Entry {
  if (entry.type !== 'command' || (entry.idempotency ?? entry.refusal) === undefined) return entry;
  const idempotency = entry.idempotency && asStored(entry.idempotency, tasks, entry.key);
  const { refusal } = entry;
  if (keepsInputs || refusal === undefined || refusal.appCode === VERSION_PENDING) return { ...entry, idempotency };
  const { appCode, message, data } = withoutMessage(refusal, entry.name);
  return { ...entry, idempotency, refusal: { appCode, message, data } };
}

/** The refusal of a prepared entry with its own message, unless an earlier call with its key gave another outcome. */
export function refusalOf(prepared: Entry, outcome: Outcome): AppError | undefined {
  if (prepared.type !== 'command' || prepared.refusal === undefined) return undefined;
  const { appCode, message, data } = prepared.refusal;
  return outcome instanceof AppError && outcome.appCode === appCode
    ? new AppError(appCode, message, { data })
    : undefined;
}

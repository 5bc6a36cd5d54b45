import type { AppErrorOptions } from '@lolraft/raft-core';
import { AppError, errorData } from '@lolraft/raft-core/client/internal';

/** The error code of a call that has to wait for a deploy. A client retries such a call until its timeout. */
export const VERSION_PENDING = 'VERSION_PENDING';

/** The error code of a call that has not run, because the guard refuses it for a while. See `Incidents`. */
export const FUNCTION_SUSPENDED = 'FUNCTION_SUSPENDED';
export const LIMIT_EXCEEDED = 'TIME_LIMIT_EXCEEDED';

/** @limit Characters of an error message. A longer one is cut, because it is stored and sent. */
const MAX_MESSAGE = 2_000;
/** Characters of a stack after a message that is cut. */
const MAX_FRAMES = 8_000;

export function versionPending(message: string, options?: AppErrorOptions): AppError {
  return new AppError(VERSION_PENDING, message, options);
}

export function migrating(
  { version, replicate }: { readonly version: number; readonly replicate?: string | undefined },
  options?: AppErrorOptions,
): AppError {
  const what = replicate === undefined ? `migrating to version ${version}` : 'ending its log of calls';
  return versionPending(`the cluster is ${what}`, options);
}

/** The error for code that cannot apply this log. The node stops, because it would otherwise diverge. */
export function wrongCode(message: string): AppError {
  return new AppError('WRONG_CODE', message);
}

/** The errors of `bugError`. Codes would not do: an app may use one, such as `INVALID_VALUE`, for its own refusals. */
const unexpected = new WeakSet<AppError>();

/** An error that lol raises for a bug in a command or query. */
export function bugError(appCode: string, message: string, options?: AppErrorOptions): AppError {
  const error = new AppError(appCode, message, options);
  unexpected.add(error);
  return error;
}

/** Whether a thrown value, or its `callerError`, is anything else than the app's own `AppError`. */
export function isUnexpected(error: unknown): boolean {
  return !(error instanceof AppError) || unexpected.has(error) || /^(SQLITE_|SQL_REFUSED$)/.test(error.appCode);
}

/** The error for a value that the codec cannot restore, or that is too large. */
export function invalidValue(message: string): AppError {
  return bugError('INVALID_VALUE', message);
}

/** The message of anything that was thrown. Never throws. */
export function errorMessage(error: unknown): string {
  try {
    const message = (error as { readonly message?: unknown } | null | undefined)?.message;
    return (typeof message === 'string' ? message : String(error)).slice(0, MAX_MESSAGE);
  } catch {
    return 'a value that has no text was thrown';
  }
}

/** The stack of an error for the log, or its message. A long message is cut. Never throws. */
export function errorStack(error: unknown): string {
  try {
    const stack = error instanceof Error ? error.stack : undefined;
    if (typeof stack !== 'string') return errorMessage(error);
    if (stack.length <= MAX_MESSAGE + MAX_FRAMES) return stack;
    // A library may have changed the message since the stack was made, so the frames are found from the end.
    return `${stack.slice(0, MAX_MESSAGE)}...${/\n +at .*/s.exec(stack.slice(-MAX_FRAMES))?.[0] ?? ''}`;
  } catch {
    return errorMessage(error);
  }
}

/** The lines of a stack after its message, each with a line feed before it. */
export function stackFrames(error: unknown): string {
  return /\n +at .*/s.exec(errorStack(error))?.[0] ?? '';
}

/**
 * The error that the caller gets if a command or query throws. The outcome is always `not_applied`, whatever the
 * thrown error says, because the state has not changed.
 */
export function callerError(error: unknown, code: 'COMMAND_FAILED' | 'QUERY_FAILED'): AppError {
  try {
    if (!(error instanceof AppError)) return bugError(code, errorMessage(error));
    // The data is not taken from `error.data`, because a subclass may keep a private value there.
    const parts = [error.appCode, errorMessage(error), errorData(error.details)] as const;
    return isUnexpected(error) ? bugError(...parts) : new AppError(...parts);
  } catch (invalid) {
    // A subclass may have replaced the code by an invalid one.
    return bugError(code, `${errorMessage(error)} (${errorMessage(invalid)})`);
  }
}

/** Whether the engine raised the error, which means a bug in the app and not a refusal. */
export function isBug(error: unknown): boolean {
  return [TypeError, ReferenceError, RangeError, SyntaxError].some((type) => error instanceof type);
}

/**
 * Returns the result of a function that must be synchronous.
 * @throws {AppError} `ASYNC_FUNCTION` if it is a promise.
 */
export function synchronous<T>(result: T, what: string, name: string): Exclude<T, PromiseLike<unknown>> {
  const promise = result as Partial<PromiseLike<unknown>> | null | undefined;
  if (typeof promise?.then !== 'function') return result as Exclude<T, PromiseLike<unknown>>;
  // A statement of Drizzle has `then` too, which would run it.
  if ('toSQL' in promise)
    throw bugError(
      'ASYNC_FUNCTION',
      `${what} ${name} returned a statement that has not run: end it with run(), get(), all() or sync()`,
    );
  // The caller gets the error below. Without a handler, a rejection would end the process.
  promise.then(undefined, () => undefined);
  throw bugError('ASYNC_FUNCTION', `${what} ${name} returned a promise: it must be synchronous`);
}

/** The error for a caller whose code is older than the cluster's. @param code names the cluster's code. */
export function unknownFunction(kind: 'command' | 'query', name: string, code: string): AppError {
  const message = `the cluster runs ${code}, which has no ${kind} ${name.slice(0, 128)}: update the client`;
  return new AppError(`UNKNOWN_${kind.toUpperCase()}`, message);
}

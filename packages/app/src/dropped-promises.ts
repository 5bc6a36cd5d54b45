// Commands and migrations are synchronous. One that drops a promise, as Drizzle's `execute()` returns it, does not get
// its error, and the unhandled rejection would end all members at once.
// The leader of a log of changes uses `CommandPromises` for commands. For all other calls,
// `handlePromises` covers any error of a promise that a call creates. It cannot see one that a timer or a continuation
// creates later, so `warnIfUnhandled` covers lol's own errors in those.
// Deno does not export `promiseHooks` by name, and such an import would keep all of `lolraft` from loading there.
import { AsyncLocalStorage } from 'node:async_hooks';
import v8 from 'node:v8';
import { type AppError, printable, RaftError } from '@lolraft/raft-core/client/internal';
import { bugError, errorMessage, errorStack } from './errors.js';

export const PROMISE_ADVICE = 'use no promise, and end a statement of Drizzle with run(), not execute() or then()';

type OnCreated = (promise: Promise<unknown>, parent: Promise<unknown> | undefined) => void;

/** Receives the new promises while a function of the app runs. */
let onCreated: OnCreated | undefined;
let isHooked = false;

/** Switching the hook is slow, so all calls of a synchronous batch share it. */
function hookUntilNextMicrotask(): void {
  const stop = v8.promiseHooks.onInit((promise, parent) => onCreated?.(promise, parent)) as () => void;
  void Promise.resolve().then(() => {
    isHooked = false;
    stop();
  });
  isHooked = true;
}

/** Requires the promise hook, or each command fails, and the watchdog, or one may hang its node. @throws {RaftError} */
export function checkRuntime(): void {
  try {
    if (process.versions['deno'] !== undefined) throw new Error('Deno cannot limit their time');
    if (!isHooked) hookUntilNextMicrotask();
  } catch (cause) {
    const message = `this runtime cannot run the commands of an app (${errorMessage(cause)}): start the node with Node.js`;
    throw new RaftError('INVALID_ARGUMENT', message, { cause });
  }
}

/** Calls `run`, and handles the rejections of all promises that it creates. @param promises receives them. */
export function handlePromises<T>(
  run: () => T,
  onRejected: (error: unknown) => void,
  promises: Promise<unknown>[] = [],
): T {
  try {
    return observePromises(run, (promise) => void promises.push(promise));
  } finally {
    if (promises.length > 0)
      observePromises(() => {
        // Unlike a direct `catch`, `Promise.resolve` cannot throw for a subclass of Promise.
        for (const promise of promises) void Promise.resolve(promise).catch(onRejected);
      }, undefined);
  }
}

/** Calls `run`, and passes each promise that it creates to `listener`. */
export function observePromises<T>(run: () => T, listener: OnCreated | undefined): T {
  if (!isHooked) hookUntilNextMicrotask();
  const outer = onCreated;
  onCreated = listener;
  try {
    return run();
  } finally {
    onCreated = outer;
  }
}

/** The real `setImmediate`. A test cluster replaces the global one during a command, to forbid it to the app. */
const inNextTurn = globalThis.setImmediate;
const marked = new WeakSet<Error>();
let isListening = false;

/**
 * Reports an error for the app as a warning, if nothing handles it in this turn of the event loop. A command or query
 * can use its state in a timeout, or in a promise that it drops, also one created later. That would end the process.
 * @returns the error.
 */
export function warnIfUnhandled<E>(error: E): E {
  if (error instanceof Error) marked.add(error);
  if (!isListening) listen();
  return error;
}

export const LATE_ADVICE = 'make the helper synchronous, and emit an effect for later work';

/** Learns of each use of a command's state or context after its end, even if the app catches the error. */
export interface LateUseListener {
  onLateUse(error: AppError): void;
}

/** All calls share one database object, so only the asynchronous context names the command that uses it late. */
export const databaseUser = new AsyncLocalStorage<LateUseListener>();

/**
 * The error for a use of the state or the context after its call. Only a command of a log of changes has a listener,
 * and gets the advice: one in a log of calls may have stored the message, so a replay needs the same text.
 */
export function lateUse(message: string, listener = databaseUser.getStore()): AppError {
  const advice = listener === undefined ? '' : `: ${LATE_ADVICE}`;
  const error = warnIfUnhandled(bugError('OUTSIDE_COMMAND', message + advice));
  listener?.onLateUse(error);
  return error;
}

function isMarked(error: unknown): boolean {
  return error instanceof Error && (marked.has(error) || marked.has(error.cause as Error));
}

function listen(): void {
  const others: Error[] = [];
  const onUnhandled = (reason: unknown): void => {
    if (isMarked(reason))
      process.emitWarning(
        `a promise of the app has failed, and no caller got its error (${printable(errorMessage(reason))}): ` +
          'use the state only synchronously, and end a statement of Drizzle with run(), get() or all()',
        { code: 'DROPPED_PROMISE' },
      );
    else if (process.listenerCount('unhandledRejection') === 1) others.push(reason as Error);
  };
  // Node looks for a listener right after this event, so all other exceptions end the process as usual.
  const onUncaught = (error: unknown): void => {
    if (isMarked(error)) process.once('uncaughtException', warnOfCallback);
  };
  isListening = true;
  process.on('uncaughtExceptionMonitor', onUncaught);
  process.on('unhandledRejection', onUnhandled);
  inNextTurn(() => {
    isListening = false;
    process.off('uncaughtExceptionMonitor', onUncaught);
    process.off('unhandledRejection', onUnhandled);
    // Node handles all other rejections as its flags say.
    for (const reason of others) void Promise.reject(reason);
  });
}

function warnOfCallback(error: Error): void {
  const advice = 'use the state only synchronously, and after() of the context for later work';
  process.emitWarning(`a callback of the app has failed: ${advice}. ${printable(errorStack(error))}`, {
    code: 'LATE_CALLBACK',
  });
}

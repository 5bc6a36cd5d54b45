import { errorMessage } from './errors.js';

/** A test cluster replaces the global function during a command, to forbid it to the app. */
const inNextTurn = globalThis.setImmediate;
const marked = new WeakSet<Error>();
let isListening = false;

/**
 * Reports an error for the app as a warning, if it becomes an unhandled rejection in this turn of the event loop. A
 * command can use its state in a promise that it drops, as Drizzle's `execute()` does. Node would then end all nodes.
 * @returns the error.
 */
export function warnIfUnhandled<E>(error: E): E {
  if (error instanceof Error) marked.add(error);
  if (!isListening) listen();
  return error;
}

function isMarked(error: unknown): boolean {
  return error instanceof Error && marked.has(error);
}

function listen(): void {
  const others: unknown[] = [];
  const onUnhandled = (reason: unknown): void => {
    if (isMarked(reason) || (reason instanceof Error && isMarked(reason.cause)))
      process.emitWarning(
        `a promise of the app has failed, and no caller got its error (${errorMessage(reason)}): ` +
          'use no promise in a command, and end a statement of Drizzle with run(), not execute() or then()',
        { code: 'PROMISE_IN_COMMAND' },
      );
    else if (process.listenerCount('unhandledRejection') === 1) others.push(reason);
  };
  isListening = true;
  process.on('unhandledRejection', onUnhandled);
  inNextTurn(() => {
    isListening = false;
    process.off('unhandledRejection', onUnhandled);
    // Node handles all other rejections as its flags say.
    for (const reason of others) void Promise.reject(reason);
  });
}

import { errorMessage } from './errors.js';

/** A test cluster replaces the global function during a command, to forbid it to the app. */
const inNextTurn = globalThis.setImmediate;
const marked = new WeakSet<Error>();
let isListening = false;

/**
 * Reports an error for the app as a warning, if it becomes an unhandled rejection in this turn of the event loop. A
 * command or query can use its state in a promise that it drops, also one created later. That would end the process.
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
  const others: Error[] = [];
  const onUnhandled = (reason: unknown): void => {
    if (isMarked(reason) || (reason instanceof Error && isMarked(reason.cause)))
      process.emitWarning(
        `a promise of the app has failed, and no caller got its error (${errorMessage(reason)}): ` +
          'use the state only synchronously, and end a statement of Drizzle with run(), get() or all()',
        { code: 'DROPPED_PROMISE' },
      );
    else if (process.listenerCount('unhandledRejection') === 1) others.push(reason as Error);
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

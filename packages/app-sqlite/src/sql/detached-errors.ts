import { errorMessage } from '@lolraft/raft-core/internal';

/** A test cluster replaces the global function during a command, to forbid it to the app. */
const inNextTurn = setImmediate;
/** The errors that statements have thrown in this turn of the event loop. */
const thrown = new Set<unknown>();

/**
 * Reports the error of a statement as a warning, if it becomes an unhandled rejection in this turn. A command can run a
 * statement in a promise that it drops, as Drizzle's `execute()` does. Node would then end every member at once.
 */
export function warnIfUnhandled<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    remember(error);
    throw error;
  }
}

function remember(error: unknown): void {
  if (thrown.size === 0) {
    process.on('unhandledRejection', onUnhandled);
    inNextTurn(() => {
      thrown.clear();
      process.off('unhandledRejection', onUnhandled);
    });
  }
  thrown.add(error);
}

function onUnhandled(reason: unknown): void {
  if (thrown.has(reason) || (reason instanceof Error && thrown.has(reason.cause)))
    process.emitWarning(
      `a statement failed in a promise, and its caller did not get the error (${errorMessage(reason)}): ` +
        'use no promise in a command, and end a statement of Drizzle with run(), not execute()',
      { code: 'SQL_IN_PROMISE' },
    );
  // Without this listener, Node would have thrown it.
  else if (process.listenerCount('unhandledRejection') === 1) throw reason;
}

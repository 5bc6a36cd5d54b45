// Commands and migrations are synchronous. One that drops a promise, as Drizzle's `execute()` returns it, does not get
// its error, and the unhandled rejection would end all members at once.
import { promiseHooks } from 'node:v8';

export const PROMISE_ADVICE = 'use no promise, and end a statement of Drizzle with run(), not execute() or then()';

/** Calls `run`, and handles the rejections of all promises that it creates. @param promises receives them. */
export function handlePromises<T>(
  run: () => T,
  onRejected: (error: unknown) => void,
  promises: Promise<unknown>[] = [],
): T {
  const stop = promiseHooks.onInit((promise) => void promises.push(promise)) as () => void;
  try {
    return run();
  } finally {
    stop();
    // Unlike `catch`, this cannot throw for a subclass of Promise.
    for (const promise of promises) Promise.resolve(promise).catch(onRejected);
  }
}

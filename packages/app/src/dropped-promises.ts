// Commands and migrations are synchronous. One that drops a promise, as Drizzle's `execute()` returns it, does not get
// its error, and the unhandled rejection would end all members at once.
import { promiseHooks } from 'node:v8';

export const PROMISE_ADVICE = 'use no promise, and end a statement of Drizzle with run(), not execute() or then()';

/** Receives the new promises while a function of the app runs. */
let created: Promise<unknown>[] | undefined;
let isHooked = false;

/** Switching the hook is slow, so all calls of a synchronous batch share it. */
function hookUntilNextMicrotask(): void {
  const stop = promiseHooks.onInit((promise) => void created?.push(promise)) as () => void;
  void Promise.resolve().then(() => {
    isHooked = false;
    stop();
  });
  isHooked = true;
}

/** Calls `run`, and handles the rejections of all promises that it creates. @param promises receives them. */
export function handlePromises<T>(
  run: () => T,
  onRejected: (error: unknown) => void,
  promises: Promise<unknown>[] = [],
): T {
  if (!isHooked) hookUntilNextMicrotask();
  const outer = created;
  created = promises;
  try {
    return run();
  } finally {
    created = outer;
    // Unlike `catch`, this cannot throw for a subclass of Promise.
    for (const promise of promises) Promise.resolve(promise).catch(onRejected);
  }
}

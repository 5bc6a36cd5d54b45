// Commands and migrations are synchronous. One that drops a promise, as Drizzle's `execute()` returns it, does not get
// its error, and the unhandled rejection would end all members at once.
import { promiseHooks } from 'node:v8';
import type { MigrationStep } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';

export const PROMISE_ADVICE = 'use no promise, and end a statement of Drizzle with run(), not execute() or then()';

/** Handles the rejections of all promises that are created until the result is called. That returns their number. */
export function handlePromises(onRejected: (error: unknown) => void): () => number {
  const promises: Promise<unknown>[] = [];
  const stop = promiseHooks.onInit((promise) => void promises.push(promise)) as () => void;
  return () => {
    stop();
    for (const promise of promises) promise.catch(onRejected);
    return promises.length;
  };
}

/**
 * Lets the trial of a migration fail if it creates a promise. An entry must not fail for that, because a logger may
 * create one on only some nodes.
 */
export function checkedStep(
  { app, run }: MigrationStep,
  isTrial: boolean,
  onRejected: (error: unknown) => void,
): MigrationStep {
  return {
    app,
    run(database) {
      const stop = handlePromises(onRejected);
      let promises: number;
      try {
        run(database);
      } finally {
        promises = stop();
      }
      if (isTrial && promises > 0)
        throw new AppError('ASYNC_FUNCTION', `migrate of ${app.name} created a promise: ${PROMISE_ADVICE}`);
    },
  };
}

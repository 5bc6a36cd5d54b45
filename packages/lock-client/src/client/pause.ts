import { AbortedError, type Clock, waitFor } from '@lolraft/raft-core';
import { backoff } from '@lolraft/raft-core/internal';

const BACKOFF = { min: 20, max: 1_000 };

/** Waits before a retry, with exponential backoff up to a second and jitter. Resolves early if `signal` fires. */
export function pause(clock: Clock, failures: number, signal: AbortSignal | undefined): Promise<void> {
  const delay = backoff(BACKOFF, failures + 1, () => clock.random());
  return waitFor(clock, delay, signal);
}

/**
 * Waits for a task. An abort ends the wait but not the task.
 * @throws {AbortedError} if the signal fires first.
 */
export async function unlessAborted<T>(task: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return task;
  const aborted = (): AbortedError => new AbortedError('not_applied', signal.reason);
  if (signal.aborted) throw aborted();
  return new Promise((resolve, reject) => {
    const onAbort = (): void => {
      reject(aborted());
    };
    signal.addEventListener('abort', onAbort, { once: true });
    task.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}

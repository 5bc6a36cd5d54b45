import { AbortedError } from '../model/errors.js';

/**
 * Aborts the controllers with the reason of `signal` when that aborts, or at once if it already has.
 * @returns A function that removes the link.
 */
export function linkSignal(signal: AbortSignal | undefined, ...controllers: AbortController[]): () => void {
  const onAbort = (): void => {
    for (const controller of controllers) controller.abort(signal?.reason);
  };
  if (signal?.aborted === true) onAbort();
  else signal?.addEventListener('abort', onAbort, { once: true });
  return () => signal?.removeEventListener('abort', onAbort);
}

/**
 * Waits for a promise. An abort ends the wait, but not the work behind the promise.
 * @throws {AbortedError} with the outcome `not_applied`, if the signal aborts first.
 */
export function raceAbort<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return promise;
  return new Promise((resolve, reject) => {
    const onAbort = (): void => reject(new AbortedError('not_applied', signal.reason));
    if (signal.aborted) onAbort();
    else signal.addEventListener('abort', onAbort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}

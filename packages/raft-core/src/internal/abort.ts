import { AbortedError } from '../model/errors.js';

/**
 * Calls `listener` once when `signal` aborts. If it already has, the call is synchronous, so a listener that uses the
 * returned function needs a check of the signal first.
 * @returns A function that removes the listener.
 */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): () => void {
  if (signal?.aborted === true) listener();
  else signal?.addEventListener('abort', listener, { once: true });
  return () => signal?.removeEventListener('abort', listener);
}

/**
 * Aborts the controllers with the reason of `signal` when that aborts, or at once if it already has.
 * @returns A function that removes the link.
 */
export function linkSignal(signal: AbortSignal | undefined, ...controllers: AbortController[]): () => void {
  return onAbort(signal, () => {
    for (const controller of controllers) controller.abort(signal?.reason);
  });
}

/**
 * Waits for a promise. An abort ends the wait, but not the work behind the promise.
 * @throws {AbortedError} with the outcome `not_applied`, if the signal aborts first.
 */
export function raceAbort<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return promise;
  return new Promise((resolve, reject) => {
    const stopListening = onAbort(signal, () => reject(new AbortedError('not_applied', signal.reason)));
    promise.then(resolve, reject).finally(stopListening);
  });
}

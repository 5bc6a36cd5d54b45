import { onAbort } from '../../internal/abort.js';
import { AbortedError } from '../../model/errors.js';

/**
 * Yields the items of `source` until `signal` aborts. On abort it closes the source without waiting for a pending
 * `next`.
 * @param errorOf Builds the error to throw from the abort reason.
 * @throws {AbortedError} by default.
 */
export async function* abortable<T>(
  source: AsyncIterable<T>,
  signal: AbortSignal | undefined,
  errorOf: (reason: unknown) => Error = (reason) => new AbortedError('not_applied', reason),
): AsyncGenerator<T, void, undefined> {
  const iterator = source[Symbol.asyncIterator]();
  let isWaiting = false;
  /** Rejects the wait for the pending `next`. */
  let cancelWait = (): void => undefined;
  // One listener for all items: adding a listener costs more than most items do.
  const stopListening = onAbort(signal, () => cancelWait());
  try {
    for (;;) {
      if (signal?.aborted === true) throw errorOf(signal.reason);
      isWaiting = true;
      const step = iterator.next();
      const next = await (signal === undefined
        ? step
        : new Promise<IteratorResult<T>>((resolve, reject) => {
            cancelWait = () => {
              reject(errorOf(signal.reason));
            };
            step.then(resolve, reject);
          }));
      isWaiting = false;
      if (next.done === true) return;
      yield next.value;
    }
  } finally {
    stopListening();
    const closing = iterator.return?.();
    if (!isWaiting) await closing;
    else closing?.catch(() => undefined);
  }
}

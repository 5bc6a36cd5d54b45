import { RaftError, UnavailableError } from '../../model/errors.js';
import { hasReason } from '../../model/failure.js';
import { because } from '../../model/reason.js';
import type { ResponseEnd } from '../../ports/transport.js';

/** A starting host may be about to create the group. Clients retry `UNAVAILABLE`, but not `GROUP_NOT_FOUND`. */
function asRetryable<E>(error: E): E | UnavailableError {
  const lacksGroup =
    error instanceof RaftError && error.code === 'GROUP_NOT_FOUND' && !hasReason(error, 'GROUP_DELETED');
  return lacksGroup ? because('STARTING', new UnavailableError('the host is starting', 'not_applied')) : error;
}

/** Wraps the end of a call that a starting host has received. */
export function callWhileStarting(end: ResponseEnd): ResponseEnd {
  return { resolve: (response) => end.resolve(response), reject: (error) => end.reject(asRetryable(error)) };
}

/** Opens a stream that a starting host has received. No generator, whose `return` would wait for the next item. */
export function streamWhileStarting<T>(open: () => AsyncIterable<T>): AsyncIterable<T> {
  let source: AsyncIterator<T> | undefined;
  const iterator: AsyncIterator<T> = {
    async next() {
      try {
        source ??= open()[Symbol.asyncIterator]();
        return await source.next();
      } catch (error) {
        throw asRetryable(error);
      }
    },
    return: async () => (await source?.return?.()) ?? { done: true, value: undefined },
  };
  return { [Symbol.asyncIterator]: () => iterator };
}

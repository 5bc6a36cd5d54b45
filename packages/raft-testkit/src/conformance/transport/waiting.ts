import { check } from '../checks.js';

/** The error that a promise is rejected with. */
export async function rejection(what: string, promise: Promise<unknown>): Promise<Error> {
  try {
    await promise;
  } catch (error) {
    check(error instanceof Error, `${what}: it was rejected with a value that is not an Error`);
    return error;
  }
  throw new Error(`${what}: it was not rejected`);
}

/** Marks a promise that is awaited later as handled, so that an early failure is no unhandled rejection. */
export function markHandled<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}

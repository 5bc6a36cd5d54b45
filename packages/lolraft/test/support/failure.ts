import { expect } from 'chai';

/** The error with which a promise rejects. It must be of this class. */
export async function failure<E>(promise: Promise<unknown>, type: abstract new (...rest: never) => E): Promise<E> {
  const error = await promise.then(
    () => expect.fail('the call has succeeded'),
    (thrown: unknown) => thrown,
  );
  if (!(error instanceof type)) throw error;
  return error;
}

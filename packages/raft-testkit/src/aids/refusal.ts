import { RaftError, type ErrorCode } from '@lolraft/raft-core';

/**
 * Returns the error that `promise` rejects with.
 * @throws if the promise resolves, or the error is not a `RaftError` with this code and a message.
 */
export async function refusal(promise: Promise<unknown>, code: ErrorCode, what = 'a call'): Promise<RaftError> {
  const error = await promise.then(
    () => undefined,
    (caught: unknown) => caught,
  );
  if (error === undefined) throw new Error(`${what}: expected ${code}, but it succeeded`);
  if (!(error instanceof Error)) throw new Error(`${what}: expected ${code}, got a value that is not an Error`);
  if (!(error instanceof RaftError) || error.code !== code)
    throw new Error(`${what}: expected ${code}, got ${error.stack ?? ''}`);
  if (error.message.length === 0) throw new Error(`${what}: an error without a message`);
  return error;
}

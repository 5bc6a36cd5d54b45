import type { AppError } from 'lolraft';

/** The code and the message. */
export function failure(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'no failure',
    (error: unknown) => `${(error as AppError).appCode} ${(error as AppError).message}`,
  );
}

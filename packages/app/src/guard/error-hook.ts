import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorStack } from '../errors.js';

/** The code of the app in which an unexpected error has occurred. */
export interface FailedCall {
  readonly kind: 'command' | 'query' | 'effect' | 'cron' | 'lead' | 'migration';
  readonly name: string;
  /** The index of a command's entry, or of the last entry that the node had applied. */
  readonly index: number | undefined;
}

/** The option of `start`, `hostApp` and `hostShardedApp` for an error tracker. */
export interface ErrorHookOptions {
  /**
   * For a declared app: gets each error of its code, on one node, unless a command or query has thrown an `AppError` of
   * its own. Default: errors are only logged.
   */
  readonly onError?: ((error: unknown, call: FailedCall) => unknown) | undefined;
}

/** Never throws. */
export type ErrorHook = (error: unknown, call: FailedCall) => void;

/** The hook runs later, because the failed call may still have its transaction. @throws {InvalidArgumentError} */
export function errorHook(onError: ErrorHookOptions['onError'], log: (line: string) => void): ErrorHook | undefined {
  if (onError === undefined) return undefined;
  if (typeof onError !== 'function') throw new InvalidArgumentError('onError must be a function');
  return (error, call) => {
    Promise.resolve()
      .then(() => onError(error, call))
      .catch((thrown: unknown) => log(`onError has failed: ${errorStack(thrown)}`));
  };
}

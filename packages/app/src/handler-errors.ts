import { checkOptionNames } from '@lolraft/raft-core/client/internal';

/** Throw it from the handler of an effect or from a cron job to give up: the task fails without another attempt. */
export class PermanentError extends Error {
  override readonly name = 'PermanentError';
  readonly code = 'PERMANENT';
}

/** Throw it from the handler of an effect or from a cron job to choose the next delay. It counts as an attempt. */
export class RetryAfterError extends Error {
  override readonly name = 'RetryAfterError';
  readonly code = 'RETRY_AFTER';
  /** Milliseconds until the next attempt, at most a year. `NaN`, as of a missing header, means the usual delay. */
  readonly delay: number;

  constructor(message: string, delay: number, options: { readonly cause?: unknown } = {}) {
    checkOptionNames('RetryAfterError', options, { cause: true }, { only: true });
    super(message, options);
    this.delay = delay;
  }
}

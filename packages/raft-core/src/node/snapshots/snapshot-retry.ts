import { backoff } from '../../internal/backoff.js';
import { errorMessage } from '../../internal/error-message.js';
import type { CompactionOptions } from './compaction-options.js';
import type { SnapshotDeps } from './deps.js';

/** Consecutive failures. Exports count their own: a disk with no space for a copy must not delay checkpoints. */
export interface SnapshotRetry {
  readonly failures: number;
  /** The error message of the last attempt. */
  readonly failure: string | undefined;
  /** No attempt begins before this time, unless a caller requests it. */
  readonly at: number;
}

export const NO_RETRY: SnapshotRetry = { failures: 0, failure: undefined, at: -Infinity };

/** Adds a failure, and extends the backoff. */
export function nextRetry(
  { clock }: SnapshotDeps,
  previous: SnapshotRetry,
  error: unknown,
  { retryMin: min, retryMax: max }: Pick<CompactionOptions, 'retryMin' | 'retryMax'>,
): SnapshotRetry {
  const failures = previous.failures + 1;
  return { failures, failure: errorMessage(error), at: clock.now() + backoff({ min, max }, failures) };
}

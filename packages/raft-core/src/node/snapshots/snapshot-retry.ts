import { backoff } from '../../internal/backoff.js';
import { errorMessage } from '../../internal/error-message.js';
import { StorageFullError } from '../../model/errors.js';
import type { CompactionOptions } from './compaction-options.js';
import type { SnapshotDeps } from './deps.js';

/** An operator who frees space waits for the next attempt, so that backoff ends at this multiple of `retryMin`. */
const MAX_FULL_BACKOFF = 8;
/** An attempt fills the disk again, so the backoff may still grow to this multiple of its duration. */
const FULL_PAUSE_FACTOR = 10;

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
  { error, begun }: { readonly error: unknown; readonly begun: number },
  { retryMin: min, retryMax }: Pick<CompactionOptions, 'retryMin' | 'retryMax'>,
): SnapshotRetry {
  const failures = previous.failures + 1;
  const maxIfFull = Math.max(MAX_FULL_BACKOFF * min, FULL_PAUSE_FACTOR * (clock.now() - begun));
  const max = error instanceof StorageFullError ? Math.min(retryMax, maxIfFull) : retryMax;
  return { failures, failure: errorMessage(error), at: clock.now() + backoff({ min, max }, failures) };
}

import type { Clock } from '@lolraft/raft-core';
import { backoff, waitFor } from '@lolraft/raft-core/internal';

const BACKOFF = { min: 20, max: 1_000 };

/** Waits before a retry, with exponential backoff up to a second and jitter. Resolves early if `signal` fires. */
export function pause(clock: Clock, failures: number, signal: AbortSignal | undefined): Promise<void> {
  const delay = backoff(BACKOFF, failures + 1, () => clock.random());
  return waitFor(clock, delay, signal);
}

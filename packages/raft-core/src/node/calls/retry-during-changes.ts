import { backoff } from '../../internal/backoff.js';
import { RaftError } from '../../model/errors.js';
import type { Clock } from '../../ports/clock.js';
import { waitFor } from '../wait-for.js';
import { errorBeforeStart } from './bounded-call.js';
import type { CallerOptions } from './call-options.js';

/** Milliseconds between attempts while another change is under way. */
const RETRY = { min: 10, max: 500 };

/** The caller's options, with the time that is left at each use. */
export function countDown(clock: Clock, { signal, timeout, credential }: CallerOptions): () => CallerOptions {
  const start = clock.now();
  return () => ({ signal, credential, timeout: timeout && timeout - (clock.now() - start) });
}

/** Repeats `attempt` while another change is under way, until the caller gives up. */
export async function retryDuringChanges<T>(
  clock: Clock,
  caller: CallerOptions,
  attempt: (remaining: CallerOptions) => Promise<T>,
): Promise<T> {
  const remaining = countDown(clock, caller);
  for (let attempts = 1; ; attempts++) {
    const ended = errorBeforeStart(remaining());
    if (ended !== undefined) throw ended;
    try {
      return await attempt(remaining());
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'CHANGE_IN_PROGRESS') throw error;
    }
    const pause = backoff(RETRY, attempts, () => clock.random());
    await waitFor(clock, Math.min(pause, remaining().timeout ?? pause), caller.signal);
  }
}

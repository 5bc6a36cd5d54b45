import { waitFor } from '@lolraft/raft-core/internal';
import { errorStack } from '../errors.js';
import type { Leader } from '../group/leader.js';
import { retryDelay } from './handler-runs.js';
import type { Lead } from './workers.js';
import type { BugReports } from '../guard/bug-reports.js';

/** Runs the work of `lead` until it returns or the term ends. Never rejects. */
export async function runLead(
  { clock, log, signal }: Pick<Leader, 'clock' | 'log' | 'signal'>,
  token: number,
  work: (lead: Lead) => unknown,
  bugs?: BugReports,
): Promise<void> {
  const hasEnded = (): boolean => signal.aborted;
  for (let failures = 1; !hasEnded(); failures++) {
    try {
      await work({ token, signal });
      return;
    } catch (error) {
      // Work that forwards the signal throws when the term ends, which is not a failure.
      if (hasEnded()) return;
      bugs?.ofWork('lead', work.name, error);
      log(`the work of lead() has failed, and is started again: ${errorStack(error)}`);
    }
    await waitFor(clock, retryDelay(failures), signal);
  }
}

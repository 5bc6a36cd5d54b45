import { waitFor } from '@lolraft/raft-core/internal';
import { errorStack } from '../errors.js';
import { type Leader, writeEntry } from '../group/leader.js';
import type { Mode } from '../group/mode.js';
import { TOKEN_SKIP_SINCE, tokenOfTerm } from '../machine/lead-tokens.js';
import { retryDelay } from './handler-runs.js';
import type { Lead } from './workers.js';
import type { BugReports } from '../guard/bug-reports.js';

/** Milliseconds between two looks at whether this build may write a skip. */
const POLL_INTERVAL = 100;

/**
 * The token of this leader's work. It first logs a skip, if one is due. Undefined if the term ends before that.
 * @throws as `writeEntry`.
 */
export async function takeLeadToken(leader: Leader, term: number, mode: () => Mode): Promise<number | undefined> {
  const { machine, host, signal } = leader;
  const token = tokenOfTerm(machine.meta, term);
  if (token !== undefined) return token;
  if ((host.logStatus?.().clusterVersion ?? 0) < TOKEN_SKIP_SINCE) return term;
  // A class app cannot store a skip, and a pending migration would make the entry stale.
  while (!mode().mayRun && !signal.aborted) await waitFor(host.clock, POLL_INTERVAL, signal);
  return (await writeEntry(leader, { type: 'skipTokens', term })) ? tokenOfTerm(machine.meta, term) : undefined;
}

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

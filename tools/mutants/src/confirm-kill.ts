// Decides whether a mutant is killed. A failure is a kill only if the mutant caused it:
// 1. The same test passes without the mutant, within the timeout that it has in `npm test`.
// 2. A test that timed out had at least twice the time that it takes without the mutant.
import { describeKill } from './kill-record.js';
import type { Baseline, Kill } from './suites.js';

/** The first timeout of a test with a mutant. It is far below mocha's, because many mutants make tests hang. */
const FIRST_TIMEOUT_MS = 10_000;

/**
 * Returns the kill, or undefined if the mutant survives.
 * @throws if a test fails without the mutant.
 */
export async function confirmKill(
  runWithMutant: (timeoutMs: number) => Promise<Kill | undefined>,
  runWithoutMutant: (kill: Kill) => Promise<Baseline>,
): Promise<Kill | undefined> {
  let timeoutMs = FIRST_TIMEOUT_MS;
  for (;;) {
    const kill = await runWithMutant(timeoutMs);
    if (kill === undefined) return undefined;
    const { failure, milliseconds = 0 } = await runWithoutMutant(kill);
    if (failure !== undefined)
      throw new Error(`${describeKill(kill)}: fails without any mutant too. Build, and make it pass first. ${failure}`);
    if (kill.by !== 'test' || kill.how !== 'hangs' || 2 * milliseconds <= timeoutMs) return kill;
    timeoutMs = Math.ceil(4 * milliseconds);
  }
}

import { errorOf, type Problem, warningOf } from './problem.js';
import type { Progress } from './progress.js';
import type { ClusterReport } from './report.js';

/** Milliseconds. The same as the default limit of `/readyz`. */
const MAX_STALL = 5_000;
/** Milliseconds. An app reports no progress while it installs a snapshot. */
export const MAX_LOAD_STALL = 60_000;

/**
 * Finds the nodes with a replica that applies nothing. Its lag may stay low, because clients wait.
 * @param progress Has the earlier surveys. Call this once for each.
 */
export function stallProblems(progress: Progress, { backlogs = [] }: Partial<ClusterReport>, now: number): Problem[] {
  progress.advance(now);
  const problems = new Map<string, Problem>();
  for (const { node, group, applied, isLoading = false, received = 0 } of backlogs) {
    const task = `${node} ${group} ${applied}`;
    const idle = progress.record(task, { snapshot: isLoading ? -received : undefined });
    // Stays true between the attempts to load a snapshot.
    const needsSnapshot = progress.hasMeasured(task, 'snapshot');
    if (idle <= (needsSnapshot ? MAX_LOAD_STALL : MAX_STALL) || problems.get(node)?.severity === 'error') continue;
    const detail = `its replica of ${group} stays at index ${applied}`;
    problems.set(node, { ...stallProblem(node, needsSnapshot), detail });
  }
  return [...problems.values()];
}

function stallProblem(node: string, isLoading: boolean): Problem {
  const advice = 'read its log. Check whether its app or its disk hangs, and whether it reaches the other nodes';
  if (!isLoading) return errorOf('applyStalled', `${node} does not apply new entries`, advice);
  const text = `${node} does not finish loading a snapshot`;
  return warningOf('loadStalled', text, `wait if the snapshot is very large. Otherwise ${advice}`);
}

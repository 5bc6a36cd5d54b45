import { systemClock, waitFor } from '@lolraft/raft-core/client/internal';
import { errorOf, lagProblem, type Problem } from './problem.js';
import type { Progress } from './progress.js';
import { type Backlog, type Findings, worksDespite } from './quorum.js';
import { byHand } from './remedy.js';

/** Milliseconds. The same as the default limit of `/readyz`. */
const MAX_STALL = 5_000;
/** Milliseconds. An app reports no progress while it installs a snapshot. */
export const MAX_LOAD_STALL = 60_000;
/** Milliseconds between the surveys of a command. */
const PAUSE = 200;

/**
 * Finds the nodes with a replica that applies nothing. Its lag may stay low, because clients wait.
 * @param progress Has the earlier surveys. Call this once for each.
 */
export function stallProblems(progress: Progress, { backlogs = [] }: Partial<Findings>, now: number): Problem[] {
  progress.advance(now);
  const problems = new Map<string, Problem>();
  for (const { node, group, applied, isLoading = false, received = 0 } of backlogs) {
    const task = `${node} ${group} ${applied}`;
    const idle = progress.record(task, { snapshot: isLoading ? -received : undefined });
    // Stays true between the attempts to load a snapshot.
    const needsSnapshot = progress.hasMeasured(task, 'snapshot');
    if (idle <= (needsSnapshot ? MAX_LOAD_STALL : MAX_STALL) || problems.get(node)?.kind === 'applyStalled') continue;
    const detail = `its replica of ${group} stays at index ${applied}`;
    problems.set(node, { ...stallProblem(node, needsSnapshot), detail });
  }
  return [...problems.values()];
}

function stallProblem(node: string, isLoading: boolean): Problem {
  const advice =
    'wait if it applies a long migration. Otherwise read its log, and check whether its app or its disk hangs, and ' +
    'whether it reaches the other nodes';
  if (!isLoading)
    return errorOf('applyStalled', `${node} does not apply new entries`, byHand(advice), {
      subject: node,
      impairs: node,
    });
  const text = `${node} does not finish loading a snapshot`;
  return errorOf('loadStalled', text, byHand(`wait if the snapshot is very large. Otherwise ${advice}`), {
    subject: node,
  });
}

/**
 * For a command, which has no earlier surveys. One survey cannot tell a busy replica from one that hangs or has much to
 * catch up. So this repeats it until each replica has what was committed at first, and reports the late ones.
 */
export async function followBacklogs<F extends Findings>(
  survey: () => Promise<F>,
  now = (): number => systemClock().now(),
): Promise<F> {
  let found = await survey();
  const first = unexplainedBacklogs(found);
  let left = [...first];
  for (const deadline = now() + MAX_STALL; left.length > 0 && now() < deadline; ) {
    await waitFor(systemClock(), PAUSE);
    found = await survey();
    left = [...unexplainedBacklogs(found)].filter(([key, { applied }]) => applied < (first.get(key)?.target ?? 0));
  }
  const late = new Map<string, Problem>();
  for (const [key, { node, applied }] of left)
    late.set(node, applied === first.get(key)?.applied ? stallProblem(node, false) : lagProblem(node));
  return { ...found, problems: [...found.problems, ...late.values()] };
}

function unexplainedBacklogs({ backlogs, quorums, problems }: Findings): Map<string, Backlog> {
  const works = worksDespite(problems);
  const keys = new Set(
    quorums.flatMap(({ group, members }) => members.filter(works).map(({ id }) => `${id} ${group}`)),
  );
  return new Map(
    backlogs.map((each) => [`${each.node} ${each.group}`, each] as const).filter(([key]) => keys.has(key)),
  );
}

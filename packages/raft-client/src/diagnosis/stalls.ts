import { systemClock, waitFor } from '@lolraft/raft-core/client/internal';
import { worstFirst } from './groups.js';
import { errorOf, lagProblem, type Problem } from './problem.js';
import type { Progress } from './progress.js';
import { type Backlog, type Findings, workingDespite } from './quorum.js';
import { byHand } from './remedy.js';
import type { GroupRow } from './report.js';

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
  const stalls: Stall[] = [];
  for (const { node, group, applied, isLoading = false, received = 0 } of backlogs) {
    const task = `${node} ${group} ${applied}`;
    const idle = progress.record(task, { snapshot: isLoading ? -received : undefined });
    // Stays true between the attempts to load a snapshot.
    const needsSnapshot = progress.hasMeasured(task, 'snapshot');
    if (idle > (needsSnapshot ? MAX_LOAD_STALL : MAX_STALL)) stalls.push({ node, group, applied, needsSnapshot });
  }
  return problemsOf(stalls);
}

interface Stall extends Pick<Backlog, 'node' | 'group' | 'applied'> {
  readonly needsSnapshot: boolean;
}

/** One problem for each node, with all of its stalled groups. */
function problemsOf(stalls: readonly Stall[]): Problem[] {
  const byNode = new Map<string, [Stall, ...Stall[]]>();
  for (const stall of stalls) if (byNode.get(stall.node)?.push(stall) === undefined) byNode.set(stall.node, [stall]);
  return [...byNode].map(([node, all]) => {
    const { group, applied, needsSnapshot } = all.find((each) => !each.needsSnapshot) ?? all[0];
    const detail = `its replica of ${group} stays at index ${applied}`;
    return { ...stallProblem(node, needsSnapshot), detail, groups: all.map((each) => each.group) };
  });
}

/** Adds problems of replicas to the findings, in which their groups then count as degraded. */
export function withStalls<
  F extends Pick<Findings, 'problems'> & { readonly groups?: readonly GroupRow[] | undefined },
>(found: F, stalls: readonly Problem[]): F {
  const stalled = new Set(stalls.flatMap(({ groups = [] }) => groups));
  const groups = found.groups?.map(
    (row): GroupRow => (row.state === 'healthy' && stalled.has(row.group) ? { ...row, state: 'degraded' } : row),
  );
  return { ...found, ...(groups && { groups: groups.sort(worstFirst) }), problems: [...found.problems, ...stalls] };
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
  const stalls = problemsOf(
    left.flatMap(([key, each]) => (each.applied === first.get(key)?.applied ? { ...each, needsSnapshot: false } : [])),
  );
  const slow = [...new Set(left.map(([, { node }]) => node))].filter((id) =>
    stalls.every(({ subject }) => subject !== id),
  );
  return withStalls(found, [...stalls, ...slow.map((node) => lagProblem(node))]);
}

function unexplainedBacklogs({ backlogs, quorums, problems }: Findings): Map<string, Backlog> {
  const workingIn = workingDespite(problems);
  const keys = new Set(quorums.flatMap((quorum) => workingIn(quorum).map(({ id }) => `${id} ${quorum.group}`)));
  return new Map(
    backlogs.map((each) => [`${each.node} ${each.group}`, each] as const).filter(([key]) => keys.has(key)),
  );
}

// The rules for a group that has had a forced recovery.
import type { NodeStatus } from '@lolraft/raft-core';
import { eraOf } from '@lolraft/raft-core/client/internal';
import { groupFlag } from './node-problems.js';
import { type Problem, type ProblemKind, warningOf } from './problem.js';
import { byCommand, byHand } from './remedy.js';

/** The surveyed nodes may have missed the member's return. So this must be right for one with new data too. */
const NO_OLD_DIRECTORY = byHand(
  'run it with the directory that it has used since the recovery, and with an empty directory only if it has none. ' +
    'Never start one from before the recovery',
);
/** Their usual advice is to start a node, or to keep it running. */
const OF_ABSENT_NODES: readonly ProblemKind[] = ['down', 'waiting', 'stopped', 'promoting', 'otherDirectory'];

/** The members that a recovery may have kept, and of whose return this status knows nothing. */
function keptMembers({ term, membership }: NodeStatus): string[] {
  const unbound = membership.members.filter(({ role, store }) => role === 'learner' && store === undefined);
  return eraOf(term) > 0 ? unbound.map(({ id }) => id) : [];
}

/** The old directories of kept members could form a second cluster, so no advice may lead to their start. */
export function withAdviceAfterRecovery(problem: Problem, best: NodeStatus): Problem {
  const isKept = OF_ABSENT_NODES.includes(problem.kind) && keptMembers(best).includes(problem.subject ?? '');
  return isKept ? { ...problem, ...NO_OLD_DIRECTORY } : problem;
}

/** A recovery removes the lost members, so the next loss may be that of the last copy. */
export function recoveryProblems(leader: NodeStatus): Problem[] {
  const { length } = leader.membership.members;
  if (!(eraOf(leader.term) > 0 && length < 3)) return [];
  const text = `the cluster was recovered, and has only ${length === 1 ? '1 member' : '2 members'}`;
  const remedy = byCommand(`raftctl add ID ADDRESS${groupFlag(leader)}`, 'start new nodes, and for each run');
  return [warningOf('fewVoters', text, remedy)];
}

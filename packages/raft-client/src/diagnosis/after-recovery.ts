// The rules for a group that has had a forced recovery.
import type { NodeStatus } from '@lolraft/raft-core';
import { eraOf } from '@lolraft/raft-core/client/internal';
import { groupFlag } from './node-problems.js';
import { type Problem, type ProblemKind, warningOf } from './problem.js';
import { byCommand, byHand } from './remedy.js';

const START_EMPTY = byHand('run it with an empty directory. Never start its directory from before the recovery');
/** Their usual advice is to start a node, or to keep it running. */
const OF_ABSENT_NODES: readonly ProblemKind[] = ['down', 'waiting', 'stopped', 'promoting', 'otherDirectory'];

/** The members that a recovery may have kept, and that have not returned. */
export function keptMembers({ term, membership }: NodeStatus): string[] {
  const unbound = membership.members.filter(({ role, store }) => role === 'learner' && store === undefined);
  return eraOf(term) > 0 ? unbound.map(({ id }) => id) : [];
}

/** The old directories of kept members could form a second cluster, so no advice may lead to their start. */
export function withAdviceAfterRecovery(problem: Problem, best: NodeStatus): Problem {
  const isKept = OF_ABSENT_NODES.includes(problem.kind) && keptMembers(best).includes(problem.subject ?? '');
  return isKept ? { ...problem, ...START_EMPTY } : problem;
}

/** A recovery removes the lost members, so the next loss may be that of the last copy. */
export function recoveryProblems(leader: NodeStatus): Problem[] {
  const { length } = leader.membership.members;
  if (!(eraOf(leader.term) > 0 && length < 3)) return [];
  const text = `the cluster was recovered, and has only ${length === 1 ? '1 member' : '2 members'}`;
  const remedy = byCommand(`raftctl add ID ADDRESS${groupFlag(leader)}`, 'start new nodes, and for each run');
  return [warningOf('fewVoters', text, remedy)];
}

import type { MembershipStatus } from '@lolraft/raft-core';
import type { Problem } from '@lolraft/raft-core/internal';

/**
 * A cluster does not store whether a learner is deliberate, or left by an unfinished change. So a learner is a problem
 * only if its vote is evidently missing: beside an even number of voters, or beside one voter of three or more members.
 * @param groupFlag What selects the group in `raftctl`.
 */
export function learnerProblems({ members, joint, catchingUp }: MembershipStatus, groupFlag: string): Problem[] {
  const learners = members.filter(({ role }) => role === 'learner');
  const voters = members.length - learners.length;
  const lacksVote = voters % 2 === 0 || (voters === 1 && members.length >= 3);
  if (!lacksVote || joint || catchingUp.length > 0) return [];
  const tolerated = Math.floor((voters - 1) / 2);
  return learners.map(({ id }) => ({
    severity: 'warning',
    text: `${id} is a learner, and does not vote`,
    detail: `voters: ${voters} of ${members.length} members, of which ${tolerated === 0 ? 'none' : tolerated} may fail`,
    advice:
      `if its renewal was interrupted, run "raftctl renew ${id} --voter${groupFlag}". ` +
      `Otherwise run "raftctl promote ${id}${groupFlag}", or add another voter`,
  }));
}

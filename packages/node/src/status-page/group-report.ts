import {
  type ClusterReport,
  diagnose,
  hasUnfitBuild,
  isRefusal,
  isWaitingError,
  lagOf,
  lastMigrationText,
  type Member,
  type MemberRow,
  readinessText,
  stateOf,
  type Survey,
  withoutNote,
} from '@lolraft/raft-client/internal';
import type { NodeStatus } from '@lolraft/raft-core';

/**
 * Describes one group by the responses of its members.
 * @param own The status of the node that serves the page.
 * @param group Its name, if the page shows several groups.
 */
export function groupReport(own: NodeStatus, { answers }: Survey, group?: string): ClusterReport {
  const suffix = group === undefined ? '' : ` in group ${group}`;
  const { best = own, members, leader, problems, quorums, backlogs, backup } = diagnose(answers, own, suffix);
  const learners = members.filter(({ role }) => role === 'learner').length;
  const ofLearners = learners === 0 ? '' : ` (${learners} ${learners === 1 ? 'learner' : 'learners'})`;
  const responding = members.filter(
    ({ status, error, obstacle }) => (status !== undefined && obstacle === undefined) || isRefusal(error),
  );
  return {
    problems: problems.map(withoutNote),
    quorums,
    backlogs,
    backup,
    summary: [
      ['Leader', leader ?? 'none known'],
      ['Members responding', `${responding.length} of ${members.length}${ofLearners}`],
      ['Term', String(best.term)],
      ['Commit index', best.commitIndex.toLocaleString('en-US')],
    ],
    notes:
      best.membership.joint || best.membership.catchingUp.length > 0
        ? [`a change of members is under way${suffix}`]
        : [],
    members: members.map((member) => ({ ...rowOf(member, best), group })),
  };
}

function rowOf(member: Member, best: NodeStatus): MemberRow {
  const { id, address, role, status } = member;
  // The role and the indexes of a refused node are not those of the member.
  if (stateOf(member) === 'refused') return { id, address, state: 'refused', version: status?.build?.version };
  const current = status?.role === 'preCandidate' ? 'candidate' : status?.role;
  return {
    id,
    address,
    state: shownState(member),
    role: role === 'voter' || current === 'leader' ? current : role,
    lag: lagOf(member, best),
    applied: status?.appliedIndex,
    version: status?.build?.version,
    ready: status && readinessText(status),
    lastMigration: status && lastMigrationText(status),
  };
}

function shownState(member: Member): MemberRow['state'] {
  if (isWaitingError(member.error)) return 'waiting';
  const state = stateOf(member);
  return state === 'up' && member.status !== undefined && hasUnfitBuild(member.status) ? 'not serving' : state;
}

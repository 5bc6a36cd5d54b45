import {
  type ClusterReport,
  combineGroups,
  diagnose,
  type Diagnosis,
  groupStatesText,
  groupsText,
  hasUnfitBuild,
  isRefusal,
  isBeginning,
  phaseOf,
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
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { countText } from './count-text.js';

const CHANGING = 'a change of members is under way';

/**
 * Describes one group by the responses of its members.
 * @param own The status of the node that serves the page.
 */
export function groupReport(own: NodeStatus, { answers }: Survey): ClusterReport {
  const { best = own, members, leader, problems, quorums, backlogs, backup } = diagnose(answers, own);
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
      ['Commit index', countText(best.commitIndex)],
    ],
    notes: isChanging(best) ? [CHANGING] : [],
    members: members.map((member) => rowOf(member, best)),
  };
}

/**
 * Describes several groups. Each node has one row, which is that of its first group.
 * @param stopped The groups that the node stores, but does not run.
 */
export function groupsReport(diagnoses: readonly Diagnosis[], stopped: readonly string[]): ClusterReport {
  const { problems, ...combined } = combineGroups(diagnoses, stopped);
  const rows = new Map<string, MemberRow>();
  for (const { best, members } of diagnoses)
    for (const member of members) {
      const id = hostOfReplica(member.id);
      if (best !== undefined && !rows.has(id)) rows.set(id, { ...rowOf(member, best), id, group: best.group });
    }
  const changing = diagnoses.flatMap(({ best }) => (best !== undefined && isChanging(best) ? best.group : []));
  return {
    ...combined,
    problems: problems.map(withoutNote),
    summary: groupsSummary(combined.groups),
    notes: changing.length === 0 ? [] : [`${CHANGING} in ${groupsText(changing)}`],
    members: [...rows.values()],
  };
}

export function groupsSummary(groups: NonNullable<ClusterReport['groups']>): ClusterReport['summary'] {
  return [['Groups', groupStatesText(groups)]];
}

function isChanging({ membership }: NodeStatus): boolean {
  return membership.joint || membership.catchingUp.length > 0;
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
  const state = stateOf(member);
  if (state === 'down' && isBeginning(phaseOf(member))) return 'waiting';
  return state === 'up' && member.status !== undefined && hasUnfitBuild(member.status) ? 'not serving' : state;
}

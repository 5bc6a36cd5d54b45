import {
  DEFAULT_GROUP,
  type ErrorCode,
  type MemberStatus,
  type NodeStatus,
  ProtocolError,
  type RaftError,
} from '@lolraft/raft-core';
import {
  type ClusterReport,
  diskFullProblem,
  divergenceProblem,
  findOriginal,
  handshakeProblem,
  lagProblems,
  type MemberRow,
  oldCopies,
  oldCopyNote,
  type Problem,
  REFUSED_BUT_RUNNING,
  replicationOf,
  SECOND_HISTORY_ADVICE,
  secondHistoryText,
  serverNotes,
  type Survey,
} from '@lolraft/raft-core/internal';
import { learnerProblems } from './learners.js';
import { mergeDetails, nodeList } from './merge.js';
import { noteProblem } from './node-notes.js';
import { CONNECTION_ADVICE, identityObstacle, isDisconnected, type Obstacle, obstacleProblem } from './obstacles.js';

/** A member with its response. It has neither status nor error if the survey has missed it. */
interface Member extends MemberStatus {
  readonly status: NodeStatus | undefined;
  readonly error: RaftError | undefined;
  readonly obstacle: Obstacle | undefined;
  /** Whether another node reports a connection to it. */
  readonly isConnected: boolean;
}

/** Errors of a node that runs, but does not give its status. */
const REFUSALS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['UNAUTHENTICATED', 'PERMISSION_DENIED', 'OVERLOADED']);
const DAMAGED = 'read docs/runbooks/damaged-directory.md';

/**
 * Describes one group by the responses of its members.
 * @param own The status of the node that serves the page.
 * @param group Its name, if the page shows several groups.
 */
export function groupReport(own: NodeStatus, { answers, best: found }: Survey, group?: string): ClusterReport {
  const original = findOriginal(answers);
  const best = [original, found].find((status) => status?.clusterId === own.clusterId) ?? own;
  const members = membersOf(best, answers);
  const refused = oldCopies(answers);
  // A leader notices the loss of its majority only after an election timeout.
  const leader = hasMajority(members) ? leaderOf(best, members) : undefined;
  const suffix = group === undefined ? '' : ` in group ${group}`;
  const ofGroup = [
    ...(best === original ? [secondHistoryProblem(best)] : []),
    ...availabilityProblems(own, members, leader),
    ...members.flatMap((member) =>
      refused.has(member.id) ? oldCopyProblem(member, best) : replicaProblems(member, best, leader),
    ),
    ...divergenceProblems(members),
    // Only a leader can promote a learner, and knows whether that is under way.
    ...(leader === best.id ? learnerProblems(best.membership, groupFlag(best)) : []),
  ];
  const learners = members.filter(({ role }) => role === 'learner').length;
  const ofLearners = learners === 0 ? '' : ` (${learners} ${learners === 1 ? 'learner' : 'learners'})`;
  const responding = members.filter(
    ({ status, error, obstacle }) => (status !== undefined && obstacle === undefined) || isRefusal(error),
  );
  return {
    problems: [
      ...ofGroup.map((problem) => ({ ...problem, text: problem.text + suffix })),
      ...members.flatMap(nodeProblems),
    ],
    backlogs: members.flatMap((member) => backlogOf(member, best)),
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

function membersOf(best: NodeStatus, answers: Survey['answers']): Member[] {
  const responses = answers.flatMap((response) => ('status' in response ? response : []));
  const failures = answers.flatMap((response) => ('error' in response ? response : []));
  const members = best.membership.members.map((member): Member => {
    const response =
      responses.find(({ status }) => status.id === member.id) ??
      responses.find(({ endpoint }) => endpoint === member.address);
    return {
      ...member,
      status: response?.status,
      error: failures.find(({ id }) => id === member.id)?.error,
      obstacle: response && identityObstacle(member, response.status, best),
      isConnected: responses.some(({ status }) =>
        status.peers.some(({ id, connected }) => id === member.id && connected),
      ),
    };
  });
  const running = new Map(members.filter(mayRun).map(({ id, status }) => [id, status]));
  return members.map((member) =>
    member.status !== undefined && member.obstacle === undefined && isDisconnected(member.status, running)
      ? { ...member, obstacle: 'disconnected' }
      : member,
  );
}

function groupFlag({ group }: NodeStatus): string {
  return group === DEFAULT_GROUP ? '' : ` --group ${group}`;
}

function isRefusal(error: RaftError | undefined): boolean {
  return error !== undefined && REFUSALS.has(error.code);
}

/** The node has responded, so it is not down. */
function lacksGroup(error: RaftError | undefined): boolean {
  return error?.code === 'GROUP_NOT_FOUND';
}

/** Client transports report a rejected certificate or another protocol with this class, but no network error. */
function failsHandshake(error: RaftError | undefined): boolean {
  return error instanceof ProtocolError;
}

function backlogOf(member: Member, best: NodeStatus): NonNullable<ClusterReport['backlogs']> {
  const { id, status } = member;
  if (status === undefined || stateOf(member) !== 'up') return [];
  const isLoading = status.snapshot.activity === 'fetching' || status.snapshot.activity === 'installing';
  const backlog = { node: id, group: status.group, applied: status.appliedIndex };
  if (isLoading) return [{ ...backlog, isLoading, received: status.snapshot.received }];
  return status.appliedIndex < best.commitIndex ? [backlog] : [];
}

function stateOf({ status, error, obstacle, isConnected }: Member): MemberRow['state'] {
  // Open connections outlast a certificate, so the member may still vote.
  if (failsHandshake(error)) return isConnected ? 'unknown' : 'refused';
  if (lacksGroup(error)) return 'stopped';
  if (status === undefined) return error === undefined || isRefusal(error) ? 'unknown' : 'down';
  if (status.failure !== undefined) return 'stopped';
  if (obstacle !== undefined) return obstacle === 'disconnected' ? 'disconnected' : 'refused';
  if (status.divergence !== undefined) return 'differs';
  return status.disk?.state === 'full' ? 'disk full' : 'up';
}

function mayRun(member: Member): boolean {
  return !['down', 'stopped', 'refused', 'disconnected'].includes(stateOf(member));
}

/** A joint configuration needs a majority of its old voters, and one of its new voters. */
function hasMajority(members: readonly Member[]): boolean {
  return ['outgoing', 'incoming'].every((half) => {
    const voters = members.filter(({ role }) => role === 'voter' || role === half);
    return 2 * voters.filter(mayRun).length > voters.length;
  });
}

/** Followers name their leader for a while after it has died or stepped down. */
function leaderOf(best: NodeStatus, members: readonly Member[]): string | undefined {
  const named = members.find(({ id }) => id === best.leader);
  return named !== undefined && mayRun(named) && (named.status?.role ?? 'leader') === 'leader' ? named.id : undefined;
}

function rowOf(member: Member, best: NodeStatus): MemberRow {
  const { id, address, role, status } = member;
  // The role and the indexes of a refused node are not those of the member.
  if (stateOf(member) === 'refused') return { id, address, state: 'refused', version: status?.build?.version };
  const current = status?.role === 'preCandidate' ? 'candidate' : status?.role;
  const { lag, match } = replicationOf(best, id);
  return {
    id,
    address,
    state: stateOf(member),
    role: role === 'voter' || current === 'leader' ? current : role,
    // A new leader knows nothing about the log of a member that it has not reached.
    lag: match === 0 ? status && Math.max(0, best.lastIndex - status.lastIndex) : lag,
    applied: status?.appliedIndex,
    version: status?.build?.version,
  };
}

function availabilityProblems(own: NodeStatus, members: readonly Member[], leader: string | undefined): Problem[] {
  if (!members.some(({ id }) => id === own.id)) {
    const advice =
      `open the page of a member. If it lists ${own.id}, this node has lost its data directory: follow the advice ` +
      `there. Only a new node needs "raftctl add ${own.id} ADDRESS${groupFlag(own)}"`;
    return [{ severity: 'unknown', text: `${own.id} is not a member`, advice }];
  }
  if (!hasMajority(members)) return [majorityProblem(own.id, members)];
  const advice = `an election takes seconds; ${CONNECTION_ADVICE}`;
  return leader === undefined ? [{ severity: 'error', text: 'no leader is known', advice }] : [];
}

function secondHistoryProblem(original: NodeStatus): Problem {
  return { severity: 'error', text: secondHistoryText(original), advice: SECOND_HISTORY_ADVICE };
}

function majorityProblem(self: string, members: readonly Member[]): Problem {
  const unable = members.flatMap((member) =>
    member.obstacle !== undefined || stateOf(member) === 'refused' ? { node: member.id } : [],
  );
  const runbook = 'read docs/runbooks/losing-a-majority.md';
  const [detail, advice] =
    unable.length === 0
      ? [
          'either the cluster is unavailable, or this node is cut off from it',
          `start the other nodes, or repair the network. If they are lost, ${runbook}`,
        ]
      : [
          `these nodes respond, but cannot vote: ${nodeList(unable)}`,
          `solve the problems below. If at least half of the voters have lost their data, ${runbook}`,
        ];
  return { severity: 'error', text: `${self} reaches no majority`, detail, advice };
}

/** One problem for all replicas that differ. */
function divergenceProblems(members: readonly Member[]): Problem[] {
  const found = members
    .filter((member) => stateOf(member) === 'differs')
    .map(({ id, status }) => ({
      node: id,
      detail: status?.divergence?.message.replace(`node ${id}, group ${status.group}: `, ''),
    }));
  return found.length === 0 ? [] : [divergenceProblem(nodeList(found), mergeDetails(found))];
}

function oldCopyProblem({ id, status }: Member, best: NodeStatus): Problem {
  const advice = status === undefined ? oldCopyNote(id, best) : REFUSED_BUT_RUNNING;
  return { severity: 'error', text: `${id} is refused by its peers`, advice };
}

/** Omits the messages of failures, because those of an app may quote a command. */
function replicaProblems(member: Member, best: NodeStatus, leader: string | undefined): Problem[] {
  const { id, obstacle, status } = member;
  const error = (text: string, advice: string): Problem[] => [{ severity: 'error', text: `${id} ${text}`, advice }];
  const warning = (text: string, advice: string): Problem[] => [{ severity: 'warning', text: `${id} ${text}`, advice }];
  if (lacksGroup(member.error)) return error('runs no replica', 'start it with this group among its groups');
  if (status === undefined) return [];
  if (status.failure !== undefined) return error('has stopped', 'read why in its log, or in "raftctl status"');
  if (obstacle !== undefined) return [obstacleProblem(id, obstacle, leader && `raftctl renew ${id}${groupFlag(best)}`)];
  if (status.divergence !== undefined) return [];
  if (status.snapshot.activity === 'unreadable') return error('cannot read its snapshot', DAMAGED);
  if (best.role === 'leader' && (status.leader !== best.id || replicationOf(best, id).connected === false))
    return warning('does not follow the leader', CONNECTION_ADVICE);
  if (status.snapshot.blocksReplica === true)
    return error('has a failed snapshot, so a replica cannot catch up', 'read why in its log, or in "raftctl status"');
  if (status.snapshot.failure !== undefined) return warning('has a failed snapshot', 'read why in its log');
  return lagProblems(id, Math.max(rowOf(member, best).lag ?? 0, status.commitIndex - status.appliedIndex));
}

/** The problems that are the same for all groups of a node. */
function nodeProblems(member: Member): Problem[] {
  const { id, status, error } = member;
  if (lacksGroup(error)) return [];
  if (failsHandshake(error)) return [handshakeProblem(id, error?.message)];
  if (stateOf(member) === 'down') {
    const advice =
      'start it. If it exits, read its last message. ' +
      'If it runs, check the network, and look for refused connections in its log. ' +
      'If it is lost, read docs/runbooks/replacing-a-dead-node.md';
    return [{ severity: 'error', text: `${id} is down`, detail: error?.message, advice }];
  }
  if (status === undefined) {
    const advice =
      error === undefined || error.code === 'OVERLOADED'
        ? 'if this lasts, run "raftctl status"'
        : 'open its own page, or give the nodes certificates, by which they may read each other (docs/security.md)';
    return [{ severity: 'unknown', text: `${id} has not given its status`, detail: error?.message, advice }];
  }
  const problems = serverNotes(status).map((note) => noteProblem(id, note));
  if (status.disk?.state === 'full') problems.push(diskFullProblem(id));
  if (status.disk?.state === 'slow')
    problems.push({
      severity: 'warning',
      text: `the disk of ${id} is slow`,
      advice: 'check what else uses its volume',
    });
  return problems;
}

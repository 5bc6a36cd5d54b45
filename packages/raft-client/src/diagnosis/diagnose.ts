import type { NodeStatus } from '@lolraft/raft-core';
import { eraOf } from '@lolraft/raft-core/client/internal';
import { DAMAGED } from './advice.js';
import { connectionProblems, unreachedPeers } from './connections.js';
import {
  findOriginal,
  follows,
  hasMajority,
  isLoading,
  leaderOf,
  mayRun,
  type Member,
  membersOf,
  stateOf,
  type SurveyedNode,
} from './members.js';
import { CONNECTION_ADVICE, groupFlag, hostProblems, oldCopyProblem, replicaProblems } from './node-problems.js';
import { errorOf, type Problem, problemLine, warningOf } from './problem.js';
import { type Backlog, type Findings, spareVoters } from './quorum.js';
import { byCommand, byHand, majorityRemedy } from './remedy.js';
import { bestOf, type NodeResponse, statusesOf } from './survey.js';
import { backupSummary, unsavedGroupsProblems } from './backup.js';
import { clockProblems } from './clocks.js';
import { phaseOf } from './phase.js';
import { recoveryProblems, withAdviceAfterRecovery } from './after-recovery.js';
import { loadingProblem } from './local-problems.js';
import { type GatedFix, hasBegun, versionProblems } from './versions.js';

export interface Diagnosis extends Findings {
  /** The status whose membership counts. Undefined if no node has given one. */
  readonly best: NodeStatus | undefined;
  readonly members: readonly Member[];
  /** The id of the leader. Set only if it runs, and has a majority. */
  readonly leader: string | undefined;
  /** Whether only leftover replicas run: see `withLeftovers`. */
  readonly hasEnded?: boolean;
}

const NO_LEADER = errorOf('noLeader', 'no leader is known', byHand(`an election takes seconds; ${CONNECTION_ADVICE}`));
const START_ALL = byHand(
  `a new cluster waits for its members, so start all of them. If it is not new, read ${DAMAGED}`,
);
/** The problem if no node knows the members. Nothing is known of a majority then. */
const MEMBERS_UNKNOWN = errorOf(
  'waiting',
  'no node that responds knows the members yet',
  byHand('wait until a leader has reached it, or name another member in the endpoints. A new node must be added first'),
);

/**
 * Finds the problems of one group.
 * @param own The status of the node that has made the survey. Then only the members of its cluster count. For a command
 * line, every endpoint counts.
 * @param fixes For tests: see `versionProblems`.
 */
export function diagnose(answers: readonly NodeResponse[], own?: NodeStatus, fixes?: readonly GatedFix[]): Diagnosis {
  const statuses = statusesOf(answers);
  const original = findOriginal(statuses);
  const best = [original, bestOf(statuses)].find((each) => each && each.clusterId === (own ?? each).clusterId) ?? own;
  const members = best === undefined ? [] : membersOf(best, answers);
  // Most old copies stop at once, so only their peers can report why.
  const peers = statuses.flatMap((status) => status.peers);
  const oldCopies = new Set<string>(peers.flatMap(({ id, oldCopy }) => (oldCopy === true ? id : [])));
  const nodes = own === undefined ? withOtherNodes(members, answers, oldCopies) : members;
  const ofNodes = (find: (node: SurveyedNode) => Problem[]): Problem[] =>
    nodes.flatMap((node) => find(node).map((problem) => ({ subject: node.id, ...problem, endpoint: node.endpoint })));
  const inGroup = (problem: Problem): Problem => (best ? { ...problem, groups: [best.group] } : problem);
  const ofHosts = (hasLeader: boolean): Problem[] =>
    ofNodes((node) => hostProblems(node, best, hasLeader)).map((problem) =>
      problem.kind === 'noReplica' ? inGroup(problem) : problem,
    );
  if (best === undefined) {
    const found = ofHosts(false);
    // Nodes without a cluster hold no election.
    const problems = found.some(({ kind }) => kind === 'waiting') ? found : [NO_LEADER, ...found];
    return { best, members, leader: undefined, problems, quorums: [], backlogs: [] };
  }

  // Any other advice would take one side for the right one.
  const split = splitProblem(statuses.filter(({ clusterId }) => clusterId === best.clusterId));
  if (split !== undefined)
    return { best, members, leader: undefined, problems: [inGroup(split)], quorums: [], backlogs: [] };

  // A leader notices the loss of its majority only after an election timeout. A node may lack the right to read the
  // leader's status, so it relies on the followers.
  const isClaimed = statuses.some(({ role }) => role === 'leader');
  const leader = hasMajority(members) && (isClaimed || own !== undefined) ? leaderOf(best, members) : undefined;
  const ofGroup = [
    ...(own === undefined ? clusterProblems(statuses) : []),
    ...(best === original ? [secondHistoryProblem(best)] : []),
    ...availabilityProblems(own, members, leader, groupFlag(best)),
    ...ofNodes((node) =>
      oldCopies.has(node.id) ? [oldCopyProblem(node, best)] : replicaProblems(node, best, leader !== undefined),
    ),
    // Only a leader can promote a learner, and knows whether that is under way.
    ...(leader === best.id
      ? [...learnerProblems(best), ...incomingProblems(best, statuses), ...recoveryProblems(best)]
      : []),
  ];
  const working = members.filter((member) => leader !== undefined && stateOf(member) === 'up' && follows(member, best));
  const quorum = {
    group: best.group,
    members: members.map((member) => ({
      id: member.id,
      role: member.role,
      follows: working.includes(member),
      unreached: member.status && unreachedPeers(member.status),
    })),
    isConfirmed: best.membership.committed,
  };
  const backlogs = members.flatMap((member) => backlogOf(member, best));
  const problems = [...ofGroup.map(inGroup), ...ofHosts(leader !== undefined), ...connectionProblems([quorum])].map(
    (problem) => withAdviceAfterRecovery(problem, best),
  );
  const clocks = new Map(members.filter(({ status }) => status !== undefined).map(({ id, clock }) => [id, clock]));
  problems.push(...clockProblems(clocks, problems), ...unsavedGroupsProblems(statuses, leader));
  if (leader !== undefined && hasBegun(best)) problems.push(...versionProblems([best.clusterVersion], fixes));
  return { best, members, leader, problems, quorums: [quorum], backlogs, backup: backupSummary(statuses, problems) };
}

function backlogOf(member: Member, { commitIndex: target }: NodeStatus): Backlog[] {
  const { id, status } = member;
  if (status === undefined || stateOf(member) !== 'up') return [];
  const backlog = { node: id, group: status.group, applied: status.appliedIndex, target };
  if (isLoading(status)) return [{ ...backlog, isLoading: true, received: status.snapshot.received }];
  return status.appliedIndex < target ? [backlog] : [];
}

function withOtherNodes(members: Member[], answers: readonly NodeResponse[], named: Set<string>): SurveyedNode[] {
  const others = answers
    .filter(({ endpoint }) => !members.some((member) => member.endpoint === endpoint))
    .map((each) => ({ ...each, id: 'status' in each ? each.status.id : (each.id ?? each.endpoint) }));
  const nodes = [...members, ...others];
  return [...nodes, ...[...named].flatMap((id) => (nodes.some((node) => node.id === id) ? [] : { id }))];
}

function clusterProblems(statuses: readonly NodeStatus[]): Problem[] {
  const clusters = new Map<string, string[]>();
  for (const { id, clusterId } of statuses) clusters.set(clusterId, [...(clusters.get(clusterId) ?? []), id]);
  const named = [...clusters].map(([cluster, ids]) => `${ids.join(', ')} to ${cluster}`);
  const note = `the nodes belong to different clusters: ${named.join('; ')}`;
  return clusters.size > 1 ? [errorOf('severalClusters', note, byHand('check the endpoints'), { note })] : [];
}

/** Reports leaders of different eras. No message deposes a leader of another era (rule 26), so both take writes. */
function splitProblem(statuses: readonly NodeStatus[]): Problem | undefined {
  const leaders = new Map(
    statuses.flatMap(({ leader, term }) => (leader === undefined ? [] : [[eraOf(term), leader]])),
  );
  if (leaders.size < 2) return undefined;
  return errorOf(
    'secondHistory',
    `${[...leaders.values()].join(' and ')} lead two histories of this cluster, and both take writes`,
    byHand(
      `stop the nodes whose directories predate the last recovery or restore, remove nothing, and read ${DAMAGED}`,
    ),
  );
}

function secondHistoryProblem({ id }: NodeStatus): Problem {
  const problem = errorOf(
    'secondHistory',
    `${id} has its original data, and other voters have started anew with other data directories`,
    byHand(
      `remove nothing, and read ${DAMAGED}. The new directories lack the original data, even if their term is higher`,
    ),
  );
  return { ...problem, note: problemLine(problem) };
}

function availabilityProblems(
  own: NodeStatus | undefined,
  members: readonly Member[],
  leader: string | undefined,
  flags: string,
): Problem[] {
  if (own !== undefined && !members.some(({ id }) => id === own.id)) {
    // A new member learns its configuration from its first snapshot.
    if (isLoading(own)) return [{ ...loadingProblem(own.id), subject: own.id }];
    const advice =
      `open the page of a member. If it lists ${own.id}, this node has lost its data directory: follow the advice ` +
      'there. Only a new node needs';
    return [
      errorOf('notMember', `${own.id} is not a member`, byCommand(`raftctl add ${own.id} ADDRESS${flags}`, advice), {
        subject: own.id,
      }),
    ];
  }
  if (leader !== undefined) return [];
  if (members.length === 0) return [MEMBERS_UNKNOWN];
  const problem = hasMajority(members) ? NO_LEADER : majorityProblem(own?.id, members, flags);
  // Nothing can be recovered from nodes that have never had a leader.
  const isNew = members.every(({ status }) => status === undefined || status.term === 0);
  return [isNew ? { ...problem, ...START_ALL, detail: undefined } : problem];
}

function majorityProblem(self: string | undefined, members: readonly Member[], flags: string): Problem {
  const missing = members.filter((member) => member.role !== 'learner' && !mayRun(member));
  const idsOf = (selects: (member: Member) => boolean): string[] => missing.filter(selects).map(({ id }) => id);
  const withoutData = idsOf((member) => member.obstacle === 'otherDirectory' || phaseOf(member) === 'waiting');
  const down = idsOf((member) => stateOf(member) === 'down' && phaseOf(member) === 'unreachable');
  const unable = idsOf(({ id }) => !down.includes(id));
  const detail =
    unable.length === 0
      ? `either the cluster is unavailable, or this ${self === undefined ? 'machine' : 'node'} is cut off from it`
      : `these nodes respond, but cannot vote: ${unable.join(', ')}`;
  const lost = [...down, ...withoutData];
  const mayBeLost = lost.length > 0 && spareVoters(members, ({ id }) => !lost.includes(id)) < 0;
  const remedy = mayBeLost ? majorityRemedy(down, withoutData, flags) : byHand('solve the problems of the nodes');
  // Members that were not asked may run, and have a leader.
  const unasked = idsOf(({ endpoint }) => endpoint === '');
  const first =
    unasked.length === 0 ? '' : `name the addresses of ${unasked.join(', ')} as endpoints, if they run. Otherwise `;
  const advice = first + remedy.advice;
  return errorOf('noMajority', `${self ?? 'this command'} reaches no majority`, { ...remedy, advice }, { detail });
}

/**
 * Reports the learners that are meant to vote. Older clusters do not store that, so another learner gets a warning if
 * its vote is evidently missing: beside an even number of voters, or beside one voter of three or more members.
 */
function learnerProblems(leader: NodeStatus): Problem[] {
  const { members, joint, catchingUp } = leader.membership;
  const learners = members.filter(({ role }) => role === 'learner');
  const intended = learners.filter(
    ({ id, promoting }) => promoting === true || catchingUp.some((each) => each.id === id),
  );
  const wait = byHand('keep it running: the leader promotes it when it has caught up');
  const upgrade = byHand(`its build lacks cluster version ${leader.clusterVersion}: upgrade it, or remove it`);
  const isOutdated = (id: string): boolean =>
    (leader.peers.find((peer) => peer.id === id)?.versions?.max ?? Infinity) < leader.clusterVersion;
  if (intended.length > 0)
    return intended.map(({ id }) =>
      errorOf('promoting', `${id} does not vote yet`, isOutdated(id) ? upgrade : wait, { subject: id }),
    );
  const voters = members.length - learners.length;
  const lacksVote = voters % 2 === 0 || (voters === 1 && members.length >= 3);
  if (!lacksVote || joint) return [];
  return learners.map(({ id }) =>
    warningOf(
      'learner',
      `${id} is a learner, and does not vote`,
      byCommand(`raftctl promote ${id}${groupFlag(leader)}`, 'if it should, run'),
      { subject: id, detail: `voters: ${voters} of ${members.length} members` },
    ),
  );
}

/** Reports incoming voters. The old ones need their own majority until the end of a joint configuration commits. */
function incomingProblems(leader: NodeStatus, statuses: readonly NodeStatus[]): Problem[] {
  const views = leader.membership.committed ? [leader] : statuses;
  const incoming = views.flatMap(({ membership }) => membership.members.filter(({ role }) => role === 'incoming'));
  return [...new Set(incoming.map(({ id }) => id))].map((id) =>
    errorOf('promoting', `${id} is becoming a voter`, byHand('keep all members running'), { subject: id }),
  );
}

import type { NodeStatus } from '@lolraft/raft-core';
import { DAMAGED } from './advice.js';
import {
  findOriginal,
  follows,
  hasMajority,
  isLoading,
  leaderOf,
  type Member,
  membersOf,
  stateOf,
  type SurveyedNode,
} from './members.js';
import { CONNECTION_ADVICE, groupFlag, hostProblems, oldCopyProblem, replicaProblems } from './node-problems.js';
import { errorOf, type Problem, problemLine } from './problem.js';
import type { Backlog, Findings } from './quorum.js';
import { bestOf, type NodeResponse, statusesOf } from './survey.js';

interface Diagnosis extends Findings {
  /** The status whose membership counts. Undefined if no node has given one. */
  readonly best: NodeStatus | undefined;
  readonly members: readonly Member[];
  /** Only a leader that runs, and has a majority. */
  readonly leader: string | undefined;
}

const NO_LEADER = errorOf('noLeader', 'no leader is known', `an election takes seconds; ${CONNECTION_ADVICE}`);

/**
 * Finds the problems of one group.
 * @param own The status of the node that has made the survey. Then only the members of its cluster count. For a command
 * line, every endpoint counts.
 * @param suffix Names the group in the texts that are about it.
 */
export function diagnose(answers: readonly NodeResponse[], own?: NodeStatus, suffix = ''): Diagnosis {
  const statuses = statusesOf(answers);
  const original = findOriginal(statuses);
  const best = [original, bestOf(statuses)].find((each) => each && each.clusterId === (own ?? each).clusterId) ?? own;
  const members = best === undefined ? [] : membersOf(best, answers);
  // Most old copies stop at once, so only their peers can report why.
  const peers = statuses.flatMap((status) => status.peers);
  const oldCopies = new Set<string>(peers.flatMap(({ id, oldCopy }) => (oldCopy === true ? id : [])));
  const nodes = own === undefined ? withOtherNodes(members, answers, oldCopies) : members;
  const ofNodes = (find: (node: SurveyedNode) => Problem[]): Problem[] =>
    nodes.flatMap((node) => find(node).map((problem) => ({ ...problem, endpoint: node.endpoint })));
  const inGroup = (problem: Problem): Problem => ({ ...problem, text: problem.text + suffix });
  const ofHosts = ofNodes(hostProblems).map((problem) => (problem.kind === 'noReplica' ? inGroup(problem) : problem));
  if (best === undefined)
    return { best, members, leader: undefined, problems: [NO_LEADER, ...ofHosts], quorums: [], backlogs: [] };

  // A leader notices the loss of its majority only after an election timeout. A node may lack the right to read the
  // leader's status, so it relies on the followers.
  const isClaimed = statuses.some(({ role }) => role === 'leader');
  const leader = hasMajority(members) && (isClaimed || own !== undefined) ? leaderOf(best, members) : undefined;
  const ofGroup = [
    ...(own === undefined ? clusterProblems(statuses) : []),
    ...(best === original ? [secondHistoryProblem(best)] : []),
    ...availabilityProblems(own, members, leader),
    ...ofNodes((node) =>
      oldCopies.has(node.id) ? [oldCopyProblem(node, best)] : replicaProblems(node, best, leader !== undefined),
    ),
    // Only a leader can promote a learner, and knows whether that is under way.
    ...(leader === best.id ? learnerProblems(best) : []),
  ];
  const working = members.filter((member) => leader !== undefined && stateOf(member) === 'up' && follows(member, best));
  const quorum = {
    group: best.group,
    members: members.map((member) => ({ id: member.id, role: member.role, follows: working.includes(member) })),
    isConfirmed: best.membership.committed,
  };
  const backlogs = members.flatMap((member) => backlogOf(member, best));
  return { best, members, leader, problems: [...ofGroup.map(inGroup), ...ofHosts], quorums: [quorum], backlogs };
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
  return clusters.size > 1 ? [errorOf('severalClusters', note, undefined, { note })] : [];
}

function secondHistoryProblem({ id }: NodeStatus): Problem {
  const problem = errorOf(
    'secondHistory',
    `${id} has its original data, and other voters have started anew with other data directories`,
    `remove nothing, and read "More than one" in ${DAMAGED}. ` +
      'The new directories lack the original data, even if their term is higher',
  );
  return { ...problem, note: problemLine(problem) };
}

function availabilityProblems(
  own: NodeStatus | undefined,
  members: readonly Member[],
  leader: string | undefined,
): Problem[] {
  if (own !== undefined && !members.some(({ id }) => id === own.id)) {
    const advice =
      `open the page of a member. If it lists ${own.id}, this node has lost its data directory: follow the advice ` +
      `there. Only a new node needs "raftctl add ${own.id} ADDRESS${groupFlag(own)}"`;
    return [{ kind: 'notMember', severity: 'unknown', text: `${own.id} is not a member`, advice }];
  }
  if (leader !== undefined) return [];
  return [hasMajority(members) ? NO_LEADER : majorityProblem(own?.id, members)];
}

function majorityProblem(self: string | undefined, members: readonly Member[]): Problem {
  const unable = members.filter((member) => member.obstacle !== undefined || stateOf(member) === 'refused');
  const runbook = 'read docs/runbooks/losing-a-majority.md';
  const [detail, advice] =
    unable.length === 0
      ? [
          `either the cluster is unavailable, or this ${self === undefined ? 'machine' : 'node'} is cut off from it`,
          `start the other nodes, or repair the network. If they are lost, ${runbook}`,
        ]
      : [
          `these nodes respond, but cannot vote: ${unable.map(({ id }) => id).join(', ')}`,
          `solve the problems below. If at least half of the voters have lost their data, ${runbook}`,
        ];
  return errorOf('noMajority', `${self ?? 'this command'} reaches no majority`, advice, { detail });
}

/**
 * A cluster does not store whether a learner is deliberate, or left by an unfinished change. So a learner is a problem
 * only if its vote is evidently missing: beside an even number of voters, or beside one voter of three or more members.
 */
function learnerProblems(leader: NodeStatus): Problem[] {
  const { members, joint, catchingUp } = leader.membership;
  const learners = members.filter(({ role }) => role === 'learner');
  const voters = members.length - learners.length;
  const lacksVote = voters % 2 === 0 || (voters === 1 && members.length >= 3);
  if (!lacksVote || joint || catchingUp.length > 0) return [];
  const tolerated = Math.floor((voters - 1) / 2);
  return learners.map(({ id }) => ({
    kind: 'learner',
    severity: 'warning',
    text: `${id} is a learner, and does not vote`,
    detail: `voters: ${voters} of ${members.length} members, of which ${tolerated === 0 ? 'none' : tolerated} may fail`,
    advice:
      `if its renewal was interrupted, run "raftctl renew ${id} --voter${groupFlag(leader)}". ` +
      `Otherwise run "raftctl promote ${id}${groupFlag(leader)}", or add another voter`,
  }));
}

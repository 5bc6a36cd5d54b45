// Matches the responses of a survey to the members of a group.
import type { ErrorCode, MemberStatus, NodeStatus, PeerStatus, RaftError } from '@lolraft/raft-core';
import { ProtocolError } from '@lolraft/raft-core/client/internal';
import type { Offset } from '@lolraft/raft-core/internal';
import { spareVoters } from './quorum.js';
import { type NodeResponse, statusesOf } from './survey.js';

export type MemberState =
  | 'up'
  | 'down'
  | 'waiting'
  | 'stopped'
  | 'refused'
  | 'disconnected'
  | 'differs'
  | 'disk full'
  | 'unknown';

/** Why a node that responds cannot act as the member. It must not count towards a majority. */
export type Obstacle = 'otherNode' | 'otherCluster' | 'otherDirectory' | 'oldCopy' | 'disconnected';

/** A node with its response. It has no endpoint, status or error if the survey has missed it. */
export interface SurveyedNode {
  readonly id: string;
  readonly endpoint?: string;
  readonly status?: NodeStatus;
  readonly clock?: Offset;
  readonly error?: RaftError;
  readonly obstacle?: Obstacle | undefined;
  /** Whether another node reports a connection to it. */
  readonly isConnected?: boolean;
  /** See `Observation.peer`. */
  readonly peer?: PeerStatus | undefined;
}

export type Member = SurveyedNode & MemberStatus;

/** Errors of a node that runs, but does not give its status. */
const REFUSALS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['UNAUTHENTICATED', 'PERMISSION_DENIED', 'OVERLOADED']);

export function membersOf(best: NodeStatus, answers: readonly NodeResponse[]): Member[] {
  const responses = answers.filter((response) => 'status' in response);
  const peers = statusesOf(answers).flatMap((status) => status.peers);
  const members = best.membership.members.map((member): Member => {
    const response =
      responses.find(({ status }) => status.id === member.id) ??
      responses.find(({ endpoint }) => endpoint === member.address);
    return {
      ...(response ?? answers.find((each) => 'error' in each && each.id === member.id)),
      ...member,
      obstacle: response && identityObstacle(member, response.status, best),
      isConnected: peers.some(({ id, connected }) => id === member.id && connected),
      peer: best.peers.find(({ id }) => id === member.id),
    };
  });
  const running = new Map(members.filter(mayRun).map(({ id, status }) => [id, status]));
  return members.map((member) =>
    member.status !== undefined && member.obstacle === undefined && isDisconnected(member.status, running)
      ? { ...member, obstacle: 'disconnected' }
      : member,
  );
}

/** @param best The most authoritative status of the cluster. */
function identityObstacle({ id, store }: MemberStatus, status: NodeStatus, best: NodeStatus): Obstacle | undefined {
  if (status.id !== id) return 'otherNode';
  if (status.clusterId !== best.clusterId) return 'otherCluster';
  if ((store ?? status.storeId) !== status.storeId) return 'otherDirectory';
  return best.peers.some((peer) => peer.id === id && peer.oldCopy === true) ? 'oldCopy' : undefined;
}

/**
 * Whether a node has no connection, although some of its peers run. Peers need no connection while they follow.
 * Both ends must report a connection: a node counts one from its handshake until the peer rejects its certificate.
 * @param running The members that run, each with its status if it has given it.
 */
function isDisconnected(status: NodeStatus, running: ReadonlyMap<string, NodeStatus | undefined>): boolean {
  const { peers, leader, failure } = status;
  if (leader !== undefined || failure !== undefined) return false;
  const isDeniedBy = (id: string): boolean => {
    const other = running.get(id);
    return other !== undefined && replicationOf(other, status.id).connected === false;
  };
  return peers.some(({ id }) => running.has(id)) && !peers.some(({ id, connected }) => connected && !isDeniedBy(id));
}

export function isRefusal(error: RaftError | undefined): boolean {
  return error !== undefined && REFUSALS.has(error.code);
}

/** The node has responded, so it is not down. */
export function lacksGroup(error: RaftError | undefined): boolean {
  return error?.code === 'GROUP_NOT_FOUND';
}

/** Client transports report a rejected certificate or another protocol with this class, but no network error. */
export function failsHandshake(error: RaftError | undefined): boolean {
  return error instanceof ProtocolError;
}

export function stateOf({ status, error, obstacle, isConnected }: SurveyedNode): MemberState {
  // Open connections outlast a certificate, so the member may still vote.
  if (failsHandshake(error)) return isConnected === true ? 'unknown' : 'refused';
  if (lacksGroup(error)) return 'stopped';
  if (status === undefined) return error === undefined || isRefusal(error) ? 'unknown' : 'down';
  if (status.failure !== undefined) return 'stopped';
  if (obstacle !== undefined) return obstacle === 'disconnected' ? 'disconnected' : 'refused';
  if (status.divergence !== undefined) return 'differs';
  return status.disk?.state === 'full' ? 'disk full' : 'up';
}

export function mayRun(member: Member): boolean {
  return !['down', 'stopped', 'refused', 'disconnected'].includes(stateOf(member));
}

export function hasMajority(members: readonly Member[]): boolean {
  return spareVoters(members, mayRun) >= 0;
}

/** Followers name their leader for a while after it has died or stepped down. */
export function leaderOf(best: NodeStatus, members: readonly Member[]): string | undefined {
  const named = members.find(({ id }) => id === best.leader);
  return named !== undefined && mayRun(named) && (named.status?.role ?? 'leader') === 'leader' ? named.id : undefined;
}

/**
 * Finds a node with its original data, if half or more of its voters have lost theirs and have bootstrapped again.
 * Both histories have the same cluster id, so only the stores of their members tell them apart.
 */
export function findOriginal(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  // With a leader, such a node has only missed the renewal of its peers. A leader of a second history stops.
  if (statuses.some(({ role, failure }) => role === 'leader' && failure === undefined)) return undefined;
  return statuses.find((original) => statuses.some((other) => hasReplacedVoters(original, other)));
}

function hasReplacedVoters(original: NodeStatus, other: NodeStatus): boolean {
  const stores = new Map(other.membership.members.map(({ id, store }) => [id, store]));
  const voters = original.membership.members.filter(({ role }) => role !== 'learner');
  const replaced = voters.filter(({ id, store }) => store !== undefined && (stores.get(id) ?? store) !== store);
  const isOtherReplaced = other.clusterId === original.clusterId && replaced.some(({ id }) => id === other.id);
  return isOtherReplaced && 2 * replaced.length >= voters.length;
}

/** A member's replication state. `match` and `lag` are known only from a leader's status. */
interface Replication {
  readonly match: number | undefined;
  readonly lag: number | undefined;
  readonly connected: boolean | undefined;
}

export function replicationOf({ id: self, role, lastIndex, peers }: NodeStatus, id: string): Replication {
  if (id === self)
    return {
      match: role === 'leader' ? lastIndex : undefined,
      lag: role === 'leader' ? 0 : undefined,
      connected: true,
    };
  const peer = peers.find((each) => each.id === id);
  const match = peer?.replication?.matchIndex;
  return { match, lag: match === undefined ? undefined : Math.max(0, lastIndex - match), connected: peer?.connected };
}

/** Entries behind the leader. A new leader knows nothing about the log of a member that it has not reached. */
export function lagOf({ id, status }: SurveyedNode, best: NodeStatus): number | undefined {
  const { lag, match } = replicationOf(best, id);
  return match === 0 ? status && Math.max(0, best.lastIndex - status.lastIndex) : lag;
}

export function follows({ id, status }: SurveyedNode, best: NodeStatus): boolean {
  return status?.leader === best.leader && status?.term === best.term && replicationOf(best, id).connected !== false;
}

export function isLoading({ snapshot }: NodeStatus): boolean {
  return snapshot.activity === 'fetching' || snapshot.activity === 'installing';
}

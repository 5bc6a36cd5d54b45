import { checkAppVersion } from '../../model/app-version.js';
import type { Configuration } from '../../model/configuration.js';
import { invariant } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { Seat } from '../../model/seat.js';
import type {
  SeatInfo,
  PreVoteReply,
  PreVoteRequest,
  TimeoutNow,
  VoteReply,
  VoteRequest,
} from '../../model/messages.js';
import { areBothEmpty, isListening, extendListening, proposeRecord } from '../identity/auto-bootstrap.js';
import { hasRecord, mayVoteFor } from '../identity/bootstrap.js';
import { becomeLeader, countOwnLeadership, leaveLeadership } from '../leadership.js';
import { countLeaderContact, countLeadership, countRest } from '../log/log-time.js';
import { armElection, armRetry, electionDeadline, shortenElectionTimer, wake } from './election-timer.js';
import { awaitsRestoredState } from './first-entries.js';
import { isImpostor, ownSeat, peerSeat } from '../identity/seats.js';
import { isVoter, tally } from '../quorum.js';
import { comesFirst, isLeaderless, scheduleStartupElection, recordLeaderlessPeer } from './restart.js';
import { versionsForCandidate } from '../membership/raise.js';
import { VOTES, type ConsensusState } from '../state.js';

/** Handles contact from the leader of this term. A quiescent follower of that leader stays quiescent. */
export function onLeaderContact(s: ConsensusState, leader: NodeId): void {
  const isNewLeader = s.leader !== leader || s.role !== 'follower';
  if (s.leader !== leader) s.phi.reset();
  countLeaderContact(s);
  s.leaderContact = s.now;
  s.contactLeader = leader;
  s.leaderLost = false;
  s.excused = false;
  if (isNewLeader) {
    s.role = 'follower';
    s.leader = leader;
    s.silentCandidacies = 0;
    s.votes = VOTES.empty;
    s.ownVoteAfter = undefined;
    s.emitState();
  }
  if (isNewLeader || !s.atRest) armElection(s);
}

/** Steps down with no known leader. The caller may have raised the term. */
export function becomeFollower(s: ConsensusState): void {
  if (s.role === 'leader') leaveLeadership(s);
  s.role = 'follower';
  s.votes = VOTES.empty;
  s.ownVoteAfter = undefined;
  s.emitState();
  armElection(s);
}

/** Adopts a peer's higher term and steps down. */
export function catchUpTerm(s: ConsensusState, term: number): void {
  countRest(s);
  if (s.leadership !== undefined) countOwnLeadership(s, s.leadership);
  s.adoptTerm(term, undefined);
  becomeFollower(s);
}

/**
 * Leader stickiness: whether this voter's promise to a leader still holds (rule 9). A leader is always sticky;
 * check-quorum deposes it if it loses its quorum. A closed connection to the leader ends the promise only if leases
 * are off.
 */
function isSticky(s: ConsensusState, candidate: NodeId): boolean {
  const { electionTimeoutMin } = s.options;
  if (s.role === 'leader') return true;
  // The leader's host vouches for it. But a leader that campaigns has evidently stepped down.
  if (s.atRest && s.leader !== candidate) return true;
  // A lost leader also ends a promise from before the restart: the node has since found the leader and lost it.
  if (s.leaderLost && !s.settings.leases) return false;
  if (s.leaderContact !== undefined && s.now - s.leaderContact < electionTimeoutMin) return true;
  // No promise can have been made in term 0.
  return s.term > 0 && s.now - s.startedAt < electionTimeoutMin && !isLeaderless(s);
}

/** Whether a candidate's log is at least as new as this one: by last term, then by last index (Raft §5.4.1). */
function isUpToDate(s: ConsensusState, lastTerm: number, lastIndex: number): boolean {
  // A candidate that lacks committed entries is behind, whatever its last term.
  if (lastIndex < s.commitIndex) return false;
  return lastTerm > s.log.lastTerm || (lastTerm === s.log.lastTerm && lastIndex >= s.log.lastIndex);
}

/**
 * Handles the election timeout. If the timer fired late, a local stall may explain the silence, so the leader gets one
 * more heartbeat interval, once.
 *
 * A node whose disk is stalled or full is unfit to lead, and does not campaign (rules 10, 17). Its log may be the
 * longest only in memory, but a majority with working disks can elect a leader without its vote.
 */
export function onElectionTimeout(s: ConsensusState): void {
  const { heartbeatInterval } = s.options;
  const late = s.now - electionDeadline(s) >= heartbeatInterval / 2;
  if (late && !s.excused && !s.leaderLost && s.leader !== undefined) {
    s.excused = true;
    s.electionAt = s.now + heartbeatInterval;
    return;
  }
  if (!s.isElectable()) {
    s.electionAt = Infinity;
    forgetLeader(s);
    return;
  }
  if (s.diskFull || s.now >= s.diskStallsAt(s.options.electionTimeoutMin)) {
    armRetry(s);
    forgetLeader(s);
    return;
  }
  if (awaitsRestoredState(s)) {
    armRetry(s);
    return;
  }
  if (late) extendListening(s);
  if (isListening(s)) {
    waitForOlderCluster(s);
    return;
  }
  if (s.role === 'candidate' && !isSplit(s)) s.silentCandidacies++;
  startPreVote(s);
}

/** Postpones the first election until after `listenUntil`. The voters keep their order. */
function waitForOlderCluster(s: ConsensusState): void {
  const { listenUntil } = s;
  s.electionAt = listenUntil + (s.isAlone ? 0 : s.random.between(0.5, 1) * s.options.electionTimeoutMin);
  scheduleStartupElection(s, listenUntil - s.now);
}

/**
 * Whether this node waits for the responses of an election that it can win, with a timer that ends the wait.
 * A pre-candidate without a bootstrap record only collects information, and may do so for a long time.
 */
export function isCampaigning(s: ConsensusState): boolean {
  if (s.role === 'follower' || s.electionAt === Infinity || s.stopped || s.diskFull) return false;
  return s.role === 'candidate' || hasRecord(s);
}

/** A node that cannot campaign still forgets a silent leader, so that callers do not wait for a dead node. */
function forgetLeader(s: ConsensusState): void {
  if (s.leader === undefined) return;
  s.leader = undefined;
  s.emitState();
}

/** Checks whether an election could succeed, without disrupting the cluster (thesis §9.6). */
function startPreVote(s: ConsensusState): void {
  if (s.role === 'preCandidate') s.writeOwedNotes();
  s.role = 'preCandidate';
  s.leader = undefined;
  s.votes = VOTES.with(VOTES.empty, s.identity.node, true);
  s.ownVoteAfter = undefined;
  s.emitState();
  armRetry(s);
  if (tally(s.configuration, s.votes) === 'won' && campaignIfAllowed(s)) return;
  for (const { id } of s.others()) requestPreVote(s, id);
}

/** Requests a pre-vote. The request carries this node's view of both seats, and the response the receiver's. */
export function requestPreVote(s: ConsensusState, to: NodeId): void {
  const { lastIndex, lastTerm } = s.log;
  const store = s.peerStores.get(to);
  const binding = store !== undefined && isImpostor(s, to, store) ? { bindsOtherStore: true } : undefined;
  s.send(to, { type: 'preVoteRequest', term: s.term + 1, lastIndex, lastTerm, ...seatInfoFor(s, to), ...binding });
}

/** Campaigns after a won pre-vote, if this node has or can propose a bootstrap record (rule 21). */
function campaignIfAllowed(s: ConsensusState): boolean {
  const proposed = proposeRecord(s);
  if (proposed === undefined && !hasRecord(s)) return false;
  campaign(s, false, proposed);
  return true;
}

/** Starts an election (Raft §5.2). The self-vote counts, and the requests are sent, only once that vote is durable. */
function campaign(s: ConsensusState, transfer: boolean, proposed?: Configuration): void {
  // As leader, this node would commit a raise of the app's version that its build lacks.
  checkAppVersion(s.configuration, s.identity.appVersion);
  s.role = 'candidate';
  s.votes = VOTES.empty;
  s.proposedRecord = proposed;
  s.ownVoteAfter = s.adoptTerm(s.term + 1, s.identity.node);
  s.emitState();
  armRetry(s);
  for (const { id } of s.others()) {
    s.send(id, {
      type: 'voteRequest',
      term: s.term,
      lastIndex: s.log.lastIndex,
      lastTerm: s.log.lastTerm,
      transfer,
      ...seatInfoFor(s, id),
    });
  }
}

/** Counts the self-vote if it has become durable. */
export function ownVoteWritten(s: ConsensusState): void {
  if (s.ownVoteAfter === undefined || s.ownVoteAfter > s.durableHardState) return;
  invariant(s.role === 'candidate' && s.votedFor === s.identity.node, 'a vote for itself outside of a candidacy');
  s.ownVoteAfter = undefined;
  countVote(s, s.identity.node, true);
}

function countVote(s: ConsensusState, from: NodeId, granted: boolean): void {
  if (!s.votes.has(from)) s.votes = VOTES.with(s.votes, from, granted);
  const result = tally(s.configuration, s.votes);
  if (result === 'open') return;
  if (result === 'lost') {
    s.role = 'follower';
    s.emitState();
    return;
  }
  if (s.role === 'candidate') becomeLeader(s);
  else campaignIfAllowed(s);
}

/** The seat fields of a vote or pre-vote request. */
function seatInfoFor(s: ConsensusState, to: NodeId): SeatInfo {
  return { seat: peerSeat(s, to), standing: standingOf(s) };
}

function isEligible(s: ConsensusState, candidate: SeatInfo): boolean {
  return mayVoteFor(s, candidate) || areBothEmpty(s, candidate);
}

/** The seat that this node reports. With a bootstrap record it is not empty, even if its store is not bound. */
function standingOf(s: ConsensusState): Seat {
  const seat = ownSeat(s);
  return seat === 'none' && hasRecord(s) ? 'offered' : seat;
}

/** Lets a requester without a seat learn whether the cluster is bootstrapped. */
function standingFor(s: ConsensusState, { standing }: SeatInfo): { standing?: Seat } {
  return standing === 'none' ? { standing: standingOf(s) } : {};
}

/**
 * A pre-vote writes nothing and changes neither term nor vote (rule 8). The response does not depend on membership in
 * the local configuration.
 */
export function onPreVoteRequest(s: ConsensusState, from: NodeId, m: PreVoteRequest): void {
  recordLeaderlessPeer(s, from);
  wakePeer(s, from);
  const granted = m.term > s.term && isEligible(s, m) && !isSticky(s, from) && isUpToDate(s, m.lastTerm, m.lastIndex);
  // Older builds close the connection at a refusal in term 0.
  if (!granted && s.term === 0) return;
  const term = granted ? m.term : s.term;
  s.send(from, { type: 'preVoteReply', term, granted, ...standingFor(s, m), ...versionsForCandidate(s) });
  if (granted) yieldToRival(s, from, m);
  else campaignInstead(s, from, m);
}

/**
 * Two pre-candidates that grant each other's request would both campaign and split the vote. So the one with the older
 * log, or else the later one in voter order, ends its pre-vote. The other's request arrives before its grant, so this
 * happens in time. Rejecting instead would let a node that cannot win block one that can.
 */
function yieldToRival(s: ConsensusState, from: NodeId, m: PreVoteRequest): void {
  if (s.role !== 'preCandidate') return;
  const isTie = m.lastTerm === s.log.lastTerm && m.lastIndex === s.log.lastIndex;
  if (isTie && !comesFirst(s, from)) return;
  s.role = 'follower';
  s.emitState();
}

/**
 * If a voter was rejected only for its older log, it may be unable to win, so this node starts a pre-vote without
 * waiting for its timeout. A pre-candidate retries only if that voter had rejected it while still following the
 * leader.
 */
function campaignInstead(s: ConsensusState, from: NodeId, m: PreVoteRequest): void {
  if (m.term <= s.term || isSticky(s, from) || isUpToDate(s, m.lastTerm, m.lastIndex)) return;
  if (!s.isElectable() || !isVoter(s.configuration, from)) return;
  if (s.role === 'follower' || (s.role === 'preCandidate' && s.votes.get(from) === false)) schedulePreVote(s, 0);
}

export function onPreVoteReply(s: ConsensusState, from: NodeId, m: PreVoteReply): void {
  s.versionOfPeers = Math.max(s.versionOfPeers, m.clusterVersion ?? 0);
  s.appVersionOfPeers = Math.min(s.appVersionOfPeers, m.appVersion ?? 0);
  if (s.role !== 'preCandidate') return;
  // A grant echoes the requested term. Ignore grants for earlier requests.
  if (m.granted && m.term !== s.term + 1) return;
  countVote(s, from, m.granted);
}

/**
 * Grants or refuses a vote (Raft §5.2 and §5.4.1), with leader stickiness (thesis §4.2.3). The response does not depend
 * on membership in the local configuration (rule 8).
 */
export function onVoteRequest(s: ConsensusState, from: NodeId, m: VoteRequest): void {
  wakePeer(s, from);
  const sticky = !m.transfer && isSticky(s, from);
  if (m.term > s.term) {
    if (sticky) return;
    catchUpTerm(s, m.term);
  }
  // The promise holds even if the voter has already learnt the candidate's term from a third node. Without leases, the
  // election need not wait for it.
  const promised = sticky && s.settings.leases;
  const free = s.votedFor === undefined || s.votedFor === from;
  const granted =
    m.term === s.term &&
    free &&
    !promised &&
    isEligible(s, m) &&
    s.leader === undefined &&
    isUpToDate(s, m.lastTerm, m.lastIndex);
  if (granted && s.votedFor === undefined) {
    s.votedFor = from;
    s.persistHardState();
    armElection(s);
  }
  s.send(from, { type: 'voteReply', term: s.term, granted, ...standingFor(s, m) });
}

export function onVoteReply(s: ConsensusState, from: NodeId, m: VoteReply): void {
  if (m.term < s.term || s.role !== 'candidate') return;
  countVote(s, from, m.granted);
  // Another candidate may have won. Give it time to announce that.
  if (isSplit(s)) schedulePreVote(s, s.options.heartbeatInterval / 2 + s.voteTime);
}

/**
 * Whether a voter has refused this candidate, and the votes that can still be expected make no majority. None is
 * expected from a voter that is not connected, or from the leader whose silence has caused the election.
 */
function isSplit(s: ConsensusState): boolean {
  if (![...s.votes.values()].includes(false)) return false;
  const votes = new Map(s.votes);
  for (const { id } of s.others()) {
    if (!votes.has(id) && (id === s.contactLeader || !s.peerStores.has(id))) votes.set(id, false);
  }
  return tally(s.configuration, votes) === 'lost';
}

/** A peer that requests a vote is awake. If this node leads, the peer gets heartbeats again. */
function wakePeer(s: ConsensusState, from: NodeId): void {
  s.leadership?.peers.get(from)?.rouse(s.now);
}

/**
 * A closed connection to the leader signals failure faster than a timeout, and pre-vote makes a false alarm harmless.
 * If leases are on, the node still waits for its promise to expire.
 */
export function onLeaderConnectionClosed(s: ConsensusState): void {
  if (s.atRest) countLeadership(s, s.now);
  s.leaderLost = true;
  wake(s);
  // A learner cannot campaign, so it gains nothing from a shorter timer.
  if (s.role !== 'follower' || !s.isElectable()) return;
  schedulePreVote(s, 0);
}

/** Begins a pre-vote after `delay` and a random time, so that two nodes seldom begin together. */
function schedulePreVote(s: ConsensusState, delay: number): void {
  shortenElectionTimer(s, delay + s.random.between(0, s.options.closedConnectionSpread));
}

/**
 * The leader's host no longer vouches for it. The pre-vote waits one heartbeat interval, because other followers may
 * take that long to notice and would reject it until then.
 */
export function onLeaderNotVouched(s: ConsensusState): void {
  countRest(s);
  if (s.atRest) schedulePreVote(s, s.options.heartbeatInterval);
}

/** The leader is transferring leadership to this node. Ignored if the node needs a snapshot or its disk is full. */
export function onTimeoutNow(s: ConsensusState, from: NodeId, m: TimeoutNow): void {
  if (m.term < s.term || s.leadership !== undefined || s.needsSnapshot || s.diskFull || !s.isElectable()) return;
  if (s.leader !== undefined && s.leader !== from) {
    s.emit({ type: 'peerFault', peer: from, why: `hands over term ${m.term}, which ${s.leader} leads` });
    return;
  }
  if (s.leader === from) countLeaderContact(s);
  campaign(s, true);
}

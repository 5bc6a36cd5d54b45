import { EntryDraft } from '../model/entry-draft.js';
import { invariant } from '../model/errors.js';
import type { NodeId } from '../model/ids.js';
import { appendAsLeader } from './replication/append.js';
import { abandonChange } from './membership/change.js';
import { detectApplyStall } from './election/apply-stall.js';
import { firstEntries } from './election/first-entries.js';
import { Progress } from './replication/progress.js';
import { quorumValue } from './quorum.js';
import { assignWaitingReads, failReads, confirmWithAllIfDue, readsDeadline } from './reads/reads.js';
import { dropCompanions } from './quiescence/companions.js';
import { dropLeavingPeers } from './membership/leaving.js';
import { countLeadership, nextTimeBase } from './log/log-time.js';
import { RoundTimes } from './reads/round-times.js';
import { notifyRemovedPeers } from './membership/removal.js';
import { replicateAll, sendCommitNotices, sendHeartbeats } from './replication/replication.js';
import { isQuiet, mayRest, heartbeatStride } from './quiescence/rest.js';
import { VOTES, type ConsensusState, type Leadership } from './state.js';
import { transferIfDiskFull, transferByPriority, isTransferring, transferDeadline } from './election/transfer.js';

/** Announces the new leader and appends the no-op that commits the entries of earlier terms (Raft §8). */
export function becomeLeader(s: ConsensusState): void {
  invariant(
    s.role === 'candidate' && s.votedFor === s.identity.node && s.ownVoteAfter === undefined,
    'leadership without a durable own vote',
  );
  s.role = 'leader';
  s.leader = s.identity.node;
  s.electionAt = Infinity;
  s.silentCandidacies = 0;
  s.votes = VOTES.empty;
  const peers = new Map<NodeId, Progress>();
  for (const { id } of s.others())
    peers.set(id, new Progress(s.log.lastIndex + 1, s.now, s.options.heartbeatInterval / 2));
  const l: Leadership = {
    termStart: s.log.lastIndex + 1,
    since: s.now,
    timeBase: nextTimeBase(s),
    peers,
    round: 0,
    roundTimes: new RoundTimes(),
    roundBeganAt: s.now,
    heartbeatAt: s.now,
    askAllAt: Infinity,
    excusedAt: -Infinity,
    commitNoticeAt: undefined,
    appendAt: Infinity,
    committedAt: -Infinity,
    closeCommits: 0,
    reads: [],
    waitingReads: [],
    change: undefined,
    transfer: undefined,
    abdicated: false,
    leaseUsedAt: -Infinity,
    priorityAt: s.now + s.options.electionTimeoutMax,
    applyWait: undefined,
    retiredAt: Infinity,
    told: new Set(),
    promoted: undefined,
  };
  s.leadership = l;
  s.emitState();
  const entries = firstEntries(s);
  s.proposedRecord = undefined;
  appendAsLeader(s, l, EntryDraft.of(entries));
  heartbeatRound(s, l);
  replicateAll(s, l);
}

/** Appends as many entries of the draft as fit, and emits either `proposed` or `proposalRefused`. */
export function propose(s: ConsensusState, draft: EntryDraft, duringTransfer = false): void {
  const l = s.leadership;
  if (l === undefined) {
    s.emit({ type: 'proposalRefused', refusal: { reason: 'notLeader', leader: s.leaderElsewhere } });
    return;
  }
  if (duringTransfer ? l.transfer?.sent === true : isTransferring(l)) {
    s.emit({ type: 'proposalRefused', refusal: { reason: 'transferring' } });
    return;
  }
  // Entries of earlier leaders count too, or the log would grow with each leader that cannot commit (rule 18).
  const count = draft.countWithin(s.options.maxUncommittedBytes - s.uncommitted.bytes);
  if (count === 0) {
    s.emit({ type: 'proposalRefused', refusal: { reason: 'overloaded' } });
    return;
  }
  const batch = appendAsLeader(s, l, draft, count);
  s.emit({ type: 'proposed', term: s.term, firstIndex: batch.firstIndex, count });
  replicateAll(s, l);
}

/**
 * Sends a periodic heartbeat round. Deadlines are aligned, so that all groups of a host send in the same turn, in one
 * message per peer.
 */
function heartbeatRound(s: ConsensusState, l: Leadership): void {
  dropLeavingPeers(s, l);
  notifyRemovedPeers(s, l);
  transferIfDiskFull(s, l);
  detectApplyStall(s, l);
  transferByPriority(s, l);
  sendHeartbeats(s, l, { mayRest: mayRest(s, l), isQuiet: isQuiet(s, l) });
  assignWaitingReads(l);
  l.heartbeatAt = nextRoundAt(s, s.now, heartbeatStride(s, l));
}

/** The time of the first round after `time`. Groups that skip intervals are staggered across them. */
function nextRoundAt(
  { options: { heartbeatInterval }, identity }: ConsensusState,
  time: number,
  stride: number,
): number {
  if (stride === Infinity) return Infinity;
  const next = Math.floor(time / heartbeatInterval) + 1;
  const phase = (identity.precedence ?? 0) % stride;
  return (next + ((phase + stride - (next % stride)) % stride)) * heartbeatInterval;
}

/** Stops or resumes heartbeats, or reschedules the next round. Runs after every input. */
export function scheduleHeartbeats(s: ConsensusState, l: Leadership): void {
  const stride = heartbeatStride(s, l);
  const postponedTo = stride === 1 ? -Infinity : nextRoundAt(s, l.roundBeganAt, stride);
  l.heartbeatAt = postponedTo > s.now ? postponedTo : Math.min(l.heartbeatAt, nextRoundAt(s, s.now, stride));
}

/** The local time of the last contact with a quorum. `Infinity` while a quorum rests and its hosts vouch for it. */
function quorumContact(s: ConsensusState, l: Leadership): number {
  return quorumValue(s.configuration, (id) =>
    id === s.identity.node ? Infinity : (l.peers.get(id)?.heardAt(Infinity) ?? -Infinity),
  );
}

/**
 * When the leader must step down for lack of quorum contact or disk progress (rule 10). The disk gets the longer
 * timeout: if it pauses for a second, the other disks often do too, and a new leader would not help.
 */
export function stepDownDeadline(s: ConsensusState, l: Leadership): number {
  const { electionTimeoutMin, electionTimeoutMax } = s.options;
  const quorumDeadline = Math.max(quorumContact(s, l), l.since) + electionTimeoutMin;
  const diskDeadline = s.diskStallsAt(electionTimeoutMax);
  return Math.max(Math.min(quorumDeadline, diskDeadline), l.excusedAt + electionTimeoutMin / 2);
}

/**
 * Whether a local stall may explain the silence: the heartbeat timer is late, so the event loop was blocked or the
 * process paused. Allowed once until the next quorum contact. Safety does not depend on this: a quorum confirms reads,
 * and a deposed leader learns of the next term.
 */
function wasStalled(s: ConsensusState, l: Leadership): boolean {
  return s.now - l.heartbeatAt >= s.options.heartbeatInterval / 2 && quorumContact(s, l) > l.excusedAt;
}

/** The next moment at which this leader has something to do. */
export function leaderDeadline(s: ConsensusState, l: Leadership): number {
  return Math.min(
    l.heartbeatAt,
    l.commitNoticeAt ?? Infinity,
    l.appendAt,
    readsDeadline(l),
    stepDownDeadline(s, l),
    transferDeadline(s, l),
  );
}

/** Returns false if the leader must step down. */
export function leaderTick(s: ConsensusState, l: Leadership): boolean {
  if (s.now >= stepDownDeadline(s, l)) {
    if (!wasStalled(s, l)) return false;
    l.excusedAt = s.now;
  }
  if (s.now >= l.appendAt) replicateAll(s, l);
  if (s.now >= l.heartbeatAt) heartbeatRound(s, l);
  confirmWithAllIfDue(s, l);
  if (l.commitNoticeAt !== undefined && s.now >= l.commitNoticeAt) {
    // If nothing else is pending, this is the last round before the group becomes quiescent.
    if (isQuiet(s, l)) heartbeatRound(s, l);
    else sendCommitNotices(s, l, mayRest(s, l));
  }
  return true;
}

/** Counts this leadership as log time, up to the last contact with a quorum. Call it before the term changes. */
export function countOwnLeadership(s: ConsensusState, l: Leadership): void {
  countLeadership(s, Math.min(s.now, quorumContact(s, l)));
}

export function leaveLeadership(s: ConsensusState): void {
  const l = s.leadership;
  invariant(l !== undefined, 'no leadership to leave');
  countOwnLeadership(s, l);
  s.leadership = undefined;
  if (s.leader === s.identity.node) s.leader = undefined;
  dropCompanions(s, l);
  failReads(s, l);
  abandonChange(s, l);
  s.emitContacts();
}

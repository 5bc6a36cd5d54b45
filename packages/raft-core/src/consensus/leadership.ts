import { EntryDraft } from '../model/entry-draft.js';
import { invariant } from '../model/errors.js';
import type { NodeId } from '../model/ids.js';
import { appendOwn } from './append.js';
import { abandonChange } from './change.js';
import { firstEntries } from './first-entries.js';
import { Progress } from './progress.js';
import { quorumValue } from './quorum.js';
import { adoptWaiting, failReads, hurryReads, readsDeadline } from './reads.js';
import { leaveCompanions } from './companions.js';
import { dismissLeaving } from './leaving.js';
import { countLeadership, nextTimeBase } from './log-time.js';
import { RoundTimes } from './round-times.js';
import { tellRemoved } from './removal.js';
import { replicateAll, sendCommitNotices, sendHeartbeats } from './replication.js';
import { isQuiet, mayRest, roundsApart } from './rest.js';
import { VOTES, type ConsensusState, type Leadership } from './state.js';
import { considerFullDisk, considerPriority, isHandingOver, transferDeadline } from './transfer.js';

/** The election is won: announce it, and append the no-op that will commit what came before (Raft §8). */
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
    retiredAt: Infinity,
    told: new Set(),
  };
  s.leadership = l;
  s.emitState();
  const entries = firstEntries(s);
  s.proposedRecord = undefined;
  appendOwn(s, l, EntryDraft.of(entries));
  beat(s, l);
  replicateAll(s, l);
}

/** Takes as many of a draft as there is room for; answers by one effect. */
export function propose(s: ConsensusState, draft: EntryDraft): void {
  const l = s.leadership;
  if (l === undefined) {
    s.emit({ type: 'proposalRefused', refusal: { reason: 'notLeader', leader: s.leaderElsewhere } });
    return;
  }
  if (isHandingOver(l)) {
    s.emit({ type: 'proposalRefused', refusal: { reason: 'transferring' } });
    return;
  }
  // What former leaders have left counts too: a quorum that stays away must not let the log grow with each new leader (rule 18).
  const count = draft.countWithin(s.options.maxUncommittedBytes - s.uncommitted.bytes);
  if (count === 0) {
    s.emit({ type: 'proposalRefused', refusal: { reason: 'overloaded' } });
    return;
  }
  const batch = appendOwn(s, l, draft, count);
  s.emit({ type: 'proposed', term: s.term, firstIndex: batch.firstIndex, count });
  replicateAll(s, l);
}

/** A periodic round. Deadlines lie on a common grid, so that all groups of a host beat in one turn (one message per peer). */
function beat(s: ConsensusState, l: Leadership): void {
  dismissLeaving(s, l);
  tellRemoved(s, l);
  considerFullDisk(s, l);
  considerPriority(s, l);
  sendHeartbeats(s, l, { mayRest: mayRest(s, l), isQuiet: isQuiet(s, l) });
  adoptWaiting(l);
  l.heartbeatAt = nextRoundAt(s, s.now, roundsApart(s, l));
}

/** The first round after `time`. Groups that need only one of several take different ones. */
function nextRoundAt(
  { options: { heartbeatInterval }, identity }: ConsensusState,
  time: number,
  apart: number,
): number {
  if (apart === Infinity) return Infinity;
  const next = Math.floor(time / heartbeatInterval) + 1;
  const turn = (identity.precedence ?? 0) % apart;
  return (next + ((turn + apart - (next % apart)) % apart)) * heartbeatInterval;
}

/** After whatever happened: heartbeats end, begin again, or come sooner. */
export function scheduleHeartbeats(s: ConsensusState, l: Leadership): void {
  const apart = roundsApart(s, l);
  const putOff = apart === 1 ? -Infinity : nextRoundAt(s, l.roundBeganAt, apart);
  l.heartbeatAt = putOff > s.now ? putOff : Math.min(l.heartbeatAt, nextRoundAt(s, s.now, apart));
}

/** When a quorum was last heard, by the clock of this leader; Infinity while one rests, and its hosts are heard in its stead. */
function quorumContact(s: ConsensusState, l: Leadership): number {
  return quorumValue(s.configuration, (id) =>
    id === s.identity.node ? Infinity : (l.peers.get(id)?.heardAt(Infinity) ?? -Infinity),
  );
}

/**
 * The moment at which this leader must give up if nothing is heard or written until then (rule 10). A disk gets the longer
 * of the two timeouts: where it pauses for a second, those of the others often do too, and another leader helps nobody.
 */
export function resignAt(s: ConsensusState, l: Leadership): number {
  const { electionTimeoutMin, electionTimeoutMax } = s.options;
  const alone = Math.max(quorumContact(s, l), l.since) + electionTimeoutMin;
  const stalled = s.diskStallsAt(electionTimeoutMax);
  return Math.max(Math.min(alone, stalled), l.excusedAt + electionTimeoutMin / 2);
}

/**
 * Whether the silence may be this node's own: it comes late to its own heartbeat, so its loop was blocked or its
 * process paused, and nobody could be heard. Excused once until a quorum is heard again. Nothing rests on it but
 * patience: a read is confirmed by a quorum, and a deposed leader hears of the next term.
 */
function wasAway(s: ConsensusState, l: Leadership): boolean {
  return s.now - l.heartbeatAt >= s.options.heartbeatInterval / 2 && quorumContact(s, l) > l.excusedAt;
}

/** The next moment at which this leader has something to do. */
export function leaderDeadline(s: ConsensusState, l: Leadership): number {
  return Math.min(
    l.heartbeatAt,
    l.commitNoticeAt ?? Infinity,
    l.appendAt,
    readsDeadline(l),
    resignAt(s, l),
    transferDeadline(s, l),
  );
}

/** Returns false where the leader has to step down. */
export function leaderTick(s: ConsensusState, l: Leadership): boolean {
  if (s.now >= resignAt(s, l)) {
    if (!wasAway(s, l)) return false;
    l.excusedAt = s.now;
  }
  if (s.now >= l.appendAt) replicateAll(s, l);
  if (s.now >= l.heartbeatAt) beat(s, l);
  hurryReads(s, l);
  if (l.commitNoticeAt !== undefined && s.now >= l.commitNoticeAt) {
    // Where nothing else is left to say, it is the last round before the group is at rest.
    if (isQuiet(s, l)) beat(s, l);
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
  leaveCompanions(s, l);
  failReads(s, l);
  abandonChange(s, l);
  s.emitContacts();
}

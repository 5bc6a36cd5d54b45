import type { EntryBatch } from '../../model/entry-batch.js';
import { invariant } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import type { AppendReply, HeartbeatReply } from '../../model/messages.js';
import { allowRest } from '../quiescence/companions.js';
import type { Progress } from './progress.js';
import { isVoter, quorumValue } from '../quorum.js';
import { stopForLoss } from '../identity/losses.js';
import { seatFor } from '../identity/seats.js';
import { offerSnapshot } from '../snapshots/snapshot-offers.js';
import type { ConsensusState, Leadership } from '../state.js';
import { delayAppend } from './append-delay.js';

/** A read contacts the fastest quorum first, and all voters after the heartbeat interval divided by this. */
const READ_FALLBACK_DIVISOR = 16;

/** Sends a follower its missing entries, up to the in-flight limits. */
export function replicate(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (p.state === 'replicate' && p.nextIndex <= s.log.baseIndex) p.toProbe(p.nextIndex);
  if (p.state === 'probe') {
    probe(s, l, to, p);
    return;
  }
  if (delayAppend(s, l, p)) return;
  while (p.nextIndex <= s.log.lastIndex && !p.reading && p.hasRoom(s.options)) {
    const batch = nextBatch(s, l, to, p);
    if (batch === undefined) return;
    sendAppend(s, to, p, batch);
    p.sent(batch.lastIndex, batch.byteLength, s.now);
  }
}

/** Immediately sends the entries that were delayed for a follower. */
export function flushDelayedEntries(s: ConsensusState, l: Leadership, to: NodeId): void {
  const p = l.peers.get(to);
  if (p?.state !== 'replicate' || !p.isSpare) return;
  p.isSpare = false;
  replicate(s, l, to, p);
}

/** Sends one message at a time until the match index is found. */
function probe(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (p.probeOut || p.reading) return;
  if (p.nextIndex <= s.log.baseIndex) {
    offerSnapshot(s, l, to, p);
    markProbeSent(s, l, p);
    return;
  }
  let batch: EntryBatch | undefined;
  if (p.nextIndex <= s.log.lastIndex) {
    batch = nextBatch(s, l, to, p);
    if (batch === undefined) return;
  }
  sendAppend(s, to, p, batch);
  markProbeSent(s, l, p);
}

/**
 * Returns whether the batch fits in a message. An entry written under higher limits may not. The follower is then
 * offered a snapshot that covers the entry, and one is requested if none exists.
 */
function checkFitsMessage(s: ConsensusState, l: Leadership, to: NodeId, p: Progress, batch: EntryBatch): boolean {
  const { firstIndex, byteLength } = batch;
  if (byteLength <= s.maxMessageBytes) return true;
  p.toProbe(firstIndex);
  if (s.snapshot.index >= firstIndex) {
    offerSnapshot(s, l, to, p);
  } else if (s.appliedIndex >= firstIndex) {
    s.emit({ type: 'snapshotWanted' });
  } else {
    const why =
      `entry ${firstIndex} has ${byteLength} bytes, and messages may have ${s.maxMessageBytes}: ` +
      'raise maxMessageBytes';
    s.emit({ type: 'peerFault', peer: to, why });
  }
  markProbeSent(s, l, p);
  return false;
}

function markProbeSent(s: ConsensusState, l: Leadership, p: Progress): void {
  p.probeOut = p.state === 'probe';
  p.askedRound = l.round;
  p.askedAt = s.now;
}

/**
 * Sends an empty append after a missing response. The entries are not resent, because a slow link or disk may only
 * have delayed them. The connection is ordered, so the follower rejects this append if they were lost.
 */
function sendEmptyProbe(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (p.nextIndex <= s.log.baseIndex) offerSnapshot(s, l, to, p);
  else sendAppend(s, to, p, undefined);
  markProbeSent(s, l, p);
}

/** Returns the next entries if they are cached and fit in a message. Emits `readLog` if they are not cached. */
function nextBatch(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): EntryBatch | undefined {
  const { maxAppendBytes } = s.options;
  const batch = s.log.cached(p.nextIndex, s.log.lastIndex, maxAppendBytes);
  if (batch !== undefined) return checkFitsMessage(s, l, to, p, batch) ? batch : undefined;
  // Uncached entries are durable, so storage has them.
  p.reading = true;
  s.emit({ type: 'readLog', peer: to, from: p.nextIndex, to: s.log.durableIndex, maxBytes: maxAppendBytes });
  return undefined;
}

function sendAppend(s: ConsensusState, to: NodeId, p: Progress, entries: EntryBatch | undefined): void {
  const prevIndex = p.nextIndex - 1;
  const prevTerm = s.log.termAt(prevIndex);
  invariant(prevTerm !== undefined, () => `no term known at ${prevIndex}`);
  p.commitSent = Math.max(p.commitSent, Math.min(s.commitIndex, entries?.lastIndex ?? prevIndex));
  p.settledRound = undefined;
  const message = { type: 'append', term: s.term, prevIndex, prevTerm, commit: s.commitIndex, entries } as const;
  const seat = seatFor(s, to, p);
  s.send(to, seat === undefined || (seat === 'taken' && p.state === 'replicate') ? message : { ...message, seat });
}

/** The highest index sent to all followers in the `replicate` state. The others are served from storage anyway. */
export function sentToAll(l: Leadership | undefined): number {
  let index = Infinity;
  for (const p of l?.peers.values() ?? []) if (p.state === 'replicate') index = Math.min(index, p.nextIndex - 1);
  return index;
}

export function replicateAll(s: ConsensusState, l: Leadership): void {
  l.appendAt = Infinity;
  for (const [id, progress] of l.peers) replicate(s, l, id, progress);
}

/** Handles the result of a `readLog` effect. */
export function onLogRead(s: ConsensusState, l: Leadership, peer: NodeId, batch: EntryBatch): void {
  const p = l.peers.get(peer);
  if (p === undefined || !p.reading) return;
  p.reading = false;
  // The peer's progress or the term may have changed during the read. Use the batch only if it is still the peer's
  // next one and matches the log.
  const isNext =
    batch.firstIndex === p.nextIndex &&
    batch.firstIndex > s.log.baseIndex &&
    batch.lastIndex <= s.log.lastIndex &&
    s.log.termAt(batch.lastIndex) === batch.term(batch.lastIndex);
  if (isNext && !p.probeOut) {
    if (!checkFitsMessage(s, l, peer, p, batch)) return;
    sendAppend(s, peer, p, batch);
    if (p.state === 'probe') markProbeSent(s, l, p);
    else p.sent(batch.lastIndex, batch.byteLength, s.now);
  }
  replicate(s, l, peer, p);
}

/** The quiescence flags of a heartbeat round. See `rest.ts`. */
export interface RestFlags {
  /** Whether the receivers may rest. */
  readonly mayRest: boolean;
  /** Whether all reachable followers are up to date. Settled followers then get no heartbeat. */
  readonly isQuiet: boolean;
}

const NO_REST: RestFlags = { mayRest: false, isQuiet: false };

function beginRound(s: ConsensusState, l: Leadership): void {
  l.round++;
  l.roundTimes.began(l.round, s.now, s.options);
}

/** Begins a round of heartbeats. */
export function sendHeartbeats(s: ConsensusState, l: Leadership, { mayRest, isQuiet } = NO_REST): number {
  beginRound(s, l);
  l.roundBeganAt = s.now;
  l.askAllAt = Infinity;
  for (const [id, p] of l.peers) {
    if (isQuiet && p.isSettled) continue;
    sendHeartbeat(s, l, id, p, mayRest);
    if (isQuiet) p.settledRound ??= l.round;
  }
  l.commitNoticeAt = undefined;
  return l.round;
}

/**
 * Begins a round with only the fastest voters that form a quorum. If they have not responded by `askAllAt`, a round
 * goes to all peers.
 */
export function heartbeatFastestQuorum(s: ConsensusState, l: Leadership): void {
  beginRound(s, l);
  const { node } = s.identity;
  const speed = (id: NodeId): number => (id === node ? Infinity : -(l.peers.get(id)?.delay(s.now) ?? Infinity));
  const threshold = quorumValue(s.configuration, speed);
  for (const [id, p] of l.peers)
    if (speed(id) >= threshold && isVoter(s.configuration, id)) sendHeartbeat(s, l, id, p, false);
  l.askAllAt = s.now + s.options.heartbeatInterval / READ_FALLBACK_DIVISOR;
}

/** Sends one heartbeat. Its commit index is capped at the receiver's match index (rule 5). */
function sendHeartbeat(s: ConsensusState, l: Leadership, to: NodeId, p: Progress, mayRest: boolean): void {
  const commit = Math.min(p.matchIndex, s.commitIndex);
  p.commitSent = Math.max(p.commitSent, commit);
  p.told(l.round, s.now);
  if (p.leaving !== undefined && commit >= p.leaving.index) p.leaving.toldRound ??= l.round;
  const isKnown = p.isNear(s.log.baseIndex) && s.peerStores.has(to) && s.peerBuilds.get(to)?.rests === true;
  const isAllowed = mayRest && isKnown;
  if (isAllowed) allowRest(s, l, p);
  else p.rouse(s.now);
  const rest = isAllowed ? { rest: 0 } : undefined;
  const message = { type: 'heartbeat', term: s.term, commit, round: l.round, ...rest } as const;
  const seat = seatFor(s, to, p);
  s.send(to, seat === undefined || seat === 'taken' ? message : { ...message, seat });
}

/** Sends the new commit index to the followers that lack it. */
export function sendCommitNotices(s: ConsensusState, l: Leadership, mayRest: boolean): void {
  l.commitNoticeAt = undefined;
  for (const [id, p] of l.peers) {
    // The delayed append will carry the commit index.
    if (delayAppend(s, l, p)) continue;
    if (p.commitSent < Math.min(s.commitIndex, p.matchIndex)) sendHeartbeat(s, l, id, p, mayRest);
  }
}

/** Returns whether the follower's match index has grown. */
export function onAppendReply(s: ConsensusState, l: Leadership, from: NodeId, m: AppendReply): boolean {
  const p = l.peers.get(from);
  if (p === undefined) return false;
  p.lastContact = s.now;
  p.answered = true;
  if (!m.accepted) {
    onRejected(s, l, from, p, m);
    return false;
  }
  if (m.matchIndex > s.log.lastIndex) {
    s.emit({
      type: 'peerFault',
      peer: from,
      why: `acknowledged entry ${m.matchIndex}, but the log ends at ${s.log.lastIndex}`,
    });
    // Such an entry must have been committed before this term, so a legitimate leader would have it.
    stopForLoss(s, from, m.matchIndex);
    return false;
  }
  const advanced = p.matched(m.matchIndex);
  if (p.matchIndex >= s.commitIndex) p.catchUpFrom = undefined;
  // A response to an older message does not prove a match at the current probe position.
  if (p.state === 'probe' && m.matchIndex >= p.nextIndex - 1) p.toReplicate();
  replicate(s, l, from, p);
  return advanced;
}

/**
 * The logs differ at or before `prevIndex`. The hint is the follower's last entry there with a term of at most
 * `prevTerm`. The next guess is the leader's last entry with a term of at most the hint's, so each divergent term
 * costs one round trip.
 */
function onRejected(
  s: ConsensusState,
  l: Leadership,
  from: NodeId,
  p: Progress,
  m: Extract<AppendReply, { accepted: false }>,
): void {
  const current =
    p.state === 'probe'
      ? p.probeOut && m.prevIndex === p.nextIndex - 1
      : m.prevIndex > p.matchIndex && m.prevIndex < p.nextIndex;
  // Ignore responses to older messages.
  if (!current) return;
  if (m.prevIndex <= p.matchIndex) {
    // The follower's disk was rolled back. It must not count for the lost entries, which are sent again.
    s.emit({ type: 'peerFault', peer: from, why: `has lost entry ${m.prevIndex}, which it had acknowledged` });
    p.matchIndex = 0;
  }
  if (m.hintIndex >= m.prevIndex && m.prevIndex > 0 && m.hintIndex > s.log.lastIndex) {
    s.emit({
      type: 'peerFault',
      peer: from,
      why: `refused entry ${m.prevIndex} with the hint ${m.hintIndex} beyond it`,
    });
  }
  const guess = s.log.lastIndexWithTermAtMost(Math.min(m.hintIndex, m.prevIndex - 1), m.hintTerm);
  // Below the base nothing can be compared: the follower needs a snapshot.
  p.toProbe(guess + 1);
  replicate(s, l, from, p);
}

/**
 * Handles a heartbeat response, and recovers from lost messages: a follower that responds to heartbeats but not to
 * earlier appends is probed again. So is one that applies nothing: a replica that has restarted on an open connection
 * commits only after an append. Returns whether a newer round was acknowledged.
 */
export function onHeartbeatReply(s: ConsensusState, l: Leadership, from: NodeId, m: HeartbeatReply): boolean {
  const p = l.peers.get(from);
  if (p === undefined || m.round > l.round) return false;
  p.lastContact = s.now;
  p.answered = true;
  const advanced = m.round > p.ackedRound;
  if (advanced) {
    p.ackedRound = m.round;
    p.ackedRoundBegan = l.roundTimes.of(m.round);
    p.hasState = m.lacksState !== true;
    p.lacksSpace = m.lacksSpace === true;
    const { appliedIndex = Infinity } = m;
    if (appliedIndex !== p.appliedIndex || appliedIndex >= Math.min(p.matchIndex, s.commitIndex)) p.appliedAt = s.now;
    p.appliedIndex = m.appliedIndex ?? 0;
    p.electionTimeoutMin = m.electionTimeoutMin;
  }
  p.heardRound(m.round, s.now);
  p.phi.heard(s.now);
  if (p.restRound !== undefined && m.round >= p.restRound) {
    if (m.rests === undefined) p.rouse(s.now);
    else {
      p.resting = true;
      p.phi.pause();
    }
  }
  if (p.state === 'probe') {
    if (!p.probeOut) replicate(s, l, from, p);
    else if (m.round > p.askedRound) sendEmptyProbe(s, l, from, p);
  } else if (s.now - Math.max(p.oldestSent ?? p.appliedAt, p.askedAt) >= s.options.electionTimeoutMax) {
    sendEmptyProbe(s, l, from, p);
  }
  return advanced;
}

/**
 * After a reconnect, it is unknown which messages arrived. Probes from the end of the log with an empty append, so
 * that no entry that the peer has is sent again.
 */
export function onPeerUp(s: ConsensusState, l: Leadership, peer: NodeId): void {
  const p = l.peers.get(peer);
  if (p === undefined) return;
  p.toProbe(s.log.lastIndex + 1);
  p.hasState = undefined;
  replicate(s, l, peer, p);
}

/** Marks a probe as in flight, which pauses replication until the peer reconnects. */
export function onPeerDown(s: ConsensusState, l: Leadership, peer: NodeId): void {
  const p = l.peers.get(peer);
  if (p === undefined) return;
  p.rouse(s.now);
  p.isCompanion = false;
  // A peer with an empty disk needs heartbeats until it is renewed. It does not reach `onPeerUp`, so clear this here.
  p.isSilent = false;
  p.toProbe(s.log.lastIndex + 1);
  markProbeSent(s, l, p);
}

import type { EntryBatch } from '../model/entry-batch.js';
import { invariant } from '../model/errors.js';
import type { NodeId } from '../model/ids.js';
import type { AppendReply, HeartbeatReply } from '../model/messages.js';
import { letRest } from './companions.js';
import type { Progress } from './progress.js';
import { isVoter, quorumValue } from './quorum.js';
import { stopForLoss } from './losses.js';
import { seatFor } from './seats.js';
import { offerSnapshot } from './snapshot-offers.js';
import type { ConsensusState, Leadership } from './state.js';
import { holdBack } from './thrift.js';

/** What part of a heartbeat interval those have who are asked first. */
const PATIENCE = 16;

/** Sends to one follower what it lacks, as far as the in-flight bounds allow. */
export function replicate(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (p.state === 'replicate' && p.nextIndex <= s.log.baseIndex) p.toProbe(p.nextIndex);
  if (p.state === 'probe') {
    probe(s, l, to, p);
    return;
  }
  if (holdBack(s, l, p)) return;
  while (p.nextIndex <= s.log.lastIndex && !p.reading && p.hasRoom(s.options)) {
    const batch = fetch(s, l, to, p);
    if (batch === undefined) return;
    sendAppend(s, to, p, batch);
    p.sent(batch.lastIndex, batch.byteLength, s.now);
  }
}

/** Sends at once what was held back for a follower. */
export function hurryEntries(s: ConsensusState, l: Leadership, to: NodeId): void {
  const p = l.peers.get(to);
  if (p?.state !== 'replicate' || !p.isSpare) return;
  p.isSpare = false;
  replicate(s, l, to, p);
}

/** One message at a time, until the follower answers where it stands. */
function probe(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (p.probeOut || p.reading) return;
  if (p.nextIndex <= s.log.baseIndex) {
    offerSnapshot(s, l, to, p);
    noteAsked(s, l, p);
    return;
  }
  let batch: EntryBatch | undefined;
  if (p.nextIndex <= s.log.lastIndex) {
    batch = fetch(s, l, to, p);
    if (batch === undefined) return;
  }
  sendAppend(s, to, p, batch);
  noteAsked(s, l, p);
}

/**
 * Whether a message can bring these entries. A single one may be too large for that, which was written while the limits were higher: then
 * a snapshot brings it that covers it; if there is none yet, one is taken.
 */
function isCarried(s: ConsensusState, l: Leadership, to: NodeId, p: Progress, batch: EntryBatch): boolean {
  const { firstIndex, byteLength } = batch;
  if (byteLength <= s.maxMessageBytes) return true;
  p.toProbe(firstIndex);
  if (s.snapshot.index >= firstIndex) {
    offerSnapshot(s, l, to, p);
  } else if (s.appliedIndex >= firstIndex) {
    s.emit({ type: 'snapshotWanted' });
  } else {
    const why = `entry ${firstIndex} has ${byteLength} bytes, and messages may have ${s.maxMessageBytes}: raise maxMessageBytes`;
    s.emit({ type: 'peerFault', peer: to, why });
  }
  noteAsked(s, l, p);
  return false;
}

function noteAsked(s: ConsensusState, l: Leadership, p: Progress): void {
  p.probeOut = p.state === 'probe';
  p.askedRound = l.round;
  p.askedAt = s.now;
}

/**
 * No answer has come, and what was sent may be lost, or on its way still: over a slow link, or to a slow disk. So the entries are not
 * repeated. A question without any follows them: on an ordered connection it arrives behind them, and whoever lacks them then says so.
 */
function askWhere(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): void {
  if (p.nextIndex <= s.log.baseIndex) offerSnapshot(s, l, to, p);
  else sendAppend(s, to, p, undefined);
  noteAsked(s, l, p);
}

/** The next entries from the cache, if a message can bring them; otherwise asks the driver for them. */
function fetch(s: ConsensusState, l: Leadership, to: NodeId, p: Progress): EntryBatch | undefined {
  const { maxAppendBytes } = s.options;
  const batch = s.log.cached(p.nextIndex, s.log.lastIndex, maxAppendBytes);
  if (batch !== undefined) return isCarried(s, l, to, p, batch) ? batch : undefined;
  // What is not cached is durable, so that storage has it.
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

/** Everything up to here has been sent to all who follow closely; those that are behind are served from storage anyway. */
export function sentToAll(l: Leadership | undefined): number {
  let index = Infinity;
  for (const p of l?.peers.values() ?? []) if (p.state === 'replicate') index = Math.min(index, p.nextIndex - 1);
  return index;
}

export function replicateAll(s: ConsensusState, l: Leadership): void {
  l.appendAt = Infinity;
  for (const [id, progress] of l.peers) replicate(s, l, id, progress);
}

/** Entries that were fetched from storage have come. */
export function onLogRead(s: ConsensusState, l: Leadership, peer: NodeId, batch: EntryBatch): void {
  const p = l.peers.get(peer);
  if (p === undefined || !p.reading) return;
  p.reading = false;
  // The peer may have moved on meanwhile, or the leadership be another one: use the batch only where it still fits.
  const isNext =
    batch.firstIndex === p.nextIndex &&
    batch.firstIndex > s.log.baseIndex &&
    batch.lastIndex <= s.log.lastIndex &&
    s.log.termAt(batch.lastIndex) === batch.term(batch.lastIndex);
  if (isNext && !p.probeOut) {
    if (!isCarried(s, l, peer, p, batch)) return;
    sendAppend(s, peer, p, batch);
    if (p.state === 'probe') noteAsked(s, l, p);
    else p.sent(batch.lastIndex, batch.byteLength, s.now);
  }
  replicate(s, l, peer, p);
}

/** What heartbeats have to say of rest: see `rest.ts`. */
export interface RestNotice {
  /** Who gets one may rest. */
  readonly mayRest: boolean;
  /** Everybody has everything: who knows that needs none. */
  readonly isQuiet: boolean;
}

const NO_REST: RestNotice = { mayRest: false, isQuiet: false };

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
 * Begins a round that only those voters hear who have answered soonest, and no more of them than it takes. The others are asked at
 * `askAllAt` if that is not answered by then.
 */
export function askQuorum(s: ConsensusState, l: Leadership): void {
  beginRound(s, l);
  const { node } = s.identity;
  const nearness = (id: NodeId): number => (id === node ? Infinity : -(l.peers.get(id)?.delay(s.now) ?? Infinity));
  const enough = quorumValue(s.configuration, nearness);
  for (const [id, p] of l.peers)
    if (nearness(id) >= enough && isVoter(s.configuration, id)) sendHeartbeat(s, l, id, p, false);
  l.askAllAt = s.now + s.options.heartbeatInterval / PATIENCE;
}

/** Carries no commit index beyond what the receiver is known to hold (rule 5). */
function sendHeartbeat(s: ConsensusState, l: Leadership, to: NodeId, p: Progress, mayRest: boolean): void {
  const commit = Math.min(p.matchIndex, s.commitIndex);
  p.commitSent = Math.max(p.commitSent, commit);
  p.told(l.round, s.now);
  if (p.leaving !== undefined && commit >= p.leaving.index) p.leaving.toldRound ??= l.round;
  const isKnown = p.isNear(s.log.baseIndex) && s.peerStores.has(to) && s.peerBuilds.get(to)?.rests === true;
  const isAllowed = mayRest && isKnown;
  if (isAllowed) letRest(s, l, p);
  else p.rouse(s.now);
  const rest = isAllowed ? { rest: 0 } : undefined;
  const message = { type: 'heartbeat', term: s.term, commit, round: l.round, ...rest } as const;
  const seat = seatFor(s, to, p);
  s.send(to, seat === undefined || seat === 'taken' ? message : { ...message, seat });
}

/** Tells the followers that have not heard it that more is committed. */
export function sendCommitNotices(s: ConsensusState, l: Leadership, mayRest: boolean): void {
  l.commitNoticeAt = undefined;
  for (const [id, p] of l.peers) {
    // The entries that are held back for it will say so.
    if (holdBack(s, l, p)) continue;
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
    // It can only be what was committed before this term, and then a true leader has it.
    stopForLoss(s, from, m.matchIndex);
    return false;
  }
  const news = p.matched(m.matchIndex);
  // An answer to something older does not say that the logs agree where they are compared now.
  if (p.state === 'probe' && m.matchIndex >= p.nextIndex - 1) p.toReplicate();
  replicate(s, l, from, p);
  return news;
}

/**
 * The logs differ at or before `prevIndex`. The follower has named its last entry there whose term is not above ours; the last
 * entry of our own whose term is not above that one's is the next guess: one round trip for each divergent term.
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
  // An answer to something older says nothing about where we are now.
  if (!current) return;
  if (m.prevIndex <= p.matchIndex) {
    // Its disk was rolled back. It must not count for entries that it lacks, and gets them again.
    s.emit({ type: 'peerFault', peer: from, why: `has lost entry ${m.prevIndex}, which it had acknowledged` });
    p.matchIndex = 0;
  }
  if (m.hintIndex >= m.prevIndex && m.prevIndex > 0 && m.hintIndex > s.log.lastIndex) {
    s.emit({
      type: 'peerFault',
      peer: from,
      why: `refused entry ${m.prevIndex} with the hint ${m.hintIndex} behind it`,
    });
  }
  const guess = s.log.lastIndexWithTermAtMost(Math.min(m.hintIndex, m.prevIndex - 1), m.hintTerm);
  // Below the base nothing can be compared: the follower needs a snapshot.
  p.toProbe(guess + 1);
  replicate(s, l, from, p);
}

/** Also the remedy for lost messages: whoever answers heartbeats, but not what was sent before, is asked again where it stands. */
export function onHeartbeatReply(s: ConsensusState, l: Leadership, from: NodeId, m: HeartbeatReply): boolean {
  const p = l.peers.get(from);
  if (p === undefined || m.round > l.round) return false;
  p.lastContact = s.now;
  p.answered = true;
  const news = m.round > p.ackedRound;
  if (news) {
    p.ackedRound = m.round;
    p.ackedRoundBegan = l.roundTimes.of(m.round);
    p.hasState = m.lacksState !== true;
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
    else if (m.round > p.askedRound) askWhere(s, l, from, p);
  } else if (p.oldestSent !== undefined && s.now - Math.max(p.oldestSent, p.askedAt) >= s.options.electionTimeoutMax) {
    askWhere(s, l, from, p);
  }
  return news;
}

/**
 * A new connection: what was on its way over the old one may have come, or not. The search begins at the log's end, by a question without
 * entries: the answer names where to go on, and nothing that the peer has is sent again.
 */
export function onPeerUp(s: ConsensusState, l: Leadership, peer: NodeId): void {
  const p = l.peers.get(peer);
  if (p === undefined) return;
  p.isSilent = false;
  p.toProbe(s.log.lastIndex + 1);
  p.hasState = undefined;
  replicate(s, l, peer, p);
}

/** Nothing can be sent until the peer is back: an outstanding probe holds the rest. */
export function onPeerDown(s: ConsensusState, l: Leadership, peer: NodeId): void {
  const p = l.peers.get(peer);
  if (p === undefined) return;
  p.rouse(s.now);
  p.isCompanion = false;
  p.toProbe(s.log.lastIndex + 1);
  noteAsked(s, l, p);
}

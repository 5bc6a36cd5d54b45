import type { NodeId } from '../../model/ids.js';
import type { ReadIndexReply, ReadIndexRequest } from '../../model/messages.js';
import { holdsLease } from './lease.js';
import { armElection } from '../election/election-timer.js';
import { quorumValue } from '../quorum.js';
import { heartbeatFastestQuorum, flushDelayedEntries, sendHeartbeats } from '../replication/replication.js';
import { NO_READS, type ConsensusState, type Leadership, type WaitingRead } from '../state.js';

/** With this many reads awaiting confirmation, the leader drops ReadIndex requests. The followers retry. */
const MAX_PENDING_READS = 16_384;

/**
 * Linearizable reads by ReadIndex (thesis §6.4, rule 13). A read's index is the commit index at its arrival, but at
 * least the first entry of the current term, so that a new leader waits for its no-op. The read is served once a
 * quorum has acknowledged a heartbeat round begun after its arrival, and that index is committed and applied.
 *
 * Reads that arrive during a confirmation share the next one. Followers request the index from the leader and serve
 * the read themselves. With `lease`, no round is needed while the leader holds a lease.
 */
export function onRead(s: ConsensusState, id: number, lease: boolean): void {
  const l = s.leadership;
  if (l !== undefined) {
    if (lease && usesLease(s, l)) s.emit({ type: 'readReady', id, index: s.commitIndex });
    else enqueueRead(s, l, { id, index: currentReadIndex(s, l), from: undefined });
  } else if (s.leader === undefined) {
    s.emit({ type: 'readFailed', id, leader: s.leaderElsewhere });
  } else {
    if (s.askedReads === NO_READS) s.askedReads = new Map();
    s.askedReads.set(id, { at: s.now, lease });
    requestReadIndex(s, s.leader, id, lease);
    // Wake up, as the request may be lost. A heartbeat then triggers a retry, or the timer detects a dead leader.
    if (s.atRest) armElection(s);
  }
}

function usesLease(s: ConsensusState, l: Leadership): boolean {
  l.leaseUsedAt = s.now;
  return holdsLease(s, l, s.now);
}

function currentReadIndex(s: ConsensusState, l: Leadership): number {
  return Math.max(s.commitIndex, l.termStart);
}

function enqueueRead(s: ConsensusState, l: Leadership, read: WaitingRead): void {
  l.waitingReads.push(read);
  if (l.reads.length === 0) {
    startConfirmation(s, l);
    releaseReads(s, l);
  }
}

function startConfirmation(s: ConsensusState, l: Leadership): void {
  heartbeatFastestQuorum(s, l);
  assignWaitingReads(l);
}

/** When a pending confirmation falls back to all voters. */
export function readsDeadline(l: Leadership): number {
  return l.reads.length > 0 ? l.askAllAt : Infinity;
}

/** Falls back to all voters, because a member of the fastest quorum may have stopped. */
export function confirmWithAllIfDue(s: ConsensusState, l: Leadership): void {
  if (s.now < readsDeadline(l)) return;
  sendHeartbeats(s, l);
  assignWaitingReads(l);
}

/** Assigns the waiting reads to the round that has just begun. */
export function assignWaitingReads(l: Leadership): void {
  for (const { id, index, from } of l.waitingReads) l.reads.push({ id, index, from, round: l.round });
  l.waitingReads = [];
}

/** Releases the reads that are confirmed and committed, and starts the next confirmation if reads are waiting. */
export function releaseReads(s: ConsensusState, l: Leadership): void {
  for (;;) {
    if (l.reads.length > 0) {
      const confirmed = quorumValue(s.configuration, (id) =>
        id === s.identity.node ? l.round : (l.peers.get(id)?.ackedRound ?? 0),
      );
      let done = 0;
      for (const read of l.reads) {
        if (read.round > confirmed || read.index > s.commitIndex) break;
        done++;
      }
      if (done > 0) for (const read of l.reads.splice(0, done)) release(s, read);
    }
    if (l.reads.length > 0 || l.waitingReads.length === 0) return;
    startConfirmation(s, l);
  }
}

function release(s: ConsensusState, { id, index, from }: WaitingRead): void {
  if (from === undefined) s.emit({ type: 'readReady', id, index });
  else s.send(from.node, { type: 'readIndexReply', term: s.term, asker: from.asker, id, index });
}

/** Fails local reads on step-down. Followers fail theirs when they notice the leader change. */
export function failReads(s: ConsensusState, l: Leadership): void {
  for (const { id, from } of [...l.reads, ...l.waitingReads])
    if (from === undefined) s.emit({ type: 'readFailed', id, leader: s.leaderElsewhere });
  l.reads.length = 0;
  l.waitingReads = [];
}

// ---- follower reads ----

function requestReadIndex(s: ConsensusState, leader: NodeId, id: number, lease: boolean): void {
  s.send(leader, { type: 'readIndexRequest', term: s.term, asker: s.asker, id, lease });
}

/** On contact with the leader, resends requests that have had no response for two heartbeat intervals. */
export function retryReadIndexRequests(s: ConsensusState, leader: NodeId): void {
  if (s.askedReads.size === 0) return;
  const before = s.now - 2 * s.options.heartbeatInterval;
  for (const [id, { at, lease }] of s.askedReads) {
    if (at > before) continue;
    s.askedReads.set(id, { at: s.now, lease });
    requestReadIndex(s, leader, id, lease);
  }
}

/** Handles a member's ReadIndex request. The index is taken when the request arrives. */
export function onReadIndexRequest(s: ConsensusState, l: Leadership, from: NodeId, m: ReadIndexRequest): void {
  const p = l.peers.get(from);
  if (p === undefined) return;
  p.rouse(s.now);
  // The follower's read waits for any delayed entries.
  flushDelayedEntries(s, l, from);
  const { id, asker } = m;
  if (m.lease && usesLease(s, l)) {
    s.send(from, { type: 'readIndexReply', term: s.term, asker, id, index: s.commitIndex });
    return;
  }
  if (l.reads.length + l.waitingReads.length >= MAX_PENDING_READS) return;
  enqueueRead(s, l, { id, index: currentReadIndex(s, l), from: { node: from, asker } });
}

export function onReadIndexReply(s: ConsensusState, m: ReadIndexReply): void {
  if (m.asker !== s.asker || !s.askedReads.delete(m.id)) return;
  s.emit({ type: 'readReady', id: m.id, index: m.index });
}

/** Fails pending ReadIndex requests after a change of term or leader. The callers may retry. */
export function failReadIndexRequests(s: ConsensusState): void {
  for (const id of s.askedReads.keys()) s.emit({ type: 'readFailed', id, leader: s.leaderElsewhere });
  s.askedReads = NO_READS;
}

import type { ConsensusState, Leadership } from '../state.js';

/**
 * Log time is elapsed leadership (rule 15). Only entries carry it, so the log lacks the time since its last entry. Each
 * node measures that time as `idleTime`, and a new leader adds it to the time of the last entry.
 *
 * Log time never runs faster than real time: a node measures from the moment at which it got the entry, which is after
 * the leader stamped it, and it counts no interval twice. `idleTime` is not stored, so a restart only loses time.
 */

/** The log time at which a new leader begins. */
export function nextTimeBase(s: ConsensusState): number {
  return s.log.lastTime + s.idleTime;
}

/** The log time that a leader has counted since its last entry. */
export function unstoredTime(s: Readonly<ConsensusState>, l: Leadership, now: number): number {
  return l.timeBase + (now - l.since) - s.log.lastTime;
}

/** Counts this term's leadership up to the local time `until`. Adds at most `limit` milliseconds. */
export function countLeadership(s: ConsensusState, until: number, limit = Infinity): void {
  // Between the last entry and a leader of a later term, there was a time without a leader.
  if (s.term !== s.log.lastTerm || until <= s.idleCountedAt) return;
  s.idleTime += Math.min(until - s.idleCountedAt, limit);
  s.idleCountedAt = until;
}

/**
 * Counts the time up to a message from the leader. After a long silence the message may be old, so the time is capped,
 * unless the follower rests and the leader's host has vouched for the leader.
 */
export function countLeaderContact(s: ConsensusState): void {
  countLeadership(s, s.now, s.atRest ? Infinity : s.options.electionTimeoutMax);
}

/**
 * A quiescent follower wakes without a message of its leader. The leader's host has vouched for it until now, but a
 * silent host is noticed only after an election timeout, at the next beat.
 */
export function countRest(s: ConsensusState): void {
  if (s.atRest) countLeadership(s, s.now - s.options.electionTimeoutMax - s.options.heartbeatInterval);
}

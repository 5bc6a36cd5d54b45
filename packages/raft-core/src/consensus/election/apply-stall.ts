import type { ConsensusState, Leadership } from '../state.js';

/**
 * A leader whose app has stopped applying can commit, but responds to no call. It then avoids leading, like a node
 * without a state, and `transferByPriority` hands over to a voter that has applied more (rule 12).
 *
 * These rules keep leadership in place if the work is slow, or hangs, on all nodes:
 *
 * - Only another voter proves a stall, by applying all that was committed when the leader began to wait. Less would
 *   prove nothing, because nodes split the log into different batches. Older builds report no applied index.
 * - The leader gets twice the time that this voter needed, plus a grace period.
 * - The node avoids leading until its app has resumed and caught up, so that its priority does not bring it back.
 */

/** The grace period, in units of `electionTimeoutMax`. */
const GRACE_TIMEOUTS = 2;

/** Runs with each periodic heartbeat round. Those continue while the leader has entries to apply. */
export function detectApplyStall(s: ConsensusState, l: Leadership): void {
  const { appliedIndex, commitIndex, now } = s;
  if (appliedIndex >= commitIndex || s.lacksState || s.isApplyStalled) {
    l.applyWait = undefined;
    return;
  }
  if (l.applyWait?.appliedIndex !== appliedIndex)
    l.applyWait = { appliedIndex, commitIndex, since: now, deadline: Infinity };
  const wait = l.applyWait;
  if (wait.deadline === Infinity && hasVoterApplied(s, l, wait.commitIndex))
    wait.deadline = now + (now - wait.since) + GRACE_TIMEOUTS * s.options.electionTimeoutMax;
  if (now < wait.deadline) return;
  s.stalledUntil = Infinity;
  l.priorityAt = now;
}

function hasVoterApplied(s: ConsensusState, l: Leadership, index: number): boolean {
  return s.configuration.voters.some(({ id }) => (l.peers.get(id)?.appliedIndex ?? 0) >= index);
}

/** The app has applied a batch or installed a snapshot. After a stall, it must catch up with the commit index. */
export function onApplyProgress(s: ConsensusState): void {
  if (s.stalledUntil === Infinity) s.stalledUntil = s.commitIndex;
}

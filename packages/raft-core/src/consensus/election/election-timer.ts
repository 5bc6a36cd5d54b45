import type { ConsensusState } from '../state.js';

/**
 * The election timer: how long a node waits for a leader, or for an election to finish. Leader stickiness is separate,
 * and always lasts exactly `electionTimeoutMin` (rule 9).
 */

/** The time allowed for votes doubles at most this many times. */
const MAX_DOUBLINGS = 4;

/**
 * The time allowed for other nodes to persist their votes. It is the duration of the last local hard-state write, and
 * doubles with each consecutive candidacy that timed out.
 */
function votingTime(s: ConsensusState): number {
  if (s.silentCandidacies === 0) return s.voteTime;
  const base = Math.max(s.voteTime, s.options.electionTimeoutMin / 2);
  return base * (1 << Math.min(s.silentCandidacies, MAX_DOUBLINGS));
}

/**
 * Restarts the timer with the phi detector's timeout, clamped to the configured bounds and randomized. If no leader is
 * known, an election may be in progress, so `votingTime` is added.
 */
export function armElection(s: ConsensusState): void {
  s.atRest = false;
  const { electionTimeoutMin, electionTimeoutMax, phiThreshold } = s.options;
  const suspicion = s.phi.timeout(phiThreshold) ?? electionTimeoutMin;
  const base = Math.min(Math.max(suspicion, electionTimeoutMin), electionTimeoutMax);
  s.electionAt =
    s.now +
    (s.leader === undefined ? votingTime(s) : 0) +
    s.random.between(
      base,
      Math.min(base + electionTimeoutMin, Math.max(electionTimeoutMax, base + electionTimeoutMin / 2)),
    );
}

/** Ends the quiescence of a follower or learner. It gets a timer, so that it notices a leader that stays silent. */
export function wake(s: ConsensusState): void {
  if (s.atRest) armElection(s);
}

/**
 * Lets the election timer expire after `delay` at the latest. Nothing else shortens it. If leases are on, the delay
 * begins when the promise to the leader ends, because a candidate votes for itself (rule 9).
 */
export function shortenElectionTimer(s: ConsensusState, delay: number): void {
  // A node that has restarted may have made a promise just before.
  const promiseEnd = (s.leaderContact ?? s.startedAt) + s.options.electionTimeoutMin;
  const from = s.settings.leases ? Math.max(s.now, promiseEnd) : s.now;
  wake(s);
  s.electionAt = Math.min(s.electionAt, from + delay);
}

/** Retries a split or lost election after a random time, so that one candidate gets ahead. */
export function armRetry(s: ConsensusState): void {
  s.atRest = false;
  const { electionTimeoutMin } = s.options;
  s.electionAt = s.now + votingTime(s) + s.random.between(electionTimeoutMin / 2, electionTimeoutMin);
}

/**
 * When this node starts an election. Never while its vote is being persisted, because it can send nothing until then.
 *
 * A node whose app has no state could lead but not serve, so it lets others go first. A node that is replaying its log
 * does too, for a shorter time, unless it has seen no leader since startup: all nodes may have just started.
 */
export function electionDeadline(s: ConsensusState): number {
  if (s.leader === undefined && s.hardStateSince !== undefined) return Infinity;
  if (s.isAlone) return s.electionAt;
  const { electionTimeoutMin, electionTimeoutMax } = s.options;
  if (s.avoidsLeading) return s.electionAt + electionTimeoutMax;
  const isBehind = s.isReplaying && s.leaderContact !== undefined;
  return s.electionAt + (isBehind ? electionTimeoutMin : 0);
}

/**
 * Records the duration of a completed hard-state write and extends the timer. Messages were held during the write, so
 * that time is not peer silence, and the peers' disks will probably take as long.
 */
export function recordVoteTime(s: ConsensusState): void {
  if (s.hardStateSince === undefined || s.hardStateWrite > s.durableHardState) return;
  const took = s.now - s.hardStateSince;
  const before = votingTime(s);
  s.hardStateSince = undefined;
  // One long pause says little about the next write.
  s.voteTime = Math.min(took, s.options.electionTimeoutMax);
  if (s.leader === undefined) s.electionAt += took + Math.max(0, votingTime(s) - before);
}

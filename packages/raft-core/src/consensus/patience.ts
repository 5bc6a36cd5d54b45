import type { ConsensusState } from './state.js';

/**
 * How long a node waits for a leader, and for an election to come to its end. Faith with a live leader is another matter: that is
 * `electionTimeoutMin` to the millisecond (rule 9).
 */

/** Two to this power is the growth of what an election is given, at most. */
const MAX_GROWTH = 4;

/**
 * What an election needs on the disks of this cluster, beyond the writes of this node: as much as its own last one, and twice as much
 * for each candidacy in a row whose votes have not come in time.
 */
function votingTime(s: ConsensusState): number {
  if (s.silentCandidacies === 0) return s.voteTime;
  const base = Math.max(s.voteTime, s.options.electionTimeoutMin / 2);
  return base * (1 << Math.min(s.silentCandidacies, MAX_GROWTH));
}

/**
 * From now on: phi's opinion between the two fixed bounds, spread at random. If no leader is known an election may be under way, and gets
 * the time that votes take.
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
 * begins when the promise to the leader ends, because a node that stands votes for itself (rule 9).
 */
export function shortenElectionTimer(s: ConsensusState, delay: number): void {
  // A node that has restarted may have made a promise just before.
  const promiseEnd = (s.leaderContact ?? s.startedAt) + s.options.electionTimeoutMin;
  const from = s.settings.leases ? Math.max(s.now, promiseEnd) : s.now;
  wake(s);
  s.electionAt = Math.min(s.electionAt, from + delay);
}

/** Elections that were split or lost are tried again after a random time, so that one candidate gets ahead. */
export function armRetry(s: ConsensusState): void {
  s.atRest = false;
  const { electionTimeoutMin } = s.options;
  s.electionAt = s.now + votingTime(s) + s.random.between(electionTimeoutMin / 2, electionTimeoutMin);
}

/**
 * When this node wants to stand for election. Never before its own vote, or its word for another, is durable: until then it can neither
 * ask nor answer anybody. One whose app has no state could lead, and answer nobody: it lets others go first. So does, for
 * less long, one whose app has not come as far yet as before the start; but not if it has found no leader since, because all may have just started.
 */
export function electionDeadline(s: ConsensusState): number {
  if (s.leader === undefined && s.hardStateSince !== undefined) return Infinity;
  if (s.isAlone) return s.electionAt;
  const { electionTimeoutMin, electionTimeoutMax } = s.options;
  if (s.lacksState) return s.electionAt + electionTimeoutMax;
  const isBehind = s.isReplaying && s.leaderContact !== undefined;
  return s.electionAt + (isBehind ? electionTimeoutMin : 0);
}

/**
 * The hard state is durable, and what rests on it leaves now. The time that this took was nobody's silence, and the disks of those that
 * are asked now are likely to need as much.
 */
export function noteVoteTime(s: ConsensusState): void {
  if (s.hardStateSince === undefined || s.hardStateWrite > s.durableHardState) return;
  const took = s.now - s.hardStateSince;
  const before = votingTime(s);
  s.hardStateSince = undefined;
  // One long pause says little about the next write.
  s.voteTime = Math.min(took, s.options.electionTimeoutMax);
  if (s.leader === undefined) s.electionAt += took + Math.max(0, votingTime(s) - before);
}

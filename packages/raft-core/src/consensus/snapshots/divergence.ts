import type { Input } from '../effects.js';
import { armElection } from '../election/election-timer.js';
import { requestSnapshotIfNeeded } from './snapshots.js';
import type { ConsensusState } from '../state.js';

/**
 * Handles a replica whose state differs from a report (rule 23). Its log is correct, so it keeps voting and
 * logging. But its app counts as having no state, and it offers no snapshot, until a leader's snapshot has replaced
 * that state, or a decision has accepted it.
 */
export function onDiverged(s: ConsensusState, input: Extract<Input, { type: 'diverged' }>): void {
  const { index, mark, expected, foundAt } = input;
  const isNoted = foundAt === undefined;
  s.divergence ??= { index, needed: s.commitIndex, mark, expected, isNoted, isAsking: false, isReplaced: false };
  s.stoppedAt = Math.max(s.stoppedAt ?? 0, foundAt ?? 0);
  s.writeNotes();
  if (s.leadership !== undefined) s.leadership.priorityAt = s.now;
}

/** Starts requesting a snapshot from the leader. */
export function onRepair(s: ConsensusState): void {
  const { divergence } = s;
  if (divergence === undefined) return;
  divergence.isAsking = true;
  divergence.needed = Math.max(divergence.needed, s.commitIndex);
  // The request is repeated at each heartbeat, and a quiescent follower gets none.
  if (s.atRest) armElection(s);
  if (s.leader !== undefined && s.leadership === undefined) requestSnapshotIfNeeded(s, s.leader);
}

/** From now on the digests of this replica count towards a majority again. */
export function onCopyConfirmed(s: ConsensusState): void {
  s.copiedAt = undefined;
  s.writeNotes();
}

import type { ConsensusState } from '../../consensus/state.js';

/** Milliseconds between two tries of a write that the disk has refused. */
export const FULL_RETRY_MS = 250;

/** A leader steps down if its disk is silent for an election timeout, so short timeouts need quicker retries. */
export function retryDelayOf({ options }: Readonly<ConsensusState>): number {
  return Math.min(FULL_RETRY_MS, options.electionTimeoutMin / 4);
}

/** The fractions of the reserve for any entries, and for those that a new leader needs before it serves reads. */
const ENTRY_SHARE = 1 / 2;
const ELECTION_SHARE = 3 / 4;

const MAX_COMMAND_BYTES = 1024;
const ENTRY_OVERHEAD_BYTES = 64;
const BURST_BYTES = 256 * 1024;
const BYTES_PER_MS = 1;

/**
 * The fraction of the disk's reserve that a group's refused entries may use. A leader takes a commit of entries that it
 * lacks as proof that a majority has space, and hands over. So followers wait one retry longer than the leader.
 * @param waited Milliseconds since the first refusal.
 */
export function reserveShareOf(s: Readonly<ConsensusState>, waited: number): number {
  const leaderDelay = s.commitIndex > s.log.durableIndex ? s.options.electionTimeoutMax : 0;
  if (waited < (s.role === 'leader' ? leaderDelay : 1.5 * retryDelayOf(s))) return 0;
  const isElected = s.leader !== undefined && s.log.termAt(s.commitIndex) === s.term;
  return isElected ? ENTRY_SHARE : ELECTION_SHARE;
}

/**
 * A token bucket for the commands that a host accepts while it uses the reserve. Commands that free space are small.
 * Small commands that take space need many hours to use the reserve up.
 */
export class ReserveBudget {
  /** When the bucket was empty, if it has only been refilled since. */
  #emptyAt = -Infinity;

  tryTake(bytes: number, now: number): boolean {
    const from = Math.max(this.#emptyAt, now - BURST_BYTES / BYTES_PER_MS);
    const emptyAt = from + (bytes + ENTRY_OVERHEAD_BYTES) / BYTES_PER_MS;
    if (bytes > MAX_COMMAND_BYTES || emptyAt > now) return false;
    this.#emptyAt = emptyAt;
    return true;
  }
}

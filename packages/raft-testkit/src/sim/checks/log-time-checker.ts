import type { ConsensusState } from '@lolraft/raft-core';

/** Log time is rounded down to whole milliseconds. */
const ROUNDING = 1;

/**
 * Rule 15: a new leader advances log time by the time for which it has had a leader since its last entry arrived. More
 * would expire sessions early, and less would lose idle time. All times are by the node's clock, which may drift and
 * jump.
 */
export class LogTimeChecker {
  readonly #fail: (what: string) => void;
  #last: { readonly index: number; readonly term: number; readonly time: number };
  /** A lower bound for the arrival time of the last entry. */
  #arrivedAfter: number;
  /** An upper bound for the last time that the node had a leader. */
  #ledUntil: number;
  /** Time in contact with the leader since the last entry, excluding gaps long enough for an election. */
  #contactDuration = 0;
  #contact: number | undefined;
  #checkedAt: number;
  #hadLeader: boolean;
  #leadership: ConsensusState['leadership'];

  constructor(s: Readonly<ConsensusState>, fail: (what: string) => void) {
    this.#fail = fail;
    this.#last = lastEntry(s);
    this.#arrivedAfter = s.startedAt;
    this.#ledUntil = s.now;
    this.#checkedAt = s.now;
    this.#hadLeader = s.leader !== undefined;
    this.#leadership = s.leadership;
  }

  check(s: Readonly<ConsensusState>): void {
    const { leadership, log } = s;
    if (leadership !== undefined && leadership !== this.#leadership) this.#checkTimeBase(leadership.timeBase);
    this.#leadership = leadership;
    if (log.lastIndex !== this.#last.index || log.lastTerm !== this.#last.term) {
      this.#last = lastEntry(s);
      this.#arrivedAfter = this.#checkedAt;
      this.#contactDuration = 0;
      this.#contact = undefined;
    } else this.#noteContact(s);
    const hasLeader = s.leader !== undefined;
    this.#ledUntil = hasLeader || this.#hadLeader ? s.now : Math.max(this.#ledUntil, s.leaderContact ?? -Infinity);
    this.#hadLeader = hasLeader;
    this.#checkedAt = s.now;
  }

  #noteContact({ leaderContact, term, options }: Readonly<ConsensusState>): void {
    if (leaderContact === undefined || leaderContact <= this.#checkedAt || term !== this.#last.term) return;
    const gap = leaderContact - (this.#contact ?? leaderContact);
    if (gap < options.electionTimeoutMin) this.#contactDuration += gap;
    this.#contact = leaderContact;
  }

  #checkTimeBase(timeBase: number): void {
    const added = timeBase - this.#last.time;
    const maxAdded = Math.max(0, this.#ledUntil - this.#arrivedAfter);
    if (added > maxAdded + ROUNDING)
      this.#fail(`adds ${added.toFixed(0)} ms to log time, but has known a leader for ${maxAdded.toFixed(0)} ms`);
    if (added < this.#contactDuration - ROUNDING)
      this.#fail(
        `adds ${added.toFixed(0)} ms to log time, but had leader contact for ${this.#contactDuration.toFixed(0)} ms`,
      );
  }
}

function lastEntry({ log }: Readonly<ConsensusState>): { index: number; term: number; time: number } {
  return { index: log.lastIndex, term: log.lastTerm, time: log.lastTime };
}

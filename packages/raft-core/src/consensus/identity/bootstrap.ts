import type { Configuration } from '../../model/configuration.js';
import type { SeatInfo } from '../../model/messages.js';
import type { ConsensusState } from '../state.js';

/**
 * Rule 21. A group begins from one bootstrap record: a configuration that binds its members to their stores. It is the
 * first entry of the log. Only a node that has the record campaigns. A node without it votes only for a candidate whose
 * record binds its store. So an empty directory never stands in for a lost one.
 *
 * The host stores the record as the base of the log, or empty nodes agree on one (`auto-bootstrap.ts`).
 */
export function hasRecord(s: Readonly<ConsensusState>): boolean {
  return s.configurations.current.agreed;
}

// Stored by 9881a79: the record follows other entries, so a log may lack it. Such a node is not empty either.
export function hasEntries(s: Readonly<ConsensusState>): boolean {
  return s.log.lastIndex > s.snapshot.index;
}

export function mayVoteFor(s: ConsensusState, { seat }: SeatInfo): boolean {
  return hasRecord(s) || hasEntries(s) || seat === 'offered' || seat === 'taken';
}

/** The bootstrap record, if a new leader has yet to append it: the other members may not have it. */
export function recordToAppend(s: ConsensusState): Configuration | undefined {
  if (!hasRecord(s)) return s.proposedRecord ?? s.configuration;
  return s.configurations.current.index === 0 ? s.configuration : undefined;
}

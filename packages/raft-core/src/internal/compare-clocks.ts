import { durationText } from './duration-text.js';

/** @limit Milliseconds by which two members' clocks may differ, and still agree. */
const CLOCK_TOLERANCE = 2_000;

/** The bounds of the milliseconds by which a member's clock is ahead of this node's. They differ by a round trip. */
export interface Offset {
  readonly min: number;
  readonly max: number;
  /** Whether the last majority has agreed with that clock, which has not jumped since. */
  readonly isConfirmed?: boolean | undefined;
}

export const OWN_CLOCK: Offset = { min: 0, max: 0 };
/** An older build reports no date, and contradicts no clock. */
export const UNKNOWN_CLOCK: Offset = { min: -Infinity, max: Infinity };

export interface ClockComparison {
  /** Whether this node's clock agrees with a majority, is far from one, or no majority agrees. */
  readonly own: 'right' | 'wrong' | 'undecided';
  /** The milliseconds by which this node's clock is ahead of the date that a majority has reached. */
  readonly ahead: number;
  /** By member: the milliseconds by which its clock is ahead of the majority's, or without one, of this node's. */
  readonly wrong: Readonly<Record<string, number>>;
}

export const RIGHT_CLOCK: ClockComparison = { own: 'right', ahead: 0, wrong: {} };

export const clocksAgree = (a: Offset, b: Offset): boolean => Math.max(a.min - b.max, b.min - a.max) <= CLOCK_TOLERANCE;
const middleOf = ({ min, max }: Offset): number => (min + max) / 2;

/**
 * Compares the clocks of the members that have responded. Undefined unless they include a majority of the voters.
 * @param offsets by member, this node included.
 */
export function compareClocks(
  offsets: ReadonlyMap<string, Offset>,
  voters: readonly string[],
): ClockComparison | undefined {
  const quorum = Math.floor(voters.length / 2) + 1;
  const votes = voters.flatMap((id) => offsets.get(id) ?? []);
  const reached = votes.map(({ max }) => max).sort((a, b) => b - a)[quorum - 1];
  if (reached === undefined) return undefined;
  const hasMajority = (offset: Offset): boolean => votes.filter((vote) => clocksAgree(vote, offset)).length >= quorum;
  const majority = votes.find((vote) => vote !== UNKNOWN_CLOCK && hasMajority(vote));
  const wrong: Record<string, number> = {};
  for (const [id, offset] of offsets)
    if (majority === undefined ? !clocksAgree(offset, OWN_CLOCK) : !hasMajority(offset))
      wrong[id] = Math.round(middleOf(offset) - middleOf(majority ?? OWN_CLOCK));
  if (hasMajority(OWN_CLOCK)) return { own: 'right', ahead: 0, wrong };
  return { own: majority === undefined ? 'undecided' : 'wrong', ahead: Math.max(0, -reached), wrong };
}

export function offsetText(ahead: number): string {
  return `${durationText(Math.abs(ahead))} ${ahead > 0 ? 'ahead of' : 'behind'}`;
}

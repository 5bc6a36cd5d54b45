import { compareStrings } from '../state/keys.js';

/** The fields of a `Task` that decide its order. */
export interface TaskPosition {
  readonly due: number;
  readonly sequence: number;
  readonly id: string;
  readonly key: string;
}

export function byDueDate(a: TaskPosition, b: TaskPosition): number {
  return a.due - b.due || a.sequence - b.sequence || compareStrings(a.id, b.id) || compareStrings(a.key, b.key);
}

/** A date in the year 2223, which leaves safe integers for later sequence numbers. */
const MAX_SEQUENCE_DATE = 8e12;

/**
 * @param date the date of an ordered effect, and otherwise 0. Its number is at least that date in microseconds, so that
 * a restored cluster repeats none.
 */
export function nextSequence(last: number, date: number): number {
  return Math.max(last + 1, Math.floor(Math.min(date, MAX_SEQUENCE_DATE) * 1_000));
}

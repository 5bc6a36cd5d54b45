import { InvalidArgumentError } from './errors.js';

/** An era has this many terms. Each forced recovery begins a new era. Elections and restores never get that far. */
export const RECOVERY_TERMS = 2 ** 40;
/**
 * The positions that each era skips: more than the entries that a recovery loses. A restore skips 2^40 indexes, which
 * is beyond 15 later recoveries.
 */
const POSITIONS_PER_ERA = 2 ** 36;

export function eraOf(term: number): number {
  return Math.floor(term / RECOVERY_TERMS);
}

/**
 * The first term of the era that a recovery begins, online or from a data directory. Each fencing token of that era,
 * whether a term or a position, is above those of earlier eras.
 * @throws {InvalidArgumentError}
 */
export function firstTermOfNextEra(term: number): number {
  const first = (eraOf(term) + 1) * RECOVERY_TERMS;
  if (!Number.isSafeInteger(first + RECOVERY_TERMS)) throw new InvalidArgumentError(`no era follows term ${term}`);
  return first;
}

/**
 * A number for an entry that no other entry gets: its index, until the group is recovered. A recovered group uses the
 * indexes of lost entries again, so the positions skip ahead.
 */
export function positionAt(index: number, term: number): number {
  return index + eraOf(term) * POSITIONS_PER_ERA;
}

import { eraOf } from '../model/era.js';

/** Stored logs name sessions by these ids, so the formula must never change. */
const IDS_PER_RECOVERY = 2 ** 44;
/** The recovery count wraps here, so that ids remain safe integers. */
const RECOVERIES = 256;

/**
 * The id of the session that an entry opens: its index, until the group is recovered. A recovered group uses the
 * indexes of lost entries again. Two clients with one id would get each other's responses, so the ids skip ahead.
 */
export function sessionIdAt(index: number, term: number): number {
  return index + (eraOf(term) % RECOVERIES) * IDS_PER_RECOVERY;
}

/** The entry that opened a session has this index, or a higher one. */
export function leastIndexOf(session: number): number {
  return session % IDS_PER_RECOVERY;
}

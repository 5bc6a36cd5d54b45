// The token of `lead` is the leader's term, plus a skip by the rules of `skipAfterRestore`. The further rules:
//
// 1. Only a restore or recovery advances the term by `RESTORE_TERM_GAP`. So the term and the configuration show that a
//    skip is due. A group that has had neither has no skip, and its tokens are those of every earlier release.
// 2. A leader logs a due skip in its first entry. Its work begins once that is applied, so all later leaders have it.
// 3. Below `TOKEN_SKIP_SINCE`, older builds may lead, which know no skip. A due skip then stays due,
//    and the token is the term.
// 4. A restore and a recovery keep the skip of their data, for the case that the clock is behind.
import { skipAfterRestore, tokenTime } from './after-restore.js';
import type { Configuration } from './configuration.js';

/**
 * A restored or recovered group begins this many terms above its last entry. Terms serve as fencing tokens, and lost
 * nodes may have reached higher ones. At one election per second the gap lasts half a year.
 */
export const RESTORE_TERM_GAP = 1 << 24;

const TOKEN_SKIP_SINCE = 11;

/** The skip that applies in `term`. Undefined while a new skip is due. */
function skipAt({ tokens: { skip, last } = { skip: 0, last: 0 } }: Configuration, term: number): number | undefined {
  return term + skip - last < RESTORE_TERM_GAP ? skip : undefined;
}

/** The token of a leader that has appended its first entries. */
export function leadToken(configuration: Configuration, term: number): number {
  return term + (skipAt(configuration, term) ?? 0);
}

/**
 * The configuration with which the leader of `term` begins: `configuration` itself, unless it gets a skip.
 * @param date in milliseconds since 1970.
 */
export function withDueSkip(configuration: Configuration, term: number, date: () => number): Configuration {
  if (configuration.clusterVersion < TOKEN_SKIP_SINCE || skipAt(configuration, term) !== undefined)
    return configuration;
  return { ...configuration, tokens: skipAfterRestore(configuration.tokens, term, tokenTime(date())) };
}

/** Rule 4: a new configuration with the skip of a former one. */
export function withSkipOf(configuration: Configuration, { tokens }: Configuration): Configuration {
  return tokens === undefined ? configuration : { ...configuration, tokens };
}

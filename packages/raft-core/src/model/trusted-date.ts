/** The range of dates that a clock is trusted to show, in milliseconds since 1970: the years 2026 to 2111. */
export const EARLIEST_DATE = 1_767_225_600_000;
const LATEST_DATE = 4_481_049_600_000;

/**
 * The date from which a restore or recovery derives its numbers. A wrong clock must not use up the safe integers, or an
 * era of terms: in microseconds, the latest date leaves 2^52 numbers.
 * @param now in milliseconds since 1970.
 */
export function trustedDate(now: number): number {
  return Math.min(Math.max(Math.floor(now), EARLIEST_DATE), LATEST_DATE);
}

/** The terms that a restore or recovery skips beyond its fixed gap: one a second, so that a later attempt is higher. */
export function termsByDate(now: number): number {
  return Math.floor((trustedDate(now) - EARLIEST_DATE) / 1_000);
}

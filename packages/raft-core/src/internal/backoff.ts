/**
 * The delay before the next attempt: `min` after the first failure, doubled with each further one up to `max`.
 * @param random Adds jitter, with one draw. It takes off up to half, so that callers do not retry in step.
 */
export function backoff(
  { min, max }: { readonly min: number; readonly max: number },
  failures: number,
  random?: () => number,
): number {
  // The power must stay finite, because 0 * Infinity is NaN.
  const delay = Math.min(max, min * 2 ** Math.min(failures - 1, 30));
  return random === undefined ? delay : delay * (0.5 + random() / 2);
}

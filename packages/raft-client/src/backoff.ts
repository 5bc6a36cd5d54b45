/** Milliseconds. */
export interface BackoffOptions {
  readonly min: number;
  readonly max: number;
}

/**
 * The delay before the next attempt. It doubles with each failure up to `max`. Jitter takes off up to half, so that
 * clients that failed together do not retry together. `failures` is at least 1.
 */
export function backoff({ min, max }: BackoffOptions, failures: number, random: () => number): number {
  const full = Math.min(max, min * 2 ** Math.min(failures - 1, 30));
  return full * (0.5 + random() / 2);
}

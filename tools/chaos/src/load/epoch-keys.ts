/** Keys per epoch. */
export const KEYS = 5;
const DIGITS = 3;
/** The golden ratio's fractional part. Its multiples modulo 1 are evenly spread. */
const GOLDEN = (Math.sqrt(5) - 1) / 2;

/** A prefix for the `n`th key of a kind. Prefixes are spread over the key space, so keys land in different shards. */
export function spread(n: number): string {
  const part = ((n + 1) * GOLDEN) % 1;
  return Math.floor(part * 36 ** DIGITS)
    .toString(36)
    .padStart(DIGITS, '0');
}

/** The keys of an epoch, sorted. */
export function epochKeys(epoch: number): string[] {
  return Array.from({ length: KEYS }, (_, i) => `${spread(epoch * KEYS + i)}/e${String(epoch)}k${String(i)}`).sort();
}

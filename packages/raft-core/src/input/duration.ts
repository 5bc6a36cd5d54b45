import { InvalidArgumentError } from '../model/errors.js';
import { quoted } from './value-text.js';

const UNITS: readonly (readonly [name: RegExp, milliseconds: number])[] = [
  [/^(ms|msecs?|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1_000],
  // `M` is months in some programs, and minutes in others.
  [/^(m|[Mm]ins?|[Mm]inutes?)$/, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, 86_400_000],
  [/^(w|weeks?)$/i, 604_800_000],
];
/** `1.000s` is left out: its dot may separate thousands. */
const PART = /(?![1-9]\d{0,2}\.000(?!\d))(\d+(?:\.\d+)?)\s*([a-z]+)\s*/giy;

/** Whether a duration has no unit. */
export function isBareNumber(duration: number | string): boolean {
  return typeof duration === 'number' || /^\d+$/.test(duration.trim());
}

/** Whether a period looks like a number of hours or seconds, such as 24 or 86,400. 60,000 does not. */
export function mayLackUnit(period: number | string): boolean {
  return isBareNumber(period) && Number(period) < 900_000 && Number(period) % 1_000 !== 0;
}

/**
 * Returns an integer of at least 0, in milliseconds. A number without a unit is milliseconds.
 * @param name Names the value in errors.
 * @param needsUnit Refuses such a number, except 0, because it would do harm if another unit was meant.
 * @throws {InvalidArgumentError}
 */
export function parseDuration(input: string, name: string, { needsUnit = false } = {}): number {
  const text = input.trim();
  const fail = (cause: string): never => {
    throw new InvalidArgumentError(
      `${name} must be a time with a unit, such as 500ms, 30s, 5m, 24h or 7d, not ${quoted(input)}${cause}`,
    );
  };
  let total = 0;
  if (isBareNumber(text)) {
    total = Number(text);
    if (needsUnit && total > 0) fail(': it needs a unit');
  } else {
    const parts = [...text.matchAll(PART)];
    if (text === '' || parts.map(([part]) => part).join('') !== text) fail('');
    let previous = Infinity;
    for (const [, count, unit = ''] of parts) {
      const [, size] = UNITS.find(([pattern]) => pattern.test(unit)) ?? fail(`: the unit ${quoted(unit)} is unknown`);
      if (size >= previous) fail(': write each unit once, and the largest first');
      previous = size;
      total += Number(count) * size;
    }
  }
  const rounded = Math.round(total);
  if (!Number.isSafeInteger(rounded)) throw new InvalidArgumentError(`${name} is too long: ${quoted(input)}`);
  // The tolerance covers the rounding of decimal fractions, as in 1.1s.
  if (Math.abs(total - rounded) > 1e-4) fail(': it has a fraction of a millisecond');
  return rounded;
}

/** Parses a text, and leaves the check of any other value to the caller. @throws {InvalidArgumentError} */
export function toMilliseconds<T>(duration: T | string, name: string): T | number {
  return typeof duration === 'string' ? parseDuration(duration, name) : duration;
}

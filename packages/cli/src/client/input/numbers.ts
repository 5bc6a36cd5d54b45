import { InvalidArgumentError } from '@lolraft/raft-core';

/** @throws {InvalidArgumentError} */
export function wholeNumber(text: string, what: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value))
    throw new InvalidArgumentError(`${what} must be an integer of at least 0, not ${JSON.stringify(text)}`);
  return value;
}

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/**
 * Parses a duration: a number of milliseconds, or a number with a unit, such as `500ms`, `5s`, `2m` or `1h`.
 * @param min 0 allows a zero duration.
 * @throws {InvalidArgumentError}
 */
export function milliseconds(text: string, what: string, min: 0 | 1 = 1): number {
  const [, digits, unit] = /^(\d+)(ms|s|m|h)$/.exec(text) ?? [];
  const value =
    digits === undefined || unit === undefined
      ? wholeNumber(text, what)
      : wholeNumber(digits, what) * (UNITS[unit] ?? Number.NaN);
  if (value < min) throw new InvalidArgumentError(`${what} must be above 0`);
  if (!Number.isSafeInteger(value)) throw new InvalidArgumentError(`${what} is too long: ${text}`);
  return value;
}

/**
 * The note for a time without a unit, or undefined. Such a time is milliseconds, but other tools take seconds.
 * @internal
 */
export function missingUnitNote(text: string): string | undefined {
  if (!/^\d+$/.test(text) || Number(text) === 0) return undefined;
  const value = Number(text);
  return `${text} has no unit, so it means ${value}ms; for seconds write ${value}s (units: ms, s, m, h)`;
}

import { InvalidArgumentError } from '@lolraft/raft-core';
import { isBareNumber, parseDuration } from '@lolraft/raft-core/internal';

/** @throws {InvalidArgumentError} */
export function wholeNumber(text: string, what: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value))
    throw new InvalidArgumentError(`${what} must be an integer of at least 0, not ${JSON.stringify(text)}`);
  return value;
}

/**
 * Parses a duration: a number of milliseconds, or a number with a unit, such as `500ms`, `5s`, `1h30m` or `7d`.
 * @param min 0 allows a zero duration.
 * @throws {InvalidArgumentError}
 */
export function milliseconds(text: string, what: string, min: 0 | 1 = 1): number {
  const value = parseDuration(text, what);
  if (value < min) throw new InvalidArgumentError(`${what} must be above 0`);
  return value;
}

/**
 * The note for a time without a unit, or undefined. Such a time is milliseconds, but other tools take seconds.
 * @internal
 */
export function missingUnitNote(text: string): string | undefined {
  if (!isBareNumber(text) || Number(text) === 0) return undefined;
  const value = Number(text);
  return `${text} has no unit, so it means ${value}ms; for seconds write ${value}s (units: ms, s, m, h)`;
}

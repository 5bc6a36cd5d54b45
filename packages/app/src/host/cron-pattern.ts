import { InvalidArgumentError } from '@lolraft/raft-core';
import { Cron, CronPattern } from 'croner';
import { errorMessage } from '../errors.js';

/**
 * Returns a function that gives the first date of the pattern after a date, both in milliseconds since 1970.
 * @throws {InvalidArgumentError}
 */
export function parseCron(name: string, pattern: string, timeZone: string): (date: number) => number | undefined {
  try {
    const cron = new Cron(withFixedTimes(pattern), { timezone: timeZone, fixedTimeRule: 'no-wildcard' });
    if (cron.nextRun(new Date(0)) === null) throw new Error('no date matches it');
    return (date) => cron.nextRun(new Date(date))?.getTime();
  } catch (error) {
    throw new InvalidArgumentError(
      `the cron job ${name} cannot use the pattern "${pattern}" in the time zone ${timeZone}: ${errorMessage(error)}`,
    );
  }
}

/**
 * At a change of daylight saving time, Croner skips or doubles the runs of a pattern with a wildcard or step. That is
 * right only for a job of every hour, so the others get their times as lists.
 */
function withFixedTimes(pattern: string): string {
  const fields = pattern.trim().split(/\s+/);
  // A nickname such as `@daily`, or a date.
  if (fields.length < 5) return pattern;
  const { second, minute, hour } = new CronPattern(pattern);
  if (hour.every(Boolean)) return pattern;
  const times = fields.length === 5 ? [minute, hour] : [second, minute, hour];
  const lists = times.map((values) => values.flatMap((isSet, value) => (isSet === 0 ? [] : value)).join());
  return [...lists, ...fields.slice(times.length)].join(' ');
}

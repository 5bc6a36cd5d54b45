import { systemClock } from '@lolraft/raft-core';
import { compareClocks, type Offset, offsetText, UNKNOWN_CLOCK } from '@lolraft/raft-core/internal';
import { type Problem, warningOf } from './problem.js';
import { byHand } from './remedy.js';

const SYNCHRONIZE = byHand('synchronize the clocks, such as by NTP. Backups and certificates depend on them');

/**
 * Call it before a request. The function that it returns takes the date of the response.
 * The offset spans the whole round trip, so a slow link never makes a clock seem wrong.
 */
export function measureClock(): (date: number | undefined) => Offset | undefined {
  const [sentDate, sentAt] = [Date.now(), systemClock().now()];
  return (date) =>
    date === undefined ? undefined : { min: date - sentDate - (systemClock().now() - sentAt), max: date - sentDate };
}

/**
 * Compares the clocks of the nodes with each other. The clock of the caller does not matter.
 * @param clocks By each node that has responded. Undefined for an older build.
 * @param known The other problems. A declared app reports a wrong clock itself, because it also acts on it.
 */
export function clockProblems(clocks: ReadonlyMap<string, Offset | undefined>, known: readonly Problem[]): Problem[] {
  const [base, first] = [...clocks].find(([, offset]) => offset !== undefined) ?? [];
  if (first === undefined || known.some(({ kind }) => kind === 'clock')) return [];
  const relative = (offset: Offset | undefined): Offset =>
    offset === undefined ? UNKNOWN_CLOCK : { min: offset.min - first.max, max: offset.max - first.min };
  const offsets = new Map([...clocks].map(([id, offset]) => [id, relative(offset)]));
  const comparison = compareClocks(offsets, [...offsets.keys()]);
  const wrong = Object.entries(comparison?.wrong ?? {});
  if (comparison?.own === 'undecided') {
    const detail = wrong.map(([id, ahead]) => `${id} is ${offsetText(ahead)} ${base}`).join(', ');
    return [warningOf('clock', 'no majority of the clocks agrees', SYNCHRONIZE, { detail })];
  }
  return wrong.map(([subject, ahead]) =>
    warningOf('clock', `the clock of ${subject} is ${offsetText(ahead)} the majority's`, SYNCHRONIZE, { subject }),
  );
}

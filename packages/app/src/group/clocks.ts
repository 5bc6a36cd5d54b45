import { type ClockComparison, clocksAgree, type Offset, offsetText, OWN_CLOCK } from '@lolraft/raft-core/internal';

const ADVICE = 'synchronize the clocks, such as by NTP';

/**
 * Without a majority: whether another voter should lead. A confirmed clock comes first, and then the later one, because
 * a delay that begins at an earlier date would end too soon.
 */
export function hasBetterClock(others: readonly Offset[], isConfirmed: boolean): boolean {
  return others.some(
    (other) =>
      !clocksAgree(other, OWN_CLOCK) && (Boolean(other.isConfirmed) === isConfirmed ? other.min > 0 : !isConfirmed),
  );
}

/** What an operator must know of the comparison at `node`, if anything. Each node reports only its own clock. */
export function clockProblem(node: string, { own, wrong }: ClockComparison): string | undefined {
  if (own === 'right') return undefined;
  if (own === 'wrong') return wrongClockText(node, wrong[node] ?? 0);
  const others = Object.entries(wrong).map(([id, ahead]) => `${id} is ${offsetText(ahead)} ${node}`);
  return `no majority of the clocks agrees (${others.join(', ')}), so timers and cron jobs may be late: ${ADVICE}`;
}

export function wrongClockText(node: string, ahead: number): string {
  return `the clock of ${node} is ${offsetText(ahead)} the majority's, so it does not lead: ${ADVICE}`;
}

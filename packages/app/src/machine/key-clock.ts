// The clock by which idempotency keys expire. It advances with log time, which no wrong date affects.
// Log time itself would not do: older keys have dates, each shard has its own, and a restore may reset it.
import { type Entry, MAX_CLOCK_SKEW } from './messages.js';

export interface KeyClock {
  /** The clock's value in milliseconds. It begins at the state's date, so earlier keys keep their remaining time. */
  readonly time: number;
  /** The log time at which the clock had that value. If that is unknown, the clock stands until the next one. */
  readonly logTime?: number | undefined;
}

/** The clocks of a state, or of a piece of it. */
export interface Clocks {
  readonly now: number;
  readonly keyClock?: KeyClock | undefined;
}

/** The time with which `StoredResult.expires` is compared. */
export function keyTime({ keyClock, now }: Clocks): number {
  // Stored by 0.2.0 to 0.4.0: below cluster version 10, keys expire by the date.
  return keyClock?.time ?? now;
}

/** Starts the clock, or advances it. */
export function keyClockAt(clocks: Clocks, logTime: number | undefined): KeyClock {
  const { keyClock } = clocks;
  if (keyClock?.logTime === undefined || logTime === undefined) return { time: keyTime(clocks), logTime };
  const elapsed = logTime - keyClock.logTime;
  if (elapsed > 0) return { time: keyClock.time + elapsed, logTime };
  // An entry is stamped a little before it is appended. A longer step back is the log of a restored cluster.
  return -elapsed <= MAX_CLOCK_SKEW ? keyClock : { time: keyClock.time, logTime };
}

/** @param clocks the clocks before the entry. Either date may be ahead, so a new clock begins at the earlier one. */
export function keyClockAfter(clocks: Clocks, entry: Entry): KeyClock | undefined {
  if (entry.logTime !== undefined)
    return keyClockAt({ keyClock: clocks.keyClock, now: Math.min(clocks.now, entry.now) }, entry.logTime);
  // A leader that has not applied its log yet may not know of the clock. Earlier time must not count for its key.
  const hasKey = entry.type === 'command' && entry.idempotency !== undefined;
  return hasKey && clocks.keyClock !== undefined ? keyClockAt(clocks, undefined) : clocks.keyClock;
}

/** Initial and maximum poll interval, in milliseconds. */
const PAUSE = { first: 4, last: 40 };

/** The part of a clock that polling needs. */
interface PollClock {
  now(): number;
  setTimer(delay: number, callback: () => void): unknown;
}

const REAL_TIME: PollClock = {
  now: () => performance.now(),
  setTimer: (delay, callback) => setTimeout(callback, delay),
};

/** Holds if it returns anything but `false` or `undefined`. */
export type Condition<T> = () => T | false | undefined | Promise<T | false | undefined>;
type PollArguments = [what: string | (() => string), timeout?: number | undefined, clock?: PollClock];

/**
 * Polls with a growing interval until `condition` holds, and returns its value. If `what` is a function, it is called
 * at the timeout.
 * @throws after `timeout` milliseconds.
 */
export function until(condition: () => boolean | Promise<boolean>, ...rest: PollArguments): Promise<void>;
export function until<T>(condition: Condition<T>, ...rest: PollArguments): Promise<T>;
export async function until(
  condition: Condition<unknown>,
  ...[what, timeout = 120_000, clock = REAL_TIME]: PollArguments
): Promise<unknown> {
  const end = clock.now() + timeout;
  for (let pause = PAUSE.first; ; pause = Math.min(PAUSE.last, pause * 1.2)) {
    const value = await condition();
    if (value !== undefined && value !== false) return value;
    if (clock.now() >= end)
      throw new Error(`timed out after ${timeout} ms waiting until ${typeof what === 'string' ? what : what()}`);
    await new Promise<void>((resolve) => void clock.setTimer(pause, resolve));
  }
}

/** Awaits the promise, or rejects after `timeout` milliseconds with an error that names `what`. */
export async function ends<T>(promise: Promise<T>, what: string, timeout = 120_000): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const timedOut = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`still pending after ${timeout} ms: ${what}`)), timeout);
  });
  try {
    return await Promise.race([promise, timedOut]);
  } finally {
    clearTimeout(timer);
  }
}

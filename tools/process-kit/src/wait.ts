/** Initial and maximum poll interval, in milliseconds. */
const PAUSE = { first: 4, last: 40 };

/**
 * Polls with a growing interval until `condition` holds. If `what` is a function, it is called at the timeout.
 * @throws after `timeout` milliseconds.
 */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what: string | (() => string),
  timeout = 120_000,
): Promise<void> {
  const end = performance.now() + timeout;
  let pause = PAUSE.first;
  while (!(await condition())) {
    if (performance.now() >= end)
      throw new Error(`timed out after ${timeout} ms waiting until ${typeof what === 'string' ? what : what()}`);
    await new Promise((resolve) => setTimeout(resolve, pause));
    pause = Math.min(PAUSE.last, pause * 1.2);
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

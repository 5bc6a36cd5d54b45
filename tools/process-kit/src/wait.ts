/** Initial and maximum poll interval, in milliseconds. */
const PAUSE = { first: 4, last: 40 };

/** Polls with a growing interval until `condition` holds. @throws after `bound` milliseconds. */
export async function until(condition: () => boolean | Promise<boolean>, what: string, bound = 120_000): Promise<void> {
  const end = performance.now() + bound;
  let pause = PAUSE.first;
  while (!(await condition())) {
    if (performance.now() >= end) throw new Error(`after ${bound} ms still not: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, pause));
    pause = Math.min(PAUSE.last, pause * 1.2);
  }
}

/** Awaits the promise, or rejects after `bound` milliseconds with an error that names `what`. */
export async function ends<T>(promise: Promise<T>, what: string, bound = 120_000): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`after ${bound} ms still open: ${what}`)), bound);
  });
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}

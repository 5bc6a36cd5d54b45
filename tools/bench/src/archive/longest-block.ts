import { existsSync, readFileSync } from 'node:fs';

const SCHEDSTAT = '/proc/thread-self/schedstat';

/** Milliseconds between two runs of a timer. */
export interface Block {
  /** Processor time of the main thread, with its garbage collection. NaN except on Linux. */
  readonly cpu: number;
  /** It also has the time in which the machine ran other threads. */
  readonly elapsed: number;
}

export async function longestBlockDuring(work: () => Promise<void>): Promise<Block> {
  const hasSchedstat = existsSync(SCHEDSTAT);
  const read = (): Block => ({
    cpu: hasSchedstat ? Number.parseInt(readFileSync(SCHEDSTAT, 'latin1'), 10) / 1e6 : NaN,
    elapsed: performance.now(),
  });
  const longest = { cpu: 0, elapsed: 0 };
  let last = read();
  const timer = setInterval(() => {
    const now = read();
    for (const key of ['cpu', 'elapsed'] as const) longest[key] = Math.max(longest[key], now[key] - last[key]);
    last = now;
  }, 1);
  await work().finally(() => clearInterval(timer));
  return longest;
}

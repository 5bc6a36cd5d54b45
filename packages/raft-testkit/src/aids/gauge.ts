import { threadTime } from './thread-time.js';

/** The peak costs of a piece of work. */
export interface Gauged {
  /** Peak growth of resident memory, in bytes. */
  readonly grownBytes: number;
  /**
   * The longest event loop stall, in milliseconds of CPU time of the loop's thread. This is the stall on a machine
   * with a free core: other programs, background GC threads and synchronous calls that sleep do not count. If the
   * system has no per-thread CPU time, the other threads of the process count too.
   */
  readonly stallMs: number;
}

/** Watches memory of this process and the event loop of the calling thread while `work` runs. */
export async function gauge(work: () => Promise<void>): Promise<Gauged> {
  const before = process.memoryUsage.rss();
  let peak = before;
  let stallMs = 0;
  let wall = performance.now();
  let busy = threadTime();
  const tick = (): void => {
    stallMs = Math.max(stallMs, Math.min(performance.now() - wall, threadTime() - busy));
    peak = Math.max(peak, process.memoryUsage.rss());
    wall = performance.now();
    busy = threadTime();
  };
  const timer = setInterval(tick, 1);
  try {
    await work();
    tick();
  } finally {
    clearInterval(timer);
  }
  return { grownBytes: peak - before, stallMs };
}

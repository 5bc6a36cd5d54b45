import { setTimeout as pause } from 'node:timers/promises';
import type { Call } from './closed-loop.js';
import type { Latencies } from './latencies.js';

/**
 * Starts `count` calls at `rate` a second, however many are outstanding. A latency counts from the scheduled time, so
 * a stall counts for each call that it delays.
 * @throws the first error of a call, after all have ended.
 */
export async function fixedRate(call: Call, rate: number, count: number, latencies: Latencies): Promise<void> {
  const startedAt = performance.now();
  const calls: Promise<unknown>[] = [];
  const errors: unknown[] = [];
  for (let n = 0; n < count; n++) {
    const dueAt = startedAt + (1_000 * n) / rate;
    // A timer may fire up to a millisecond early.
    while (performance.now() < dueAt) await pause(Math.max(1, dueAt - performance.now()));
    calls.push(
      call().then(
        () => latencies.record(performance.now() - dueAt),
        (error: unknown) => errors.push(error),
      ),
    );
  }
  await Promise.all(calls);
  if (errors.length > 0) throw errors[0];
}

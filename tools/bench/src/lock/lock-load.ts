import { setImmediate as nextTurn } from 'node:timers/promises';
import { connect, type Session } from '@lolraft/lock-client';
import { BenchError } from '../errors.js';
import { type LoadResult, measureCalls, WARMUP_CONCURRENCY, type WindowListener } from '../load/closed-loop.js';
import type { Job } from '../worker/job.js';

/**
 * A closed loop of `acquire` and `release` by one client of the lock service.
 * @throws {BenchError} if two waiters have held the lock at once, or in another order than that of their tokens.
 */
export async function lockLoad({ addresses, workload }: Job, listener: WindowListener): Promise<LoadResult> {
  await using client = connect(addresses);
  const part = workload.lockLoad?.part;
  const count = part === 'free' ? Math.max(workload.concurrency, WARMUP_CONCURRENCY) : workload.concurrency;
  type Caller = { name: string; options: { session?: Session } };
  const idle = await Promise.all(
    Array.from(
      { length: count },
      async (_, i): Promise<Caller> => ({
        name: `bench/${part === 'free' ? i : 0}`,
        options: part === 'sessions' ? { session: await client.session() } : {},
      }),
    ),
  );
  let holders = 0;
  let newest = 0;
  let violations = 0;
  const call = async (): Promise<void> => {
    const caller = idle.pop() as Caller;
    try {
      const lock = await client.acquire(caller.name, caller.options);
      if (part !== 'free') {
        if (++holders > 1 || lock.token <= newest) violations++;
        newest = lock.token;
        // Without a turn of the event loop, no second grant could arrive during the hold.
        await nextTurn();
        holders--;
      }
      await lock.release();
    } finally {
      idle.push(caller);
    }
  };
  const result = await measureCalls(call, workload, listener, count);
  if (violations === 0) return result;
  throw new BenchError('LOAD_FAILED', `the lock had two holders, or its token did not grow, ${violations} times`);
}

import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { gauge } from '../../src/index.js';
import { hasPerThreadTime, threadTime } from '../../src/aids/thread-time.js';

/** Blocks the event loop for this much CPU time. */
function hold(milliseconds: number): void {
  for (const end = threadTime() + milliseconds; threadTime() < end; );
}

/**
 * Gauges turns that each take at least the given CPU time.
 * @returns The stall, and `excess`: all CPU time of this thread beyond the given. A page fault or a garbage collection
 * may add that much to any turn.
 */
async function gaugeTurns(turns: readonly number[]): Promise<{ stallMs: number; excess: number }> {
  const before = threadTime();
  const { stallMs } = await gauge(async () => {
    for (const milliseconds of turns) {
      await setTimeout(1);
      hold(milliseconds);
    }
  });
  return { stallMs, excess: threadTime() - before - turns.reduce((sum, each) => sum + each) };
}

/** Runs `work` while other threads are busy, more of them than a small machine has cores. */
async function besides(work: () => Promise<void>): Promise<void> {
  const workers = Array.from({ length: 4 }, () => new Worker('for (;;);', { eval: true }));
  try {
    await Promise.all(workers.map((worker) => once(worker, 'online')));
    await work();
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

describe('the gauge of an event loop', () => {
  it('finds one stall of 60 ms among short turns', async () => {
    const { stallMs, excess } = await gaugeTurns([5, 5, 5, 5, 5, 60, 5, 5, 5, 5, 5]);
    expect(stallMs).to.be.within(59, 60 + excess);
  });

  it('finds a stall at the very end of the work', async () => {
    const { stallMs, excess } = await gaugeTurns([60]);
    expect(stallMs).to.be.within(59, 60 + excess);
  });

  it('does not add up separate turns', async () => {
    const { stallMs, excess } = await gaugeTurns([20, 20, 20, 20, 20]);
    expect(stallMs).to.be.within(19, 20 + excess);
  });

  it('does not count the CPU time of other threads', async function () {
    if (!hasPerThreadTime()) this.skip();
    await besides(async () => {
      const [before, ofProcess] = [threadTime(), process.cpuUsage()];
      const ofOthers = (): number => process.cpuUsage(ofProcess).user / 1000 - (threadTime() - before);
      const { stallMs } = await gauge(async () => {
        hold(20);
        // The turn lasts until the others have run far longer than this thread, which sleeps meanwhile.
        const cell = new Int32Array(new SharedArrayBuffer(4));
        while (ofOthers() < 3 * (threadTime() - before)) Atomics.wait(cell, 0, 0, 10);
      });
      expect(stallMs).to.be.within(19, threadTime() - before);
    });
  });
});

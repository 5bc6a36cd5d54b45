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
    const { stallMs } = await gauge(async () => {
      for (let turn = 0; turn < 20; turn++) {
        hold(turn === 10 ? 60 : 1);
        await setTimeout(1);
      }
    });
    expect(stallMs).to.be.within(59, 80);
  });

  it('finds a stall at the very end of the work', async () => {
    const { stallMs } = await gauge(async () => {
      await setTimeout(1);
      hold(60);
    });
    expect(stallMs).to.be.within(59, 80);
  });

  it('does not add up separate turns', async () => {
    const { stallMs } = await gauge(async () => {
      for (let turn = 0; turn < 20; turn++) {
        hold(5);
        await setTimeout(1);
      }
    });
    expect(stallMs).to.be.within(4, 30);
  });

  it('does not count the CPU time of other threads', async function () {
    if (!hasPerThreadTime()) this.skip();
    await besides(async () => {
      const others = process.cpuUsage();
      const { stallMs } = await gauge(async () => {
        for (let turn = 0; turn < 5; turn++) {
          hold(20);
          await setTimeout(1);
        }
      });
      const { user, system } = process.cpuUsage(others);
      // The other threads did run. The total includes the loop's 100 ms.
      expect((user + system) / 1000).to.be.greaterThan(150);
      expect(stallMs).to.be.within(19, 40);
    });
  });
});

import { mock } from 'node:test';
import type { RaftHost } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { DelayMonitor } from '../../src/health/delay-monitor.js';

/** Milliseconds between two samples of the monitor. */
const INTERVAL = 250;

// The tests never yield, so the monitor's job in the thread pool stays pending, as in a full pool.
describe('a write that waits for both a full thread pool and a blocked event loop', () => {
  let [now, active] = [0, 0];

  beforeEach(() => {
    [now, active] = [0, 0];
    mock.timers.enable({ apis: ['setInterval'] });
    mock.method(performance, 'now', () => now);
    mock.method(performance, 'eventLoopUtilization', () => ({ active, idle: now - active, utilization: 0 }));
  });
  afterEach(() => mock.reset());

  /** @param blocks for each sample: the milliseconds by which a busy event loop delays it. */
  function severitiesAfter(blocks: readonly number[]): Record<string, string | undefined> {
    const host = { status: () => [{ disk: { oldest: now } }] };
    using monitor = new DelayMonitor(host as unknown as RaftHost);
    for (const block of blocks) {
      now += INTERVAL + block;
      active += block;
      mock.timers.tick(INTERVAL);
    }
    return Object.fromEntries(monitor.checks.map((check) => [check.name, check.problem() && check.severity]));
  }

  const punctual = (samples: number): number[] => Array<number>(samples).fill(0);

  it('is blamed on the pool, if its jobs have only made a timer late', () => {
    expect(severitiesAfter([...punctual(12), 200])).to.deep.equal({ eventLoop: undefined, threadPool: 'error' });
  });

  it('is blamed on the event loop, if the pool was full only briefly', () => {
    expect(severitiesAfter([3_000, ...punctual(2)])).to.deep.equal({ eventLoop: 'error', threadPool: undefined });
  });
});

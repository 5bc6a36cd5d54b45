import { expect } from 'chai';
import { describe, it } from 'mocha';
import { systemClock } from '../../../src/node/system-clock.js';
import { Scheduler } from '../../../src/node/host/scheduler.js';
import { ManualClock } from '../../support/manual-clock.js';

describe('a deadline that has moved earlier', () => {
  it('fires without any other input, as when the last node of a new cluster has connected', async () => {
    const clock = new ManualClock();
    const turns = new Scheduler(clock, () => undefined);
    const group = {
      deadline: clock.now() + 10_000,
      tick: () => void (group.deadline = Infinity),
      takeQueued: () => undefined,
      runApp: () => undefined,
    };
    turns.add(group);
    turns.wake(group);
    await clock.settle();
    turns.retime(group);
    group.deadline = clock.now() + 50;
    await clock.settle();
    await clock.advance(50);
    expect(group.deadline).to.equal(Infinity);
  });
});

describe('a turn on the system clock', () => {
  it('starts network and disk I/O before an app runs, even if they start after ticks and microtasks', async () => {
    const order: string[] = [];
    const write = async (): Promise<void> => {
      for (let i = 0; i < 10; i++) await Promise.resolve();
      order.push('disk');
    };
    const turns = new Scheduler(systemClock(), () => {
      process.nextTick(() => order.push('network'));
      void write();
    });
    await new Promise((resolve) => {
      const runApp = (): void => resolve(order.push('app'));
      turns.wake({ deadline: Infinity, tick: () => undefined, takeQueued: () => undefined, runApp });
    });
    turns.close();
    expect(order).to.deep.equal(['network', 'disk', 'app']);
  });
});

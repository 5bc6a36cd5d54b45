import { expect } from 'chai';
import { describe, it } from 'mocha';
import { TimeSlicer } from '../../src/internal/time-slicer.js';
import type { Clock } from '../../src/ports/clock.js';

describe('long work', () => {
  it('yields after each slice: for one turn if it is urgent, and otherwise for a pause', async () => {
    let now = 0;
    let isUrgent = true;
    const left: string[] = [];
    const clock: Pick<Clock, 'now' | 'defer' | 'setTimer'> = {
      now: () => now,
      defer: (callback) => {
        left.push('a turn');
        callback();
      },
      setTimer: (delay, callback) => {
        left.push(`${delay} ms`);
        now += delay;
        callback();
        return { cancel: () => undefined };
      },
    };
    const slicer = new TimeSlicer(clock as Clock, { isUrgent: () => isUrgent });
    for (let step = 0; step < 4; step++) {
      now += 1;
      await slicer.yieldIfDue();
    }
    isUrgent = false;
    for (let step = 0; step < 5; step++) {
      now += 1;
      await slicer.yieldIfDue();
    }
    expect(left).to.deep.equal(['a turn', 'a turn', '6 ms', '6 ms']);
  });
});

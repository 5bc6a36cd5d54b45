import { rejects } from 'node:assert/strict';
import { setImmediate as turn } from 'node:timers/promises';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { forEachLimited } from '../../src/internal/for-each-limited.js';

describe('forEachLimited', () => {
  for (const [limit, most] of [
    [2, 2],
    [Infinity, 5],
  ] as const)
    it(`runs each item once, and ${most} at a time with the limit ${limit}`, async () => {
      const seen: string[] = [];
      let [running, peak] = [0, 0];
      await forEachLimited(new Set('abcde'), limit, async (item, position) => {
        peak = Math.max(peak, ++running);
        await turn();
        seen[position] = item;
        running--;
      });
      expect([seen.join(''), peak]).to.deep.equal(['abcde', most]);
    });

  it('begins no step after a failure, and waits for those that run', async () => {
    const ended: number[] = [];
    const step = async (item: number): Promise<void> => {
      if (item === 2) throw new RangeError('first');
      await turn();
      ended.push(item);
      if (item === 1) throw new TypeError('second');
    };
    await rejects(forEachLimited([0, 1, 2, 3, 4], 3, step), RangeError);
    expect(ended).to.deep.equal([0, 1]);
  });
});

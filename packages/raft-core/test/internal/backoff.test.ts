import { expect } from 'chai';
import { describe, it } from 'mocha';
import { backoff } from '../../src/internal/backoff.js';

describe('backoff', () => {
  const bounds = { min: 10, max: 50 };

  it('doubles from the minimum to the maximum', () => {
    expect([1, 2, 3, 4, 5_000].map((failures) => backoff(bounds, failures))).to.deep.equal([10, 20, 40, 50, 50]);
    expect(backoff({ min: 0, max: 50 }, 5_000)).to.equal(0);
  });

  it('takes off up to half as jitter, with one draw', () => {
    const draws = [0, 0.5];
    const random = (): number => draws.shift() ?? NaN;
    expect([backoff(bounds, 2, random), backoff(bounds, 2, random)]).to.deep.equal([10, 15]);
  });
});

import { rejects } from 'node:assert/strict';
import { expect } from 'chai';
import { fixedRate } from '../../src/load/fixed-rate.js';
import { Latencies } from '../../src/load/latencies.js';

describe('a load at a fixed rate', () => {
  it('starts calls while earlier ones are outstanding', async () => {
    const waiting: (() => void)[] = [];
    const latencies = new Latencies();
    const call = (): Promise<void> =>
      new Promise((resolve) => {
        if (waiting.push(resolve) === 5) for (const each of waiting) each();
      });
    await fixedRate(call, 1_000, 5, latencies);
    expect(latencies.count).to.equal(5);
  });

  it('counts a stall for each call that it delays', async () => {
    const latencies = new Latencies();
    let calls = 0;
    const call = (): Promise<void> => {
      if (calls++ === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30);
      return Promise.resolve();
    };
    await fixedRate(call, 1_000, 5, latencies);
    expect(latencies.summary().p50).to.be.above(20);
  });

  it('fails if a call does', () =>
    rejects(
      fixedRate(() => Promise.reject(new RangeError('no')), 1_000, 2, new Latencies()),
      RangeError,
    ));
});

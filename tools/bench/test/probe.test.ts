import { expect } from 'chai';
import { pauseOf, Probe, type TimedCall } from '../src/migrations/probe.js';

const calls = (...times: [number, number][]): TimedCall[] => times.map(([start, end]) => ({ start, end }));

describe('the probes of a deploy', () => {
  it('give the longest waits, and count only the queries within that of a command', () => {
    const pause = pauseOf(calls([0, 2], [10, 110], [115, 117]), calls([1, 3], [8, 12], [20, 22], [30, 33], [90, 120]));
    expect(pause).to.deep.equal({ commands: 100, queries: 30, served: 2 });
  });

  it('report a failed call when they stop', async () => {
    const error = new Error('of the call');
    const probe = new Probe(() => Promise.reject(error));
    expect(await probe.stop().catch((thrown: unknown) => thrown)).to.equal(error);
  });
});

import { expect } from 'chai';
import { describe, it } from 'mocha';
import { RoundTimes } from '../../../src/consensus/reads/round-times.js';

const options = { heartbeatInterval: 160, electionTimeoutMin: 500 };

describe('the times of rounds', () => {
  it('are never later than the actual start', () => {
    const times = new RoundTimes();
    const begun: number[] = [];
    for (let round = 1; round <= 2_000; round++) {
      const at = round * 0.7 + (round % 7 === 0 ? 0.5 : 0);
      begun[round] = at;
      times.began(round, at, options);
      for (const queried of [round, Math.max(1, round - 1), Math.max(1, round - 40)]) {
        const known = times.of(queried);
        expect(known).to.be.at.most(begun[queried] ?? NaN);
        expect(known).to.be.at.least((begun[queried] ?? NaN) - options.heartbeatInterval / 16 - 1);
      }
    }
  });

  it('are dropped once no lease can depend on them', () => {
    const times = new RoundTimes();
    times.began(1, 0, options);
    times.began(2, 100, options);
    expect(times.of(1)).to.equal(0);
    times.began(3, 550, options);
    expect(times.of(1)).to.equal(-Infinity);
    expect(times.of(2)).to.equal(100);
    expect(times.of(7), 'not begun yet: the newest that was').to.equal(550);
  });

  it('are unknown before the first round', () => {
    expect(new RoundTimes().of(1)).to.equal(-Infinity);
  });
});

import { expect } from 'chai';
import { needsRound } from '../../src/load/pairs.js';
import { comparisonTables } from '../../src/report/comparison.js';

describe('a comparison', () => {
  const options = { rounds: 3, snapshots: 1 };

  it('adds a limited number of rounds until lol has taken a snapshot', () => {
    expect([2, 3].map((done) => needsRound(options, 256, done, 1))).to.deep.equal([true, false]);
    expect([3, 11, 12].map((done) => needsRound(options, 256, done, 0))).to.deep.equal([true, true, false]);
  });

  it('adds no round at concurrency 1', () => {
    expect(needsRound(options, 1, 3, 0)).to.equal(false);
  });

  it('shows the ratio of the totals, so that a slow round counts', () => {
    const rates = { lol: 150, other: 100, ratios: [2, 0.5, 2] };
    const details = { p99: { lol: 30, other: 4 }, snapshots: { lol: 1, other: NaN } };
    const [table] = comparisonTables([{ titles: ['writes/s', 'a', 'b'], what: 'puts', ...rates, ...details }]);
    expect(table?.split('\n')).to.deep.equal([
      '| writes/s | a | b | ratio | p99 ms | snapshots |',
      '|---|---|---|---|---|---|',
      '| puts | 150 | 100 | 1.50 (0.500 to 2.00) | 30.0 / 4.00 | 1 / - |',
    ]);
  });
});

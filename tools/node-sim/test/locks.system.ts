import { expect } from 'chai';
import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('the lock service in the simulation', () => {
  it('stays safe and live under faults of leaders, links and clocks', () => {
    const least = {
      grants: 50,
      promises: 200,
      looks: 100,
      terms: 20,
      operations: 100,
      expired: 1,
      spared: 1,
      installs: 1,
      checkpoints: 1,
    };
    expect(expectToPass('--scenario locks --clients simple --seeds 1..10', least)).to.have.property('undecided', 0);
  }).timeout(300_000);

  for (const plot of ['new', 'old', 'raise'])
    it(`keeps the overlapping calls of a client apart and in order, and serves them (${plot})`, () => {
      const least = { 'busy calls': 200, 'lost holds': 1, 'given up': 1, raises: plot === 'raise' ? 1 : 0 };
      expectToPass(`--scenario locks --clients busy --plot ${plot} --seeds 1..4`, least);
    }).timeout(300_000);

  it('serves thousands of calls of a client that has a standby campaign', () => {
    expectToPass('--scenario locks --clients long --seeds 1..1', { 'busy calls': 3_000 });
  }).timeout(300_000);
});

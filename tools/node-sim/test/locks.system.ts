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
    expect(expectToPass('--scenario locks --seeds 1..10', least)).to.have.property('undecided', 0);
  }).timeout(300_000);
});

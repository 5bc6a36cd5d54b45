import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('an app that replicates changes in the simulation', () => {
  it('keeps its guarantees through the move from calls, and sessions that expire in flight', () => {
    expectToPass('--scenario changes --actions expire --seeds 1..2', { 'moved over': 1, 'stale entry': 1 });
  }).timeout(300_000);
});

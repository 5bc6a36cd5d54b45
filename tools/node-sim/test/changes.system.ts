import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('an app that replicates changes in the simulation', () => {
  it('keeps its guarantees through the move from calls, and sessions that expire in flight', () => {
    expectToPass('--scenario changes --actions expire --seeds 2..3', { 'moved over': 1, 'stale entry': 1 });
  }).timeout(300_000);

  it('restores without the old code, although the leader has crashed right after the move', () => {
    expectToPass('--scenario changes --seeds 246..246', { 'moved over': 1, memberDown: 1, restore: 1 });
  }).timeout(300_000);
});

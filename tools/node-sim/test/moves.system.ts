import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('moves of ranges in the simulation', () => {
  it('keep each key with one group and its history linearizable, whatever fails', () => {
    expectToPass('--scenario moves --fault all --seeds 1..2', { moves: 1, ownerChanges: 10 });
  }).timeout(300_000);
});

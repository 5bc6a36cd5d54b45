import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('a restore shard by shard in the simulation', () => {
  it('loses no key, gives none two groups, and runs no task early, while hosts crash', () => {
    const least = { 'staged backup': 2, 'staged crash': 1, 'staged blackout': 1, 'staged snapshot': 1 };
    expectToPass('--scenario staged --seeds 3,9', least);
  }).timeout(300_000);
});

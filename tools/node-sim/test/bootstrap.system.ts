import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('a backup that is sent to waiting members', () => {
  it('is served completely or not at all, despite other requests and crashes', () => {
    expectToPass('--scenario bootstrap --seeds 1..16', { crashes: 4, interruption: 1, overtaking: 1, stall: 1 });
  }).timeout(300_000);
});

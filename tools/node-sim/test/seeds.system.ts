import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('the simulation of whole nodes', () => {
  it('passes some seeds, and repeats their traces', () => {
    expectToPass('--twice --seeds 7,10,19');
  }).timeout(300_000);
});

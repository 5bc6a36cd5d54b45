import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('the simulation of whole nodes', () => {
  it('passes some seeds, and repeats their traces', () => {
    expectToPass('--twice --seeds 7,10,19');
  }).timeout(300_000);

  it('repairs a service with shards whose first leader loses its disk before it has set the policy', () => {
    expectToPass('--seeds 168');
  }).timeout(300_000);
});

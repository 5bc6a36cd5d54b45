import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('a cluster at version 1', () => {
  it('reaches the floor by an upgrade, can roll back, and goes further only by a raise', () => {
    expectToPass('--scenario upgrade --seeds 1..12', {
      'upgrade at a low version': 12,
      'rollback at a low version': 1,
      'rollback at the floor': 4,
      raise: 2,
    });
  }).timeout(300_000);
});

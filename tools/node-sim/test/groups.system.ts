import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('groups of a RaftApp in the simulation', () => {
  it('have one history for each name and keep their writes, while nodes lose their disks', () => {
    expectToPass('--scenario groups --seeds 1..6', {
      'name that is only reserved': 1,
      'kept group': 5,
      joinGroup: 3,
      leaveGroup: 3,
      deleteGroup: 1,
      loseDisk: 1,
    });
  }).timeout(300_000);
});

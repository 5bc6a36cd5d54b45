import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('empty members in the simulation', function () {
  this.timeout(300_000);

  it('begin a new cluster only once their archive was read or skipped', () => {
    expectToPass('--scenario silence --seeds 3,8', { firstStart: 2, 'unreadable archive': 2, 'refused init': 2 });
  });

  it('begin no second cluster while the members with the data are silent', () => {
    const least = { someDisks: 3, longerList: 1, '2 lost': 1, 'refused init with the flag': 4 };
    expectToPass('--scenario silence --seeds 5,9,10,11', least);
  });

  it('wait for the backup after all disks are lost', () => {
    expectToPass('--scenario silence --seeds 12,14', { allDisks: 1, lateBackup: 1 });
  });

  it('take no unreadable archive for an empty one, and repeat their traces', () => {
    const flags = '--scenario silence --service kvs --archive yes --fault allDisks --twice --seeds 2,3';
    expectToPass(flags, { 'unreadable archive': 4 });
  });

  it("restore one member's file, although the archive of the others has a backup", () => {
    expectToPass('--scenario silence --seeds 32', { lateBackup: 1 });
  });

  it('join the cluster of silent members that had another id, once their directories are empty', () => {
    expectToPass('--scenario silence --seeds 270106018,270106020', { 'blocked member': 2 });
  });
});

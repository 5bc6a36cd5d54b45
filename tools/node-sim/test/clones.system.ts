import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('clones in the simulation', function () {
  this.timeout(300_000);

  it('leave a fork whose choices all restore, if they are lost soon', () => {
    const flags = '--scenario clones --service kvs --end lost --idle none --cloned node --compacted no --seeds 1,2';
    expectToPass(flags, { fork: 1, 'demanded choice': 1 });
  });

  it('get histories of their own, also if one is idle or compacted', () => {
    expectToPass('--scenario clones --service kvs --end settled --cloned cluster --idle original --seeds 1', {
      'new history': 1,
    });
    expectToPass('--scenario clones --service kvs --end settled --cloned node --compacted yes --seeds 2', {
      'compacted clone': 1,
    });
  });

  it('keep their histories through elections with shards, whose archive has no log', () => {
    const flags = '--scenario clones --service kvs-shards --end settled';
    expectToPass(`${flags} --cloned node --seeds 2,3`, { 'new history': 2, 'compacted clone': 1 });
    expectToPass(`${flags} --cloned cluster --seeds 15`, { 'new history': 1 });
  });

  it('cause no new history if they cannot lead', () => {
    expectToPass('--scenario clones --service kvs --end settled --cloned member --seeds 3', { 'cloned member': 1 });
  });
});

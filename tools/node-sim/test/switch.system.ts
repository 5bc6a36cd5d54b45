import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('the end of a log of calls in the simulation', function () {
  this.timeout(300_000);

  it('makes differing replicas equal, after each has saved its state', () => {
    const flags = '--scenario replicas --log switch --fault random --actions transfer,crash,cut --seeds 3,6';
    expectToPass(flags, { 'switch of differing replicas': 1, 'replaced state': 1 });
  });

  it('leaves no call that edited code or a member with an empty disk could replay', () => {
    expectToPass('--scenario changes --log calls --actions fault --seeds 1,2', { switch: 2 });
  });

  it('fixes the version, so that a build with a higher or a lower one stays unready', () => {
    expectToPass('--scenario apps --log calls --seeds 4,5', { 'higher version': 1, 'lower version': 1 });
  });

  it('leaves an archive that restores', () => {
    expectToPass('--scenario operations --service memory --log calls --actions endCalls,deploy --seeds 1', {
      switch: 1,
    });
  });
});

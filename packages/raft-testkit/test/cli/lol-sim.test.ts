import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const PROGRAM = fileURLToPath(new URL('../../../bin/lol-sim.mjs', import.meta.url));

describe('lol-sim', () => {
  it('runs seeds and prints a summary as its last line', () => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, '--seeds', '7..8,1'], {
      encoding: 'utf8',
    });
    expect({ status, stderr }).to.deep.equal({ status: 0, stderr: '' });
    expect(stdout).to.match(/^3 passed, 0 failed; \d+ entries, \d+ calls, \d+ inputs, .*\n$/);
  });
});

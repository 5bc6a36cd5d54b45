import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const MAIN = fileURLToPath(new URL('../src/main.js', import.meta.url));

describe('the command of the simulator of apps', () => {
  it('passes seeds in memory and in SQLite', () => {
    const { stdout, stderr } = spawnSync(process.execPath, [MAIN, '--seeds', '9..20'], { encoding: 'utf8' });
    expect(stdout, stderr).to.equal('12 passed, 0 failed\n');
  });
});

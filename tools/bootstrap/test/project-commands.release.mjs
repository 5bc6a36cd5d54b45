// Runs the commands for single projects, as CONTRIBUTING.md has them.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'chai';
import { root } from '../projects.mjs';

const read = (file) => readFileSync(path.join(root, file), 'utf8');

function run(command, expectedStatus = 0) {
  // The cache of nx would replace compiled files that other tests are using.
  const env = { ...process.env, NX_SKIP_NX_CACHE: 'true' };
  const { status, stdout, stderr } = spawnSync(command, { cwd: root, env, shell: true, encoding: 'utf8' });
  expect(status, stdout + stderr).to.equal(expectedStatus);
  return stripVTControlCharacters(stdout + stderr);
}

describe('the documented commands for single projects', function () {
  this.timeout(600_000);
  const commands = read('CONTRIBUTING.md').match(/(?<=`)npx nx [^`]+/g);

  for (const task of ['build', 'test', 'lint'])
    it(`nx ${task} runs that task`, () => {
      const command = commands.find((each) => each.startsWith(`npx nx ${task} `));
      expect(run(command)).to.include(`Successfully ran target ${task}`);
    });

  it('nx affected runs the tests of a changed project', () => {
    const command = commands.find((each) => each.startsWith('npx nx affected '));
    const output = run(`${command} --files=packages/proto-kit/src/index.ts --exclude="*,!@lolraft/proto-kit"`);
    expect(output).to.include('Successfully ran target test for project @lolraft/proto-kit');
  });

  it('coverage reports the sources of one package', () => {
    run(/(?<=`)npm run coverage [^`]+/.exec(read('CONTRIBUTING.md'))[0]);
    const report = read('coverage/lcov.info').replaceAll('\\', '/');
    expect([...new Set(report.match(/(?<=^SF:)(?:[^/]+\/){3}/gm))]).to.deep.equal(['packages/proto-kit/src/']);
    expect(report).to.match(/^LH:[1-9]/m);
  });

  it('coverage refuses an unknown package', () => {
    expect(run('npm run coverage raft-cor', 2)).to.include('there is no package or app raft-cor');
  });
});

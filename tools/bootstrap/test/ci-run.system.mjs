// Runs the real .ci/run in a small repository. Its npm, and the steps that it starts, only log their arguments.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect } from 'chai';
import { RECORD, writeRecord } from '../ci/record.mjs';
import { root } from '../projects.mjs';
import { Scratch } from './support/scratch.mjs';

const [KILLER, SLOW, QUICK] = ['killer', 'slow', 'quick'].map((name) => `packages/a/test/${name}.system.ts`);
const RESULTS = [KILLER, SLOW, QUICK].map((file) => ({
  files: [file],
  passed: 1,
  seconds: file === QUICK ? 1 : 9_000,
  processorSeconds: 0.5,
}));
/** Logs its name and arguments. Then runs the shell command in `AT_STEP`, with the name and arguments in `$*`. */
const PROGRAM = '#!/bin/sh\nset -- "$(basename "$0")" "$@"\necho "$*" >>reports/steps\neval "$AT_STEP"\n';
const script = (name) => `process.exit(require('node:child_process')
  .spawnSync('${name}', process.argv.slice(2)).status);`;

describe('.ci/run', () => {
  let repo;
  const inRepo = (file) => path.join(repo.folder, file);

  before(function () {
    if (process.platform !== 'linux') this.skip();
  });
  beforeEach(() => {
    repo = new Scratch(realpathSync(mkdtempSync(path.join(tmpdir(), 'lol-ci-'))));
    for (const file of ['.ci/run', ...['ci', 'runner', 'projects.mjs'].map((name) => `tools/bootstrap/${name}`)])
      cpSync(path.join(root, file), inRepo(file), { recursive: true });
    const kills = { tests: { project: 'packages/a', file: 'killer.system' }, simulator: null };
    repo.commit({
      ...Object.fromEntries(['npm', 'mutants', 'lint'].map((name) => [`bin/${name}`, PROGRAM])),
      ...Object.fromEntries([KILLER, SLOW, QUICK].map((file) => [file, ''])),
      'bin/apt-get': '#!/bin/sh\n',
      '.gitignore': 'reports',
      'reports/tests.json': JSON.stringify(RESULTS),
      'examples/package.json': '{ "name": "examples" }',
      'packages/a/package.json': '{ "name": "a" }',
      'packages/snapshot-s3/test/support/radosgw.sh': '#!/bin/sh\nexit 1',
      'tools/bootstrap/lint.mjs': `import { execSync } from 'node:child_process'; execSync('lint');`,
      'tools/mutants/dist/src/main.js': script('mutants'),
      'tools/mutants/record.json': JSON.stringify({ mutant: { kills } }),
    });
  });
  // After an interruption, the lint in the background may still write its line.
  afterEach(() => rmSync(repo.folder, { recursive: true, maxRetries: 3 }));

  function run(args, atStep = '', variables = {}) {
    repo.write({ 'reports/steps': '' });
    const env = { ...process.env, ...variables, PATH: `${inRepo('bin')}:${process.env.PATH}`, AT_STEP: atStep };
    const { status, stdout, stderr } = spawnSync('setsid', ['--wait', inRepo('.ci/run'), ...args], {
      env,
      encoding: 'utf8',
    });
    return { status, output: stdout + stderr, steps: readFileSync(inRepo('reports/steps'), 'utf8').split('\n') };
  }

  it('runs everything without a record, and writes none', () => {
    const { status, output, steps } = run([]);
    expect(status, output).to.equal(0);
    expect(output).to.include('A full run, because');
    expect(steps).to.include.members(['npm --silent test', 'npm --silent run test:system --']);
    expect(existsSync(inRepo(RECORD))).to.equal(false);
  });

  it('records a full run, and then selects tests and mutants by the changes since its commit', () => {
    const commit = repo.git('rev-parse', 'HEAD');
    expect(run(['--full']).steps).to.include('npm --silent run test:system --');
    const record = readFileSync(inRepo(RECORD), 'utf8');
    const seconds = { [KILLER]: [9_000, 0.5], [SLOW]: [9_000, 0.5], [QUICK]: [1, 0.5] };
    expect(JSON.parse(record)).to.deep.equal({ commit, seconds });
    repo.commit({ 'packages/a/test/long.release.ts': '' });

    const { status, output, steps } = run([]);
    expect(status, output).to.equal(0);
    expect(steps).to.include.members([
      'npm ci',
      'npm run --silent typecheck',
      'lint',
      `mutants --changed ${commit} --budget 20`,
      'npm --silent test',
      `npm --silent run test:system -- ${KILLER} ${QUICK}`,
    ]);
    expect(output).to.match(new RegExp(`Left out.*\n  ${SLOW}\n.*release checks.*\n.*long.release.ts\n`));
    expect(readFileSync(inRepo(RECORD), 'utf8')).to.equal(record);

    const plan = run(['--plan']);
    expect(plan.output).to.include(SLOW);
    expect(plan.steps).to.deep.equal(['npm --version', '']);
  });

  for (const [step, message] of [
    ['*typecheck', 'the build failed'],
    ['lint', 'failed: lint'],
    ['mutants*', 'failed: mutants'],
    ['*silent?test', 'failed: npm test'],
    ['*test:system*', 'failed: system tests'],
  ])
    it(`records nothing after "${message}"`, () => {
      const { status, output } = run(['--full'], `case "$*" in ${step}) exit 1 ;; esac`);
      expect(status).to.equal(1);
      expect(output).to.include(message).and.include('0 passed, 1 failed');
      expect(existsSync(inRepo(RECORD))).to.equal(false);
    });

  for (const [what, isCleanAtFirst, atInstall] of [
    ['is not clean at the start', false, 'rm new.md'],
    ['is changed during the run', true, 'touch new.md'],
    ['gets another commit during the run', true, 'git checkout --quiet HEAD~1'],
  ])
    it(`records nothing if the tree ${what}`, () => {
      repo.commit({ 'old.md': '' });
      if (!isCleanAtFirst) repo.write({ 'new.md': '' });
      const { status, output } = run(['--full'], `if [ "$*" = 'npm ci' ]; then ${atInstall}; fi`);
      expect(status, output).to.equal(0);
      expect(output).to.include('was not written');
      expect(existsSync(inRepo(RECORD))).to.equal(false);
    });

  it('records no file whose tests were all skipped, so that the short runs have it', () => {
    repo.write({ 'reports/tests.json': JSON.stringify(RESULTS.map((each) => ({ ...each, passed: 0 }))) });
    run(['--full']);
    expect(run([]).steps).to.include(`npm --silent run test:system -- ${KILLER} ${QUICK} ${SLOW}`);
  });

  it('prefers a test that imports a changed file through another one', () => {
    const [first, second] = ['first', 'second'].map((name) => `packages/a/test/${name}.system.ts`);
    const commit = repo.commit({
      [first]: '',
      [second]: "import { x } from './support/x.js';",
      'packages/a/test/support/x.ts': "export { x } from '../y.js';",
    });
    writeRecord(repo.folder, { commit, seconds: { [first]: [1, 1], [second]: [2, 2] } });
    repo.write({ 'packages/a/test/y.ts': '' });
    expect(run(['--plan']).output).to.include(`  ${second}\n  ${first}\n`);
  });

  it('starts an S3 server in a short run only if a selected test uses it', () => {
    const radosgw = 'packages/snapshot-s3/test/support/radosgw.sh';
    repo.commit({ [SLOW]: 'process.env.LOL_S3_ENDPOINT', [radosgw]: '#!/bin/sh\necho http://127.0.0.1:1' });
    expect(run(['--full']).output).to.include('Ceph listens');
    expect(run([]).output).to.include('no Ceph');
    repo.write({ [SLOW]: 'process.env.LOL_S3_ENDPOINT;' });
    expect(run([]).output).to.include('Ceph listens');
  });

  /** Waits until `timeout` sleeps. At a signal right after its fork, it exits and leaves its child running. */
  const AWAIT_TIMEOUT = 'until [ "$(cut -d " " -f 3 /proc/$PPID/stat)" = S ]; do :; done';
  // The step's shell stands for npm, which forwards no signal to the test runner. `sleep` stands for the runner.
  const hangingTests = (action) =>
    `if [ "$*" = 'npm --silent test' ]; then ${AWAIT_TIMEOUT}; sleep 1000 & ${action}; wait; fi`;
  /** `setsid` gives the script a session and a process group with its own id. */
  const SCRIPT_ID = '$(cut -d " " -f 6 /proc/$$/stat)';

  for (const [what, action] of [
    ['Ctrl-C', `kill -s INT -- "-${SCRIPT_ID}"`],
    ['SIGTERM', `kill ${SCRIPT_ID}`],
  ])
    it(`ends at ${what}, with its tests`, async () => {
      const { status, steps } = run(['--full'], hangingTests(`echo $! >reports/pid; ${action}`));
      expect(status).to.not.equal(0);
      expect(steps.filter((step) => step.includes('test:system'))).to.deep.equal([]);
      const stat = `/proc/${readFileSync(inRepo('reports/pid'), 'utf8').trim()}/stat`;
      // The orphaned `sleep` may stay a zombie, which counts as ended.
      while (/\(sleep\) [^Z]/.test(await readFile(stat, 'utf8').catch(() => ''))) await setImmediate();
    });

  it('ends tests that exceed the time limit, and goes on', () => {
    // SIGALRM is how `timeout` learns that the time is over.
    const { status, output, steps } = run(['--full'], hangingTests('kill -s ALRM $PPID'));
    expect(status).to.equal(1);
    expect(output).to.include('failed: npm test');
    expect(steps).to.include('npm --silent run test:system --');
  });

  it('takes a flag that npm has turned into a variable', () => {
    expect(run([], '', { npm_config_plan: 'true' }).steps).to.deep.equal(['npm --version', '']);
  });

  it('refuses an unknown argument before it runs anything', () => {
    const { status, output, steps } = run(['--ful']);
    expect({ status, steps }).to.deep.equal({ status: 2, steps: [''] });
    expect(output).to.include('Usage');
  });
});

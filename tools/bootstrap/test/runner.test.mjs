import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'chai';
import { projectFolders, publishedFolders, root } from '../projects.mjs';
import { compiledTest, testSources, TIERS, tierOf } from '../runner/files.mjs';
import { planJobs } from '../runner/plan.mjs';
import { runJobs } from '../runner/run.mjs';
import { summary, totalsOf } from '../runner/summary.mjs';

const filesOf = (jobs) => jobs.flatMap(({ project, files }) => files.map((file) => path.join(project, file)));

describe('the test runner', () => {
  let project;
  const inTests = (name) => path.join(project, 'test', name);
  beforeEach(() => (project = realpathSync(mkdtempSync(path.join(tmpdir(), 'lol-runner-')))));
  afterEach(() => rmSync(project, { recursive: true }));

  function write(files, tests) {
    mkdirSync(inTests(''), { recursive: true });
    writeFileSync(path.join(project, 'package.json'), JSON.stringify({ tests }));
    for (const [name, text] of Object.entries(files)) writeFileSync(inTests(name), text);
  }

  async function run(files, { signal = new AbortController().signal, mochaArgs = [] } = {}) {
    write(files);
    const results = [];
    let report = '';
    const callbacks = { onResult: (result) => results.push(result), onReport: (text) => (report += text) };
    await runJobs(planJobs([project], TIERS, [project]), { parallel: 1, mochaArgs, signal, ...callbacks });
    return { results, report, totals: totalsOf(results) };
  }

  it('maps a test source to what mocha runs', () => {
    expect(compiledTest('test/sub/a.test.ts')).to.equal(path.normalize('dist/test/sub/a.test.js'));
    expect(compiledTest('test/b.test.mjs')).to.equal('test/b.test.mjs');
  });

  it('runs each file of the repository in exactly one tier', () => {
    const all = filesOf(projectFolders().map((folder) => ({ project: folder, files: testSources(folder) })));
    const planned = TIERS.flatMap((tier) => filesOf(planJobs(projectFolders(), [tier], [root])));
    expect(planned.sort()).to.deep.equal(all.sort());
  });

  it('has tests of every published package in npm test', () => {
    const isTested = (folder) => testSources(folder).some((file) => tierOf(file) === 'test');
    const others = publishedFolders().filter((folder) => !isTested(folder));
    // raft-testkit builds on memory-kit, and runs its conformance suites on it.
    expect(others).to.deep.equal([path.join(root, 'packages/memory-kit')]);
  });

  it('selects the files of a folder by their tier, and a named file in any tier', () => {
    write({ 'a.test.mjs': '', 'b.system.mjs': '', 'support.mjs': '' });
    const selected = (target) => filesOf(planJobs([project], ['test'], [target]));
    expect(selected(project)).to.deep.equal([inTests('a.test.mjs')]);
    expect(selected(inTests('b.system.mjs'))).to.deep.equal([inTests('b.system.mjs')]);
    expect(selected(inTests('a'))).to.deep.equal([]);
  });

  it('starts the files in tests.first first, and refuses an unknown name', () => {
    const plan = () => filesOf(planJobs([project], TIERS, [project]));
    write({ 'a.test.mjs': '', 'b.test.mjs': '' }, { first: ['test/b.test.mjs'] });
    expect(plan()).to.deep.equal([inTests('b.test.mjs'), inTests('a.test.mjs')]);
    write({}, { first: ['test/gone.test.mjs'] });
    expect(plan).to.throw(/gone/);
  });

  it('counts and times each file, and names the command that repeats a failure', async () => {
    const { results, report } = await run({
      'a.test.mjs': "describe('a', () => { it('passes', () => {}); it('is skipped'); });",
      'b.test.mjs': "describe('b', () => it('fails', () => { throw new Error('the cause'); }));",
    });
    expect(results.map(({ files }) => files)).to.deep.equal([[inTests('a.test.mjs')], [inTests('b.test.mjs')]]);
    for (const { seconds } of results) expect(seconds).to.be.above(0);
    expect(report).to.match(/the cause\n.*b\.test\.mjs:1/);
    expect(summary(results, 1, { env: { LOL_SEED: '7', LOL_S3_SECRET: 'x', HOME: '/' }, args: ['--grep=b f'] }))
      .to.match(/slowest files.*\n.*\d s .*test\.mjs\n/)
      .and.match(/FAILED: b fails\n +the cause\nTo repeat it: LOL_SEED=7 npm test -- \S+\/b\.test\.mjs '--grep=b f'\n/)
      .and.match(/\n1 passed, 1 failed, 1 skipped$/);
  });

  for (const [what, text] of Object.entries({
    'does not load': "throw new Error('at load');",
    'exits with 0 in a test': "it('exits', () => process.exit(0));",
    'is killed after its tests': "it('passes', () => void process.on('exit', () => process.kill(process.pid, 9)));",
    'drops a rejected promise': "it('drops', () => new Promise(() => void Promise.reject(new Error('dropped'))));",
  }))
    it(`fails a file that ${what}`, async () => {
      expect((await run({ 'a.test.mjs': text })).totals.failed).to.be.above(0);
    });

  it('fails a file that leaves a timer running', async () => {
    const files = { 'a.test.mjs': "it('leaks', () => void setInterval(() => {}, 1000));" };
    const { totals, report } = await run(files, { mochaArgs: ['--reporter-option=endTimeout=1'] });
    expect(totals).to.deep.equal({ passed: 1, failed: 1, skipped: 0 });
    expect(report).to.match(/left running after the tests: .*Timeout/);
  });

  it('ends the processes that a test has started if it is interrupted', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const program = `net.connect(${server.address().port}, "127.0.0.1")`;
    const blocks = `import { spawnSync } from 'node:child_process';
      it('blocks', () => void spawnSync(process.execPath, ['-e', '${program}']));`;
    const interrupt = new AbortController();
    const running = run(
      { 'a.system.mjs': blocks, 'b.test.mjs': "it('never starts', () => {});" },
      { signal: interrupt.signal },
    );
    const [socket] = await once(server, 'connection');
    server.close();
    interrupt.abort();
    // Windows resets the connections of a killed process.
    await once(socket.resume(), 'close').catch((error) => expect(error.code).to.equal('ECONNRESET'));
    expect((await running).totals).to.deep.equal({ passed: 0, failed: 1, skipped: 0 });
  });

  it('refuses a path without tests, and a wrong option', () => {
    for (const wrong of ['raft-kore', 'docs', '--grep=(', '--jobs=0', '--tiers=unit', '--watch']) {
      const { status, stderr } = spawnSync(process.execPath, [path.join(root, 'tools/bootstrap/test.mjs'), wrong]);
      expect(status, wrong).to.equal(2);
      expect(String(stderr)).to.include('Usage: npm test');
    }
  });
});

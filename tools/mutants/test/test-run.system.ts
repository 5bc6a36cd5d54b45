import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { runTests } from '../src/test-run.js';

const FOLDER = fileURLToPath(new URL('./fixtures/', import.meta.url));
const run = async (...names: string[]) =>
  runTests(
    FOLDER,
    names.map((name) => `${FOLDER}${name}.js`),
    // Only a hanging test reaches this timeout.
    { timeoutMs: 10_000, silenceMs: 10_000 },
  );

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe('a run of tests', () => {
  it('reports no failure if all tests pass', async () => {
    expect(await run('passes')).to.equal(undefined);
  });

  it('ends at the first failure, and names it', async () => {
    expect(await run('passes', 'fails', 'exits')).to.include({
      file: `${FOLDER}fails.js`,
      title: 'a file fails',
      how: 'fails',
      message: 'on purpose',
    });
  });

  it('runs only the test with exactly the given title', async () => {
    const runOnly = (only: string) =>
      runTests(FOLDER, [`${FOLDER}exits.js`, `${FOLDER}fails.js`], { timeoutMs: 10_000, only });
    expect(await runOnly('a file fails')).to.include({ title: 'a file fails', how: 'fails' });
    expect(await runOnly('a file')).to.equal(undefined);
    expect(await runOnly('a file .*')).to.equal(undefined);
  });

  it('an unhandled rejection fails the current test', async () => {
    expect(await run('throws')).to.include({ title: 'a file throws', how: 'fails' });
  });

  it('an early exit counts as a crash, even with status 0', async () => {
    expect(await run('passes', 'exits')).to.include({ title: 'a file exits', how: 'crashes' });
  });

  it('a test hangs after the given timeout, and its duration is reported', async () => {
    const durations = new Map<string, number>();
    const onDuration = (title: string, milliseconds: number): unknown =>
      durations.has(title) || durations.set(title, milliseconds);
    const failure = await runTests(FOLDER, [`${FOLDER}waits.js`], { timeoutMs: 123, onDuration });
    expect(failure).to.include({ title: 'a file waits', how: 'hangs' });
    expect(failure?.message).to.include('Timeout of 123ms');
    expect([...durations.keys()]).to.deep.equal(['', 'a file waits']);
  });

  it('a test that blocks the loop hangs, and is ended', async () => {
    expect(await run('passes', 'blocks')).to.include({ title: 'a file blocks', how: 'hangs' });
  });

  it('a test that blocks the loop ends even if its parent process was killed', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-mutants-test-'));
    const file = path.join(folder, 'pid');
    const code = `import { runTests } from ${JSON.stringify(new URL('../src/test-run.js', import.meta.url))};
      await runTests(${JSON.stringify(FOLDER)}, [${JSON.stringify(`${FOLDER}blocks.js`)}], { timeoutMs: 1e6 });`;
    const runner = spawn(process.execPath, ['--input-type=module', '--eval', code], {
      env: { ...process.env, LOL_PID_FILE: file },
      stdio: 'ignore',
    });
    try {
      await until(() => existsSync(file), 'the test has started');
      const pid = Number(readFileSync(file, 'utf8'));
      expect(isAlive(pid)).to.equal(true);
      runner.kill('SIGKILL');
      await until(() => !isAlive(pid), 'the test has ended');
    } finally {
      runner.kill('SIGKILL');
      rmSync(folder, { recursive: true });
    }
  });

  it('tests that cannot be loaded are an error, not a kill', async () => {
    const error = await run('broken').then(
      () => undefined,
      (reason: unknown) => reason,
    );
    expect(String(error)).to.include('cannot be loaded');
  });

  it('has each of these', () => {
    expect(readdirSync(FOLDER).filter((name) => name.endsWith('.js'))).to.have.length(7);
  });
}).timeout(300_000);

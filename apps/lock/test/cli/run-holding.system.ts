import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { Interruptions } from '../../src/cli/interruptions.js';
import { runAndRelease } from '../../src/cli/run-holding.js';
import { FakeLock, OPTIONS } from './support/fake-lock.js';
import { isAlive } from './support/programs.js';

describe('a command that runs while a lock is held', function () {
  this.timeout(300_000);
  let folder = '';
  let lock: FakeLock;
  let interruptions: Interruptions;
  /** The output on stderr. */
  let output = '';
  const write = process.stderr.write.bind(process.stderr);

  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-run-'));
    lock = new FakeLock();
    interruptions = new Interruptions();
    output = '';
    process.stderr.write = (chunk: string | Uint8Array): boolean => {
      output += String(chunk);
      return true;
    };
  });
  afterEach(() => {
    process.stderr.write = write;
    interruptions[Symbol.dispose]();
    rmSync(folder, { recursive: true, force: true });
  });

  const run = (script: string, grace = 10_000): Promise<number> =>
    runAndRelease(
      lock,
      { command: ['sh', '-c', `cd '${folder}'; exec 2>/dev/null; ${script}`], grace, options: OPTIONS },
      interruptions,
    );
  /** Process id of the shell, once it has said that it is ready. */
  const ready = async (): Promise<number> => {
    const file = path.join(folder, 'ready');
    await until(() => existsSync(file) && readFileSync(file, 'utf8').endsWith('\n'), 'the command is ready');
    return Number(readFileSync(file, 'utf8'));
  };
  const LOOP = 'echo $$ > ready; while :; do sleep 0.05; done';

  it('receives the name and token, returns its own exit code, and the lock is released', async () => {
    expect(await run('exit 0')).to.equal(0);
    expect(await run('[ "$LOL_LOCK_NAME $LOL_LOCK_TOKEN" = "fake 41" ] && exit 7')).to.equal(7);
    expect(await run('kill -KILL $$')).to.equal(137);
    expect([lock.releases, output]).to.deep.equal([3, '']);
  });

  it('receives the signals of its parent, including one that arrived while it was starting', async () => {
    const trapping = run(`trap 'exit 5' TERM; trap 'exit 6' HUP; ${LOOP}`);
    await ready();
    process.emit('SIGHUP', 'SIGHUP');
    expect(await trapping).to.equal(6);
    using others = new Interruptions();
    interruptions[Symbol.dispose]();
    interruptions = others;
    const starting = run('exec sleep 1000');
    process.emit('SIGTERM', 'SIGTERM');
    expect(await starting).to.equal(143);
    expect([lock.releases, output]).to.deep.equal([2, '']);
  });

  it('does not start after a signal, or if the lock is already lost', async () => {
    process.emit('SIGTERM', 'SIGTERM');
    const error: unknown = await run('echo > ready').catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(Error);
    expect(interruptions.exitCode).to.equal(143);
    expect(existsSync(path.join(folder, 'ready'))).to.equal(false);
  });

  it('gets SIGTERM when the lock is lost, and its own exit code is ignored', async () => {
    const running = run(`trap 'exit 0' TERM; ${LOOP}`);
    const pid = await ready();
    const wasAlive: boolean[] = [];
    lock.onRelease = () => void wasAlive.push(isAlive(pid));
    lock.lose();
    expect(await running).to.equal(76);
    expect(isAlive(pid)).to.equal(false);
    expect(output).to.match(/^lock: fake is not held any more/);
    expect(wasAlive, 'one release, after the command has ended').to.deep.equal([false]);
  });

  it('is killed if it does not exit within the grace period', async () => {
    const running = run(`trap '' TERM; ${LOOP}`, 100);
    const pid = await ready();
    lock.lose();
    expect(await running).to.equal(76);
    expect(isAlive(pid)).to.equal(false);
  });

  it('is reported as having lost the lock if it exits after an unnoticed loss', async () => {
    const running = run('sleep 0.1; exit 0');
    lock.wasPaused = true;
    expect(await running).to.equal(76);
    expect(output).to.match(/^lock: fake is not held any more/);
  });
});

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';

const HOLDER = fileURLToPath(new URL('support/holder.js', import.meta.url));
const HAS_SCRIPT = String(spawnSync('script', ['--version']).stdout).includes('util-linux');
const LONG = 600_000;
/** Workers write their id to the file of their first argument. They end by themselves once the folder is gone. */
const LOOP = 'echo $$ > "$1"; while [ -e "$0" ]; do sleep 0.05; done';
const FILES = {
  'stubborn.sh': `trap '' TERM HUP INT; ${LOOP}`,
  'polite.sh': `wait_for_go() { until [ -e go ] || [ ! -e "$0" ]; do sleep 0.05; done; }
    trap 'echo term >> events; wait_for_go; echo done >> events; exit' TERM; ${LOOP}`,
};

/** Whether the process is running. Unlike `isAlive`, this is false for a zombie. */
function runs(pid: number): boolean {
  return /^[^Z]/.test(String(spawnSync('ps', ['-o', 'stat=', '-p', String(pid)]).stdout));
}

for (const hasTerminal of [false, true]) {
  describe(`the processes of a command ${hasTerminal ? 'on' : 'without'} a terminal`, function () {
    this.timeout(120_000);
    let folder = '';
    let caller: ChildProcess | undefined;
    beforeEach(function () {
      folder = mkdtempSync(path.join(tmpdir(), 'lol-processes-'));
      if (!HAS_SCRIPT) this.skip();
      for (const [name, text] of Object.entries(FILES)) writeFileSync(path.join(folder, name), text);
    });
    afterEach(() => {
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
      caller?.kill('SIGKILL');
    });

    const read = (name: string): string =>
      existsSync(path.join(folder, name)) ? readFileSync(path.join(folder, name), 'utf8') : '';
    const lineOf = async (name: string): Promise<string> => {
      await until(() => read(name).endsWith('\n'), `${name} is written`);
      return read(name).trim();
    };
    const numberOf = async (name: string): Promise<number> => Number(await lineOf(name));
    const send = async (signal: NodeJS.Signals): Promise<boolean> => process.kill(await numberOf('holder'), signal);
    const pressCtrlC = async (): Promise<unknown> => (hasTerminal ? caller?.stdin?.write('\x03') : send('SIGINT'));

    /** Starts the holder from a script in the same process group, which writes the exit code and stays. */
    function start(grace: number, job: string): ChildProcess {
      const line = `trap : INT; echo $$ > caller; "$NODE" "$HOLDER" ${grace} "$JOB"; echo $? > code; read x`;
      const env = { ...process.env, SHELL: '/bin/sh', NODE: process.execPath, HOLDER, JOB: job };
      const [file, args] = hasTerminal ? ['script', ['-qec', line, '/dev/null']] : ['sh', ['-c', line]];
      caller = spawn(file, args, { cwd: folder, env, detached: true });
      caller.stdout?.resume();
      caller.stderr?.resume();
      return caller;
    }

    /** Starts an orphan in another session, and a child without the marker. Both ignore SIGTERM. */
    async function startWorkers(): Promise<number[]> {
      start(200, '(setsid sh stubborn.sh a &); env -i sh stubborn.sh b & wait');
      return [await numberOf('a'), await numberOf('b')];
    }

    for (const [cause, signal, code] of [
      ['SIGTERM', 'SIGTERM', 143],
      ['the loss of the lock', 'SIGUSR2', 76],
    ] as const) {
      it(`have ended when lock exits after ${cause}, and its caller lives`, async () => {
        const workers = await startWorkers();
        await send(signal);
        expect(await numberOf('code')).to.equal(code);
        expect(workers.filter(runs)).to.deep.equal([]);
        expect(runs(await numberOf('caller'))).to.equal(true);
      });
    }

    it('end after lock is killed', async () => {
      const workers = await startWorkers();
      await send('SIGKILL');
      await until(() => !workers.some(runs), 'the workers have ended');
      expect(runs(await numberOf('caller'))).to.equal(true);
    });

    it('end after the group of lock is killed', async () => {
      const workers = await startWorkers();
      process.kill(-(await numberOf('caller')), 'SIGKILL');
      await until(() => !workers.some(runs), 'the workers have ended');
    });

    it('keep the lock while they clean up after Ctrl-C has ended the script', async () => {
      start(LONG, 'sh polite.sh a & wait');
      await numberOf('a');
      await pressCtrlC();
      await lineOf('events');
      writeFileSync(path.join(folder, 'go'), '');
      expect(await numberOf('code')).to.equal(130);
      expect(read('events')).to.equal('term\ndone\nreleased\n');
    });

    it('end with those of a nested run that has a longer grace', async () => {
      start(200, `mv holder outer; "$NODE" "$HOLDER" ${LONG} '(setsid sh stubborn.sh a &); sh stubborn.sh b'`);
      const workers = [await numberOf('a'), await numberOf('b')];
      process.kill(await numberOf('outer'), 'SIGTERM');
      await numberOf('code');
      expect(workers.filter(runs)).to.deep.equal([]);
    });

    it('go on after signals that the command handles, read input, and outlive a normal exit', async () => {
      const input = hasTerminal ? '< /dev/tty' : '';
      const traps = "trap 'echo > int' INT; trap 'echo > hup' HUP";
      const { stdin } = start(0, `${traps}; sh stubborn.sh a & until read x ${input}; do :; done; echo "$x" > input`);
      const daemon = await numberOf('a');
      await pressCtrlC();
      await lineOf('int');
      await send('SIGHUP');
      await lineOf('hup');
      stdin?.write('hello\n');
      expect([await lineOf('input'), await numberOf('code')]).to.deep.equal(['hello', 0]);
      expect([read('events'), runs(daemon)]).to.deep.equal(['released\n', true]);
    });

    it('leave no stream of the caller open after a normal exit with an error', async () => {
      const started = start(
        0,
        'setsid sh stubborn.sh a > /dev/null 2>&1 & until [ -s a ]; do sleep 0.05; done; exit 3',
      );
      expect(await numberOf('code')).to.equal(3);
      started.stdin?.write('\n');
      await once(started, 'close');
      expect(runs(await numberOf('a'))).to.equal(true);
    });
  });
}

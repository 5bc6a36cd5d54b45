import { spawnSync } from 'node:child_process';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const urlOf = (file: string): string => JSON.stringify(new URL(`../src/${file}.js`, import.meta.url).href);

describe('a command that a signal interrupts', () => {
  it('reports that in one line, wherever it checks its abort signal', () => {
    const source = `
      import { Interruption } from ${urlOf('backup/saving')};
      import { runToExit } from ${urlOf('client/exit')};
      process.exitCode = await runToExit('raftctl', false, console.error, async () => {
        const { signal } = new Interruption();
        process.kill(process.pid, 'SIGTERM');
        for (;;) {
          signal.throwIfAborted();
          await new Promise(setImmediate);
        }
      });
    `;
    const options = { encoding: 'utf8', timeout: 60_000, killSignal: 'SIGKILL' } as const;
    const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', source], options);
    expect([status, stderr]).to.deep.equal([1, 'raftctl: the call was aborted by its caller\n']);
  });
});

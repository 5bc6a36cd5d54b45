import { spawnSync } from 'node:child_process';
import { expect } from 'chai';
import { describe, it } from 'mocha';

const urlOf = (file: string): string => JSON.stringify(new URL(`../src/${file}.js`, import.meta.url).href);

/** The exit code and the standard error of a command with this body. */
function run(body: string): unknown[] {
  const source = `
    import { AbortedError } from ${JSON.stringify(import.meta.resolve('@lolraft/raft-core'))};
    import { Interruption, saveSnapshot } from ${urlOf('backup/saving')};
    import { runToExit } from ${urlOf('client/exit')};
    process.exitCode = await runToExit('raftctl', false, console.error, async () => {${body}});
  `;
  const options = { encoding: 'utf8', timeout: 60_000, killSignal: 'SIGKILL' } as const;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', source], options);
  return [status, stderr];
}

describe('a command that a signal interrupts', () => {
  const reported = [1, 'raftctl: the call was aborted by its caller\n'];

  it('does not say of a backup that it may have been applied', () => {
    const body = `
      async function* read({ signal }) {
        process.kill(process.pid, 'SIGTERM');
        while (!signal.aborted) await new Promise(setImmediate);
        throw new AbortedError('unknown');
      }
      const call = { program: 'raftctl', terminal: { progress() {} }, options: {}, timeout: 1_000 };
      return saveSnapshot(call, '-', { node: 'n1', read }, () => ({}));
    `;
    expect(run(body)).to.deep.equal(reported);
  });

  it('reports that in one line, wherever it checks its abort signal', () => {
    const body = `
      const { signal } = new Interruption();
      process.kill(process.pid, 'SIGTERM');
      for (;;) {
        signal.throwIfAborted();
        await new Promise(setImmediate);
      }
    `;
    expect(run(body)).to.deep.equal(reported);
  });
});

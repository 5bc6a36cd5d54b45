import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';

const PROGRAM = fileURLToPath(new URL('../support/supervised.js', import.meta.url));

describe('the shutdown of a process', () => {
  let child: ChildProcess | undefined;
  let output = '';
  const start = (what: string): void => {
    output = '';
    child = spawn(process.execPath, [PROGRAM, what], { stdio: ['ignore', 'pipe', 'inherit'] });
    child.stdout?.on('data', (piece) => (output += String(piece)));
  };
  const waitForLog = (text: string): Promise<void> =>
    until(() => output.includes(`"msg":"${text}"`), `it logs ${text}`);
  const ended = async (): Promise<number | string | null> => {
    if (child?.exitCode !== null) return child?.exitCode ?? null;
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null];
    return code ?? signal;
  };
  afterEach(() => {
    child?.kill('SIGKILL');
  });

  it('is graceful after SIGTERM or SIGINT', async () => {
    for (const signal of ['SIGTERM', 'SIGINT'] as const) {
      start('ends');
      await waitForLog('ready');
      child?.kill(signal);
      expect(await ended()).to.equal(0);
      expect(output).to.contain(`"signal":"${signal}","msg":"closing"`).and.contain('"end":"signal"');
    }
  });

  it('is graceful if the service fails', async () => {
    start('fails');
    expect(await ended()).to.equal(1);
    expect(output).to.contain('"msg":"closing it"').and.contain('"end":"failure"');
  });

  it('is graceful if the signal arrives during the start, and readiness is never reported', async () => {
    start('starting');
    await waitForLog('starting');
    child?.kill('SIGTERM');
    expect(await ended()).to.equal(0);
    expect(output).to.contain('"msg":"closing it"').and.not.contain('"msg":"ready"');
  });

  it('is immediate on a second signal', async () => {
    start('hangs');
    await waitForLog('ready');
    child?.kill('SIGTERM');
    await waitForLog('closing it');
    child?.kill('SIGINT');
    expect(await ended()).to.equal(4);
    expect(output).to.contain('a second signal, SIGINT');
  });

  it('is forced after the timeout', async () => {
    start('late');
    await waitForLog('ready');
    child?.kill('SIGTERM');
    expect(await ended()).to.equal(4);
    expect(output).to.contain('the shutdown took longer than 50 ms');
  });
});

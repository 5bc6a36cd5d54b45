import { execFile, spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';

const LOCAL = fileURLToPath(new URL('../../src/local-cluster.js', import.meta.url));

describe('the local cluster of the lock service', function () {
  this.timeout(300_000);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lock-local-'));
  });
  // Windows deletes the files only after the nodes have noticed their parent's exit.
  afterEach(() => rm(folder, { recursive: true, force: true, maxRetries: 20 }));

  it('runs three nodes, says what to try, serves a lock, and ends', async () => {
    const child = spawn(process.execPath, [LOCAL, '--lock', '--data', folder], { stdio: ['ignore', 'pipe', 'pipe'] });
    const exited = new Promise<number | null>((resolve) => child.once('close', resolve));
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (output += text));
    try {
      while (!output.includes('Ctrl-C ends all') && child.exitCode === null) await pause(20);
      const [, endpoints] = /(?:export |\$env:)LOCK_ENDPOINTS='?([^\s']+)/.exec(output) ?? [];
      expect(endpoints?.split(','), output).to.have.length(3);
      const script = 'process.env.LOL_LOCK_NAME';
      const { stdout } = await promisify(execFile)(
        process.execPath,
        [PROGRAM, 'run', 'job', '--', process.execPath, '-p', script],
        {
          env: { ...process.env, LOCK_ENDPOINTS: endpoints ?? '' },
        },
      );
      expect(stdout).to.equal('job\n');
      // Windows cannot send a signal that a process can handle.
      if (process.platform === 'win32') return;
      child.kill('SIGTERM');
      expect(await exited, output).to.equal(0);
      expect(output).to.include(`the data stays in ${folder}`);
    } finally {
      child.kill('SIGKILL');
      await exited;
    }
  });
});

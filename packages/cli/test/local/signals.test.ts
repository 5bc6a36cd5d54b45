import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { imitateWindows, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NodeProcess } from '../../src/local/node-process.js';
import { onEndingSignal, raise } from '../../src/local/signals.js';

const SERVER = `
  const timer = setInterval(() => {}, 1000);
  process.on('SIGTERM', () => clearInterval(timer));
  console.log('ready');`;

describe('a local cluster on Windows', () => {
  it('lets a node shut down gracefully', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-signals-'));
    const program = path.join(folder, 'server.cjs');
    writeFileSync(program, SERVER);
    const node = await NodeProcess.start(program, [], path.join(folder, 'log'));
    try {
      await until(() => node.logTail(1)[0] === 'ready', 'the node is ready');
      using _ = imitateWindows();
      expect(await node.stop(60_000)).to.deep.equal({ code: 0, signal: null });
    } finally {
      node.kill('SIGKILL');
      await node.exited;
      rmSync(folder, { recursive: true });
    }
  });

  it('handles a signal that it raises itself', () => {
    using _ = imitateWindows();
    const received: string[] = [];
    const stop = onEndingSignal(
      (signal) => received.push(signal),
      () => received.push('again'),
    );
    raise('SIGHUP');
    raise('SIGTERM');
    stop();
    expect(received).to.deep.equal(['SIGHUP', 'again']);
  });
});

import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { createLog } from '../../src/pino/logger.js';
import { LogOutput } from '../../src/pino/log-output.js';

const LINE = `${'x'.repeat(1_023)}\n`;

describe('a log that cannot be written', function () {
  if (process.platform !== 'linux') return;
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(os.tmpdir(), 'lol-log-'));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  /** Reads all data that is available now. */
  function readAll(fd: number): string {
    const buffer = Buffer.alloc(64 * 1024);
    let text = '';
    try {
      for (let size = readSync(fd, buffer); size > 0; size = readSync(fd, buffer))
        text += buffer.toString('utf8', 0, size);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    return text;
  }

  it('does not block on a full pipe, and later reports how many lines were lost', async () => {
    const pipe = path.join(folder, 'pipe');
    execFileSync('mkfifo', [pipe]);
    const reader = openSync(pipe, constants.O_RDWR | constants.O_NONBLOCK);
    const blocking = openSync(pipe, constants.O_WRONLY);
    let lost = 0;
    const output = new LogOutput(blocking, (lines) => (lost += lines));
    const lines = 4_096;
    for (let i = 0; i < lines; i++) output.write(LINE);
    let read = '';
    await until(() => {
      read += readAll(reader);
      return lost > 0;
    }, 'the reader has caught up');
    read += readAll(reader);
    expect(read).to.equal(LINE.repeat(lines - lost));
    expect(lost).to.be.below(lines);
    closeSync(reader);
    closeSync(blocking);
  });

  it('drops lines instead of crashing if its volume is full', () => {
    const full = openSync('/dev/full', 'w');
    const module = pathToFileURL(path.join(import.meta.dirname, '../../src/pino/index.js')).href;
    const program = `
      const { createLog } = await import(${JSON.stringify(module)});
      const log = createLog({ level: 'info', node: 'n1' });
      for (let i = 0; i < 3; i++) { log.info('a line'); await new Promise((go) => setTimeout(go, 1)); }
      console.error('alive');`;
    const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
      stdio: ['ignore', full, 'pipe'],
      encoding: 'utf8',
    });
    closeSync(full);
    expect(stderr).to.equal('alive\n');
    expect(status).to.equal(0);
  });

  it('writes complete lines, in order, to standard output', () => {
    const file = path.join(folder, 'log');
    const fd = openSync(file, 'w+');
    const output = new LogOutput(fd);
    const log = createLog({ level: 'info', node: 'n1', destination: output });
    log.info('first');
    log.info('second');
    const text = readFromStart(fd);
    closeSync(fd);
    expect(
      text
        .trimEnd()
        .split('\n')
        .map((line) => (JSON.parse(line) as { msg: string }).msg),
    ).to.deep.equal(['first', 'second']);
  });
});

function readFromStart(fd: number): string {
  const buffer = Buffer.alloc(4_096);
  return buffer.toString('utf8', 0, readSync(fd, buffer, 0, buffer.length, 0));
}

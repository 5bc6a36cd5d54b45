import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { imitateWindows } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { Child, CommandError } from '../../src/cli/child.js';

describe('the command of lock run on Windows', () => {
  const { env } = process;
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lock-child-'));
  });
  afterEach(() => {
    process.env = env;
    rmSync(folder, { recursive: true });
  });

  /** Starts a command and terminates it, with `folder` as the system's folder. Returns the warnings. */
  async function terminate(): Promise<string[]> {
    using _ = imitateWindows();
    const warnings: string[] = [];
    const command = [process.execPath, '-e', 'setTimeout(() => {}, 60_000)'];
    const child = await Child.start(command, { env: {}, grace: 60_000, warn: (text) => warnings.push(text) });
    process.env = { ...env, SystemRoot: folder };
    child.terminate();
    await child.finish();
    expect(await child.ended).to.equal(137);
    return warnings;
  }

  it('is killed with its descendants by taskkill', async function () {
    // This taskkill is a shell script.
    if (process.platform === 'win32') this.skip();
    const taskkill = path.join(folder, 'System32', 'taskkill.exe');
    mkdirSync(path.dirname(taskkill));
    writeFileSync(taskkill, '#!/bin/sh\necho "$@" > "$0.args"\nkill -9 "$2"\n', { mode: 0o700 });
    expect(await terminate()).to.deep.equal([]);
    expect(readFileSync(`${taskkill}.args`, 'utf8')).to.match(/^\/pid \d+ \/t \/f\n$/);
  });

  it('is killed alone, with a warning, if taskkill fails', async () => {
    expect((await terminate()).join()).to.match(/^taskkill failed \(.*ENOENT\): .* may still run$/);
  });

  it('fails with advice if it is a batch file', async () => {
    using _ = imitateWindows();
    // The path has a file as its parent, so that `spawn` throws on every platform.
    const batch = path.join(process.execPath, 'job.cmd');
    const error = await Child.start([batch], { env: {}, grace: 0, warn: () => expect.fail() }).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).to.be.instanceOf(CommandError).with.property('message').that.includes('cmd /c');
  });
});

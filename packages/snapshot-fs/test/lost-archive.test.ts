import { existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect } from 'chai';
import { FsArchive } from '../src/index.js';

describe('an archive whose folder vanishes during a write', () => {
  it('does not create it again', async function () {
    // Windows renames no folder that has an open file.
    if (process.platform === 'win32') this.skip();
    const home = mkdtempSync(path.join(tmpdir(), 'lol-archive-'));
    try {
      for (let turns = 0; turns < 20; turns++) {
        const archive = new FsArchive(path.join(home, String(turns)));
        await archive.put('log/a/1', []);
        const write = Promise.allSettled([archive.put('log/a/2', [])]);
        for (let turn = 0; turn < turns; turn++) await setImmediate();
        renameSync(archive.location, `${archive.location}-lost`);
        await write;
        expect(existsSync(archive.location), `after ${turns} turns`).to.equal(false);
      }
    } finally {
      rmSync(home, { recursive: true, force: true });
    }
  }).timeout(60_000);
});

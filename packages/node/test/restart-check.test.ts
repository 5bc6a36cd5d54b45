import { EntryBatch, EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import type { ArchiveDeps } from '../src/archive/deps.js';
import type { LogUpload } from '../src/archive/log-upload.js';
import { newBackup } from '../src/archive/parts.js';
import { ReplayStart } from '../src/archive/replay-start.js';
import { RestartCheck } from '../src/archive/restart-check.js';
import { putSegment } from '../src/archive/segment.js';
import { markVerified } from '../src/archive/verified.js';
import { UnorderedArchive } from './support/archive.js';

const BUILD = 'node:sqlite, SQLite 3.52.0, options 01234567';
const KEEP = Uint8Array.of(4, 1, 0, 0, 0, 0, 0, 0, 0);

/** A backup at entry 2, and a node that has restarted at entry 6. */
async function afterRestart({ marked = BUILD, entries = [1, 2, 3, 4, 5, 6], keptAt = 0, uploaded = 6 } = {}) {
  const [archive, history, { signal }] = [new UnorderedArchive(), 'h', new AbortController()];
  const backup = newBackup({ history, index: 2, date: 1, size: 1, version: '1' });
  await markVerified(archive, backup, 1, signal, marked);
  for (const first of entries) {
    const entry = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: first === keptAt ? KEEP : Uint8Array.of() };
    await putSegment(archive, history, [
      { first, dates: [[first, 1]], bytes: EntryBatch.pack(first, 1, 0, [entry]).bytes },
    ]);
  }
  const upload = { end: uploaded } as LogUpload;
  const check = new RestartCheck({ archive, history, signal } as unknown as ArchiveDeps, upload, new ReplayStart(6, 6));
  return { upload, isDue: (build: string | undefined) => check.mayNeedOtherCode(backup, build) };
}

describe('the backup after a restart', () => {
  it('is skipped for a log of changes with the build of the last backup', async () => {
    expect(await (await afterRestart()).isDue(BUILD)).to.equal(false);
    expect(await (await afterRestart({ keptAt: 2 })).isDue(BUILD)).to.equal(false);
  });

  it('is due for a log of calls, another build, or a backup whose build is unknown', async () => {
    expect(await (await afterRestart({ marked: '' })).isDue(undefined)).to.equal(true);
    expect(await (await afterRestart()).isDue(BUILD.replace('node:sqlite', 'better-sqlite3'))).to.equal(true);
    expect(await (await afterRestart({ marked: '' })).isDue(BUILD)).to.equal(true);
  });

  it('is due if the log before the restart has a keep, or lacks an entry', async () => {
    for (const options of [{ keptAt: 3 }, { keptAt: 6 }, { entries: [3, 5, 6] }, { entries: [3, 4, 5] }])
      expect(await (await afterRestart(options)).isDue(BUILD), JSON.stringify(options)).to.equal(true);
  });

  it('is decided only once that log is uploaded', async () => {
    const { upload, isDue } = await afterRestart({ keptAt: 6, uploaded: 5 });
    expect(await isDue(BUILD)).to.equal(false);
    upload.end = 6;
    expect(await isDue(BUILD)).to.equal(true);
  });
});

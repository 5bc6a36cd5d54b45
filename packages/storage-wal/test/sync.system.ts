import path from 'node:path';
import { StorageFailedError } from '@lolraft/raft-core';
import { refusal } from '@lolraft/raft-testkit';
import {
  A,
  AB,
  bootstrapWrite,
  canTrace,
  entries,
  N2,
  syncedDuring,
  temporaryFolder,
  trace,
} from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { MARK_BYTES } from '../src/files/mark-file.js';
import { SyncedFile } from '../src/files/synced-file.js';
import { WalStorage } from '../src/index.js';
import { QUIET } from './support/damaged-store.js';
import { copyStore } from './support/folder.js';
import { SUBJECT } from './support/subject.js';

/** A kill cannot test syncs, because unsynced writes survive it. So these tests trace system calls. */
describe('what is synced before a call is acknowledged', function () {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  beforeEach(async () => {
    folder = await temporaryFolder('onDisk');
  });
  afterEach(() => folder.remove());

  const kind = (file: string): string => path.basename(file).replace(/^\d+\./, '');

  it('one durable write for each call, of whatever kind, and for all groups', function () {
    if (process.platform !== 'linux' || !canTrace()) {
      console.log('      skipped: strace is not installed, or may not trace');
      this.skip();
    }
    const directory = path.join(folder.path, 'data');
    const run = (...args: string[]) =>
      trace(path.join(folder.path, 'trace'), [SUBJECT.program, 'steps', directory, ...args]);
    const events = run('write');
    const during = (step: string) => syncedDuring(events, step).map((files) => files.map(kind));
    expect(during('append')).to.deep.equal(Array.from({ length: 5 }, () => ['log']));
    for (const step of ['found', 'append to two', 'vote', 'vote and append', 'truncate', 'compact', 'remove'])
      expect(during(step), step).to.deep.equal([['log']]);
    // The file, and then its name in the directory.
    expect(during('bind')).to.deep.equal([['identity.new', 'data']]);
    const formatting = during('open')[0] ?? [];
    // Skip the sync of the directory's own name.
    expect(formatting.slice(1, 7), 'the segment and its name, and the file that refers to it').to.deep.equal([
      'identity.new',
      'data',
      'log',
      'log',
      'mark',
      'mark',
    ]);
    // A start may read data that the previous process never synced, so it syncs before using it.
    const again = syncedDuring(run(), 'open')[0] ?? [];
    expect(again, 'the names of the segments').to.include(path.join(directory, 'log'));
    expect(again.map(kind)).to.deep.equal(['data', 'log', 'log', 'log', 'mark', 'mark']);
  });
});

describe('a write or a sync that fails', () => {
  const write = Reflect.get(SyncedFile.prototype, 'write');
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let directory: string;
  beforeEach(async () => {
    folder = await temporaryFolder();
    directory = path.join(folder.path, 'data');
  });
  afterEach(async () => {
    SyncedFile.prototype.write = write;
    await folder.remove();
  });

  /** Makes the next write fail, or the next write of the mark. */
  const failOnce = (which: 'any' | 'mark'): void => {
    SyncedFile.prototype.write = async function (buffers, position) {
      // The bytes of a failed write may still be readable.
      await write.call(this, buffers, position);
      const bytes = buffers.reduce((sum, { length }) => sum + length, 0);
      if (which === 'mark' && bytes !== MARK_BYTES) return;
      SyncedFile.prototype.write = write;
      throw Object.assign(new Error('EIO: i/o error, write'), { code: 'EIO' });
    };
  };

  it('stops all acknowledgements, even if the next write would succeed', async () => {
    const storage = await WalStorage.open(directory, QUIET);
    await storage.write([bootstrapWrite(A)]);
    failOnce('any');
    const { message } = await refusal(storage.write([{ group: A, entries: [entries(1, 5)] }]), 'STORAGE_FAILED');
    expect(message).to.match(/EIO.*Check the disk, then start again/);
    await refusal(storage.write([{ group: A, hardState: { term: 9, votedFor: N2 } }]), 'STORAGE_FAILED');
    await refusal(storage.removeGroup(A), 'STORAGE_FAILED');
    await refusal(storage.read(A, 1, 1, 10), 'STORAGE_FAILED');
    await refusal(storage.load(), 'STORAGE_FAILED');
    await storage.close();
    const again = await WalStorage.open(directory, QUIET);
    expect((await again.load()).groups[0]?.lastIndex).to.equal(5);
    await again.close();
  });

  it('stops the store even if it ran in the background', async () => {
    const storage = await WalStorage.open(directory, { ...QUIET, markIntervalMs: 1 });
    await storage.write([bootstrapWrite(A)]);
    failOnce('mark');
    let failure: unknown;
    for (let i = 1; failure === undefined; i++) {
      failure = await storage.write([{ group: A, entries: [entries(i, 1)] }]).then(
        () => undefined,
        (error: unknown) => error,
      );
    }
    expect(failure).to.be.instanceOf(StorageFailedError);
    await refusal(storage.write([bootstrapWrite(AB)]), 'STORAGE_FAILED');
    await storage.close();
  });

  it('may leave the last write only in the page cache, so a start rewrites it', async () => {
    const storage = await WalStorage.open(directory, QUIET);
    await storage.write([bootstrapWrite(A)]);
    await storage.write([{ group: A, entries: [entries(1, 5)] }]);
    const copy = path.join(folder.path, 'copy');
    await copyStore(directory, copy);
    await storage.close();
    const bytes = Buffer.from(entries(1, 5).bytes);
    let isWritten = false;
    SyncedFile.prototype.write = function (buffers, position) {
      isWritten ||= Buffer.concat(buffers).includes(bytes);
      return write.call(this, buffers, position);
    };
    const again = await WalStorage.open(copy, QUIET);
    expect(isWritten).to.equal(true);
    await again.close();
  });
});

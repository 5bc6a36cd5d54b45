import { open, type FileHandle } from 'node:fs/promises';
import path from 'node:path';
import { StorageFailedError } from '@lolraft/raft-core';
import { A, AB, bootstrapWrite, entries, N2, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { RocksStorage } from '../src/index.js';
import { Database } from '../src/native/database.js';

describe('a sync that fails in the background', () => {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let files: Pick<FileHandle, 'datasync'>;
  let datasync: FileHandle['datasync'];
  const batch = Reflect.get(Database.prototype, 'batch');

  beforeEach(async () => {
    folder = await temporaryFolder();
    const file = await open(path.join(folder.path, 'any'), 'w');
    await file.close();
    files = Object.getPrototypeOf(file) as typeof files;
    datasync = Reflect.get(files, 'datasync');
  });
  afterEach(async () => {
    files.datasync = datasync;
    Database.prototype.batch = batch;
    await folder.remove();
  });

  /** A store whose sync of raised bounds is blocked. `fail` makes that sync fail. */
  async function failing(): Promise<{ storage: RocksStorage; fail: () => void }> {
    const storage = await RocksStorage.open(path.join(folder.path, 'data'), { boundIntervalMs: 1, reserveBytes: 0 });
    await storage.write([bootstrapWrite(A)]);
    let fail: () => void = () => undefined;
    const failed = new Promise<never>((_, reject) => {
      fail = () => {
        reject(Object.assign(new Error('EIO: i/o error, fdatasync'), { code: 'EIO' }));
      };
    });
    failed.catch(() => undefined);
    const begun = new Promise<void>((resolve) => {
      files.datasync = () => {
        files.datasync = datasync;
        resolve();
        return failed;
      };
    });
    await storage.write([{ group: A, entries: [entries(1, 5)] }]);
    await begun;
    return { storage, fail };
  }

  const endOf = (write: Promise<void>): Promise<unknown> =>
    write.then(
      () => 'written',
      (error: unknown) => error,
    );

  it('fails later votes, even if the next sync succeeds', async () => {
    const { storage, fail } = await failing();
    const vote = endOf(storage.write([{ group: A, hardState: { term: 9, votedFor: N2 } }]));
    fail();
    expect(await vote).to.be.instanceOf(StorageFailedError);
    expect(await endOf(storage.write([{ group: A, entries: [entries(6, 1)] }]))).to.be.instanceOf(StorageFailedError);
    await storage.close();
  });

  it('of a truncation is not followed by a bound that the log no longer reaches', async () => {
    const directory = path.join(folder.path, 'data');
    const storage = await RocksStorage.open(directory, { boundIntervalMs: 1, reserveBytes: 0 });
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    await storage.write([A, AB].map((group) => ({ group, entries: [entries(1, 5)] })));
    let resume: () => void = () => undefined;
    Database.prototype.batch = async function (operations) {
      await batch.call(this, operations);
      // One raise of the bounds is in its sync when the truncation fails, and a second one waits behind it.
      await new Promise<void>((begun) => {
        files.datasync = () => {
          files.datasync = datasync;
          begun();
          return new Promise((resolve) => (resume = resolve));
        };
        storage.noteCommit(AB, 1);
      });
      storage.noteCommit(AB, 2);
      // Timers of one duration fire in order.
      await new Promise((resolve) => setTimeout(resolve, 1));
      throw new Error('IO error: by the test');
    };
    expect(await endOf(storage.write([{ group: A, truncateFrom: 3 }]))).to.be.instanceOf(StorageFailedError);
    Database.prototype.batch = batch;
    resume();
    await storage.close();
    const again = await RocksStorage.open(directory, { reserveBytes: 0 });
    expect((await again.loadGroup(A))?.lastIndex).to.equal(2);
    await again.close();
  });
});

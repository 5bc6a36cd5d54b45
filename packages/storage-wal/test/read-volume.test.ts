import { mock } from 'node:test';
import { A, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { WalStorage } from '../src/index.js';
import { MAX_READS, SegmentReaders } from '../src/log/segment-readers.js';
import { QUIET } from './support/damaged-store.js';

const KIB = 1024;

describe('reading the log in order', () => {
  before(function () {
    // Storage wal does not run on Windows.
    if (process.platform === 'win32') this.skip();
  });
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let storage: WalStorage;

  beforeEach(async () => {
    folder = await temporaryFolder();
    storage = await WalStorage.open(folder.path, QUIET);
    await storage.write([bootstrapWrite(A)]);
  });
  afterEach(async () => {
    mock.restoreAll();
    await storage.close();
    await folder.remove();
  });

  for (const { count, size, maxBytes } of [
    { count: 5, size: 1_000_000, maxBytes: 1024 * KIB },
    { count: 10, size: 64 * KIB, maxBytes: 64 * KIB },
    { count: 600, size: KIB, maxBytes: 64 * KIB },
  ])
    it(`fetches entries of ${size} bytes from the disk once, in reads of ${maxBytes} bytes`, async () => {
      for (let index = 1; index <= count; index++)
        await storage.write([{ group: A, entries: [entries(index, 1, 1, size)] }]);
      const fetches = mock.method(SegmentReaders.prototype, 'read').mock;
      for (let next = 1; next <= count; ) next = (await storage.read(A, next, count, maxBytes)).lastIndex + 1;
      const fetched = fetches.calls.reduce((sum, { arguments: [extent] }) => sum + extent.length, 0);
      // The margin is for the headers of entries and records.
      expect(fetched / (count * size)).to.be.within(1, 1.2);
      expect(fetches.callCount()).to.be.at.most(Math.ceil((2 * fetched) / maxBytes));
    });

  it('allocates buffers for only a few of many concurrent reads', async () => {
    await storage.write([{ group: A, entries: [entries(1, 1)] }]);
    const buffers = mock.method(Buffer, 'allocUnsafeSlow').mock;
    const reads = Array.from({ length: 10 * MAX_READS }, () => storage.read(A, 1, 1, Infinity));
    await Promise.race(reads);
    // The first read has released its slot, so one more read may have begun.
    expect(buffers.callCount()).to.be.within(MAX_READS, MAX_READS + 1);
    for (const batch of await Promise.all(reads)) expect(batch.count).to.equal(1);
  });
});

import { CorruptionError } from '@lolraft/raft-core';
import { temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { CompactionMonitor } from '../src/compaction-monitor.js';
import { withDamagedTable } from './support/damaged-table.js';

describe('a compaction of RocksDB that fails', () => {
  it('fails an erasure, with the damaged table', async function () {
    // Windows lets no other handle write the files of an open database.
    if (process.platform === 'win32') this.skip();
    await withDamagedTable(async (storage, table) => {
      const error = await storage.eraseCompacted((step) => step()).catch((each: unknown) => each);
      expect(error).to.be.instanceOf(CorruptionError);
      expect(String(error)).to.include('cannot compact').and.include(table);
    });
  });

  it('only warns without damage, until writes are throttled', async () => {
    const folder = await temporaryFolder();
    const database = { backgroundErrors: 0, isThrottled: false };
    const [warned, failed] = [Promise.withResolvers<unknown>(), Promise.withResolvers<Error>()];
    let failures = 0;
    const monitor = new CompactionMonitor(database, folder.path, (error) => {
      failures++;
      failed.resolve(error);
    });
    const failAgain = (): void => {
      database.backgroundErrors++;
      monitor.check();
    };
    const { warn } = console;
    console.warn = warned.resolve;
    try {
      failAgain();
      failAgain();
      expect(await warned.promise).to.include('RocksDB cannot compact');
      expect(failures).to.equal(0);
      database.isThrottled = true;
      failAgain();
      expect((await failed.promise).message).to.include('lack of free space or open files');
    } finally {
      console.warn = warn;
      monitor.stop();
      await folder.remove();
    }
  });
});

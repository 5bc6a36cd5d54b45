import { setTimeout } from 'node:timers/promises';
import { StorageFailedError } from '@lolraft/raft-core';
import { A, AB, entries } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { withDamagedTable } from './support/damaged-table.js';

describe('a store whose compactions keep failing', () => {
  it('fails with the damaged table, although nothing reads it', async function () {
    // Windows lets no other handle write the files of an open database.
    if (process.platform === 'win32') this.skip();
    await withDamagedTable(async (storage, table) => {
      // Write enough tables for a compaction. They have keys of both groups, so their ranges span the damaged keys.
      for (let index = 21; index <= 100; index++)
        await storage.write([
          { group: A, entries: [entries(index - 20, 1)] },
          { group: AB, entries: [entries(index, 1, 1, 100_000)] },
        ]);
      const failure = (): Promise<unknown> =>
        storage.checkSpace(0).then(
          () => undefined,
          (error: unknown) => error,
        );
      for (const end = performance.now() + 30_000; (await failure()) === undefined && performance.now() < end; )
        await setTimeout(100);
      expect(await failure()).to.be.instanceOf(StorageFailedError);
      expect(String(await failure()))
        .to.include('cannot compact')
        .and.include(table);
    });
  });
});

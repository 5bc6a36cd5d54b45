import { A, bootstrapWrite, entries, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { RocksStorage } from '../src/index.js';
import { QUIET } from './support/damaged-store.js';

describe('a group with the name of a removed group', () => {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  beforeEach(async () => {
    folder = await temporaryFolder();
  });
  afterEach(() => folder.remove());

  it('does not inherit its commit index', async () => {
    const storage = await RocksStorage.open(folder.path, QUIET);
    await storage.write([bootstrapWrite(A)]);
    await storage.write([{ group: A, entries: [entries(1, 10)] }]);
    storage.noteCommit(A, 10);
    await storage.removeGroup(A);
    await storage.write([bootstrapWrite(A)]);
    await storage.write([{ group: A, entries: [entries(1, 5)] }]);
    await storage.close();

    const reopened = await RocksStorage.open(folder.path, QUIET);
    const group = await reopened.loadGroup(A);
    await reopened.close();
    expect(group?.lastIndex).to.equal(5);
    expect(group?.commitIndex).to.equal(undefined);
  });
});

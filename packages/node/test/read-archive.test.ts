import { FsArchive } from '@lolraft/snapshot-fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readArchivedWrites } from '../src/recovery/read-archive.js';

class HangingArchive extends FsArchive {
  override async *list(): AsyncGenerator<string, void> {
    yield await new Promise<string>(() => undefined);
  }
}

describe('the reading of an archive for a recovery', () => {
  it('ends with a reason if the archive hangs', async () => {
    const archive = new HangingArchive('unused');
    const reading = await readArchivedWrites(archive, { cluster: 'c', group: 'main', term: 1, stores: [] }, 5);
    expect(reading).to.deep.equal({ failure: `${archive.location} cannot be read within 5 ms` });
  });
});

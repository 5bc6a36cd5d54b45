import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { A, bootstrapWrite, entries, snapshotAt, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { describeFullDisk } from '@lolraft/tool-storage-testkit/suites';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { SUBJECT } from './support/subject.js';

const MIB = 1024 * 1024;

describeFullDisk(SUBJECT, {
  noSpace: 'No space left',
  openWithoutFlushes: (directory) => SUBJECT.open(directory, { writeBufferBytes: 64 * MIB }),
});

describe('a disk that fills up', () => {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  beforeEach(async () => {
    folder = await temporaryFolder();
  });
  afterEach(() => folder.remove());

  it('the log shrinks on disk as it is compacted', async () => {
    const directory = path.join(folder.path, 'data');
    const storage = await SUBJECT.open(directory);
    await storage.write([bootstrapWrite(A)]);
    let largest = 0;
    let last = 0;
    for (let round = 0; round < 240; round++) {
      await storage.write([{ group: A, entries: [entries(last + 1, 50, 1, 5000)] }]);
      last += 50;
      if (last > 400) await storage.write([snapshotAt(A, last - 100, 1, last - 200)]);
      if (round % 10 === 9) largest = Math.max(largest, await sizeOf(path.join(directory, 'db')));
    }
    await storage.close();
    // 60 MB went through it, and 200 entries of 5 kB are held.
    expect(largest).to.be.below(30 * MIB);
  });
});

async function sizeOf(folder: string): Promise<number> {
  let sum = 0;
  for (const name of await readdir(folder)) {
    // A file may be deleted meanwhile.
    sum += await stat(path.join(folder, name)).then(
      ({ size }) => size,
      () => 0,
    );
  }
  return sum;
}

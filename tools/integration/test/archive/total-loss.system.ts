import { describe, it } from 'mocha';
import { bucketArchive, folderArchive, type TestArchive, S3_ENDPOINT } from './locations.js';
import { prepareSubjects, type Subject } from './subjects.js';
import { checkTotalLoss } from './total-loss.js';

// The release checks have each service in both locations, and more restores.
describe('a cluster that loses all disks after a run with faults', function () {
  this.timeout(600_000);

  it(`is restored to exact entries, from a folder${S3_ENDPOINT === '' ? '' : ' and from a bucket'}`, async () => {
    const { memory, SQLite, kvs } = await prepareSubjects();
    async function check(subject: Subject, open: () => Promise<TestArchive>, members = 1): Promise<void> {
      await using target = await open();
      await checkTotalLoss(subject, target, { writePause: 200, kills: 0, members, restores: 1 });
    }
    // The runs mostly wait, so they overlap.
    const results = await Promise.allSettled([
      check(memory, S3_ENDPOINT === '' ? folderArchive : bucketArchive),
      check(SQLite, folderArchive, 2),
      check(kvs, folderArchive),
    ]);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  });
});

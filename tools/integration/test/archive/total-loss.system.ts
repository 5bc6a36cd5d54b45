import { describe, it } from 'mocha';
import { bucketPlace, folderPlace, type Place, S3_ENDPOINT } from './places.js';
import { prepareSubjects, type Subject } from './subjects.js';
import { checkTotalLoss } from './total-loss.js';

// The release checks have each service in both places, and more restores.
describe('a cluster that loses all disks after a run with faults', function () {
  this.timeout(600_000);

  it(`is restored to exact entries, from a folder${S3_ENDPOINT === '' ? '' : ' and from a bucket'}`, async () => {
    const { memory, SQLite, kvs } = await prepareSubjects();
    async function check(subject: Subject, open: () => Promise<Place>, members = 1): Promise<void> {
      await using place = await open();
      await checkTotalLoss(subject, place, { writePause: 200, kills: 0, members, restores: 1 });
    }
    // The runs mostly wait, so they overlap.
    const results = await Promise.allSettled([
      check(memory, S3_ENDPOINT === '' ? folderPlace : bucketPlace),
      check(SQLite, folderPlace, 2),
      check(kvs, folderPlace),
    ]);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  });
});

import { before, describe, it } from 'mocha';
import { bucketArchive, folderArchive, S3_ENDPOINT } from './locations.js';
import { prepareSubjects, type Subjects } from './subjects.js';
import { checkTotalLoss, type Scale } from './total-loss.js';

const SCALE: Scale = { writePause: 50, kills: 2, members: 3, restores: 20 };

describe('a cluster that loses all disks after a run with faults', function () {
  this.timeout(900_000);
  let subjects: Subjects;
  before(async () => (subjects = await prepareSubjects()));

  for (const [where, open] of Object.entries({ folder: folderArchive, bucket: bucketArchive }))
    for (const name of ['memory', 'SQLite', 'calls', 'kvs'] as const)
      it(`is restored to 20 random entries: ${name}, in a ${where}`, async function () {
        if (where === 'bucket' && S3_ENDPOINT === '') this.skip();
        await using target = await open();
        console.log(`${name}, ${where}: ${await checkTotalLoss(subjects[name], target, SCALE)}`);
      });
});

import { snapshotConformance } from '@lolraft/raft-testkit';
import { describe, it } from 'mocha';
import { PART_BYTES, s3Fixture } from './support/fixture.js';
import { hasRealServer, strictest } from './support/servers.js';

const server = strictest();

describe(`S3Snapshots conforms, on ${server.name}`, () => {
  server.hooks();
  const groups = snapshotConformance({ create: () => s3Fixture(server), borders: [PART_BYTES, 2 * PART_BYTES] });
  for (const { title, cases } of groups) {
    describe(title, () => {
      for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
    });
  }
});

if (!hasRealServer) {
  it('S3Snapshots on a real server', function () {
    console.log('      skipped: LOL_S3_ENDPOINT names no S3 server (see test/support/radosgw.sh)');
    this.skip();
  });
}

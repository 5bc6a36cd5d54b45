import { readFileSync } from 'node:fs';
import {
  type BucketLifecycleConfiguration,
  GetBucketLifecycleConfigurationCommand,
  PutBucketLifecycleConfigurationCommand,
} from '@aws-sdk/client-s3';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { removeBucket } from './support/fixture.js';
import { hasRealServer, newBucket, strictest } from './support/servers.js';

describe('the lifecycle rule of the reference', () => {
  const page = readFileSync(new URL('../../../../docs/reference/durability.md', import.meta.url), 'utf8');
  const printed = JSON.parse(/```json\n(\{\s+"Rules".*?)```/s.exec(page)?.[1] ?? '{}') as BucketLifecycleConfiguration;

  it('expires delete markers, and no current object', () => {
    expect(printed.Rules?.map((rule) => rule.Expiration)).to.deep.equal([{ ExpiredObjectDeleteMarker: true }]);
  });

  it('is accepted by a real server', async function () {
    if (!hasRealServer) {
      console.log('      skipped: LOL_S3_ENDPOINT names no S3 server (see test/support/radosgw.sh)');
      this.skip();
    }
    this.timeout(60_000);
    const { bucket, client } = await newBucket(strictest());
    try {
      await client.send(
        new PutBucketLifecycleConfigurationCommand({ Bucket: bucket, LifecycleConfiguration: printed }),
      );
      const { Rules = [] } = await client.send(new GetBucketLifecycleConfigurationCommand({ Bucket: bucket }));
      const { Filter: _, ...actions } = printed.Rules?.[0] ?? {};
      expect(Rules[0]).to.deep.include(actions);
    } finally {
      await removeBucket(client, bucket);
      client.destroy();
    }
  });
});

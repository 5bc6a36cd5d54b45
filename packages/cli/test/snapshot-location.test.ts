import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { parseSnapshotLocation } from '../src/settings/snapshot-location.js';
import { openSnapshots } from '../src/serve/snapshots.js';
import { checkSettings as check } from '../src/settings/check-settings.js';
import type { RawSettings } from '../src/settings/raw-settings.js';
import { PLAIN } from './support/plain-app.js';

const checkSettings = (raw: RawSettings) => check(PLAIN, raw);
const NODE = { id: 'n1', members: 'n1=ws://127.0.0.1:7001' };

describe('the snapshot location', () => {
  it('is a folder, a bucket, or none', () => {
    expect(parseSnapshotLocation('none')).to.deep.equal({ type: 'none' });
    expect(parseSnapshotLocation('dir:/var/lib/s')).to.deep.equal({ type: 'dir', path: '/var/lib/s' });
    expect(parseSnapshotLocation('s3://bucket')).to.deep.equal({ type: 's3', bucket: 'bucket', prefix: '' });
    expect(parseSnapshotLocation('s3://bucket/a/b')).to.deep.equal({ type: 's3', bucket: 'bucket', prefix: 'a/b' });
    for (const bad of ['', 'dir:', 's3://', '/var/lib', 'ftp://x'])
      expect(() => parseSnapshotLocation(bad), bad).to.throw(InvalidArgumentError, 'dir:PATH');
  });

  it('defaults to the data directory, or to none with memory storage', () => {
    expect(checkSettings({ ...NODE, dataDir: '/d' }).snapshots).to.equal(`dir:${path.normalize('/d/snapshots')}`);
    expect(checkSettings({ ...NODE, storage: 'memory' }).snapshots).to.equal('none');
  });

  it('opens a bucket with the S3 settings', async () => {
    const settings = checkSettings({
      ...NODE,
      snapshots: 's3://bucket/prefix',
      s3Endpoint: 'http://127.0.0.1:9000',
      s3Region: 'eu-north-1',
      s3PathStyle: 'true',
    });
    const store = await openSnapshots(settings);
    expect(store?.realm).to.be.a('string').that.includes('bucket');
    await store?.close();
  });

  it('is required for a restore, as is a single group', () => {
    expect(() => checkSettings({ ...NODE, restore: 'f', snapshots: 'none' })).to.throw(/needs a snapshot location/);
    expect(() => checkSettings({ ...NODE, restore: 'f', groups: 'a,b' })).to.throw(/one group/);
  });
});

import { CreateMultipartUploadCommand, ListMultipartUploadsCommand, UploadPartCommand } from '@aws-sdk/client-s3';
import { clusterId, groupId, nodeId, storeId } from '@lolraft/raft-core';
import { getSnapshot, listSnapshots, pattern, putSnapshot, snapshotName } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { S3Archive } from '../src/index.js';
import { PART_BYTES } from './support/fixture.js';
import { proxied } from './support/proxied.js';
import { clientConfig, itIf, strictest } from './support/servers.js';

const server = strictest();
const DENIED = { kind: 'answer', status: 403, code: 'AccessDenied' } as const;
const HOUR = 3_600_000;
const owner = {
  cluster: clusterId('c'.repeat(32)),
  group: groupId('main'),
  node: nodeId('n1'),
  store: storeId('5'.repeat(32)),
};

describe(`unfinished uploads, on ${server.name}`, () => {
  const world = proxied(server);

  it('need no permission for a snapshot of any size', async () => {
    const { proxy, store } = world();
    proxy.fault = ({ action }) => (/^(List|Abort)Multipart/.test(action) ? DENIED : undefined);
    const s3 = store();
    for (const size of [10, PART_BYTES + 1]) {
      const { tag } = await putSnapshot(s3, pattern(size, 1), snapshotName(size), owner);
      expect(await listSnapshots(s3, owner)).to.have.length(1);
      await s3.delete(owner, tag);
    }
    expect(await listSnapshots(s3, owner)).to.deep.equal([]);
  });

  it('block no snapshot if their listing hangs', async () => {
    const { proxy, store } = world();
    proxy.fault = ({ action }) => (action === 'ListMultipartUploads' ? { kind: 'hang' } : undefined);
    const s3 = store({ prefix: 'hangs' });
    const { tag } = await putSnapshot(s3, pattern(10, 1), snapshotName(1), owner);
    expect(await getSnapshot(s3, tag)).to.have.length(10);
  });

  itIf(server.isReal, 'of an archive are aborted only if they match, are old, and are idle', async () => {
    const { bucket: Bucket, direct, proxy } = world();
    const keys = ['a/log/other/1', 'a/log/own/1', 'a/log/own/2', 'ab/log/own/1'];
    for (const Key of keys) {
      const { UploadId } = await direct.send(new CreateMultipartUploadCommand({ Bucket, Key }));
      await direct.send(new UploadPartCommand({ Bucket, Key, UploadId, PartNumber: 1, Body: 'part' }));
    }
    const archive = new S3Archive({ bucket: Bucket, prefix: 'a', client: clientConfig(proxy.endpoint) });
    const leftAfter = async (name: string, begunBefore: number, idleSince: number): Promise<unknown[]> => {
      const dates = { begunBefore: Date.now() + begunBefore, idleSince: Date.now() + idleSince };
      await archive.abortUploads({ matches: (each) => each === name, ...dates });
      const { Uploads = [] } = await direct.send(new ListMultipartUploadsCommand({ Bucket }));
      return Uploads.map(({ Key }) => Key).sort();
    };
    try {
      expect(await leftAfter('log/own/1', -HOUR, HOUR)).to.deep.equal(keys);
      expect(await leftAfter('log/own/1', HOUR, -HOUR)).to.deep.equal(keys);
      expect(await leftAfter('log/own/1', HOUR, HOUR)).to.deep.equal(keys.toSpliced(1, 1));
      proxy.fault = ({ action }) => (action === 'ListParts' ? DENIED : undefined);
      expect(await leftAfter('log/own/2', HOUR, HOUR)).to.deep.equal(keys.toSpliced(1, 1));
      expect(await leftAfter('log/own/2', HOUR, 25 * HOUR)).to.deep.equal(keys.toSpliced(1, 2));
    } finally {
      archive.close();
    }
  });
});

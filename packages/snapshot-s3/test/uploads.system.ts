import { ListMultipartUploadsCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import { snapshotTag } from '@lolraft/raft-core';
import {
  getSnapshot,
  listSnapshots,
  MIB,
  pattern,
  putSnapshot,
  refusal,
  SNAPSHOT_OWNER,
  snapshotName,
} from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Seen } from './support/fault-proxy.js';
import { PART_BYTES } from './support/fixture.js';
import { proxied } from './support/proxied.js';
import { clientConfig, itIf, strictest } from './support/servers.js';

const server = strictest();

describe(`uploads through a bad network, on ${server.name}`, function () {
  this.timeout(300_000);
  const world = proxied(server);
  let names = 0;
  const nextName = () => snapshotName(++names);
  const large = pattern(2 * PART_BYTES + MIB, 3);
  const twoParts = pattern(PART_BYTES + 1000, 5);
  const small = pattern(100_000, 4);

  /** Unfinished uploads in the bucket, as the server itself says. */
  async function leaked(): Promise<number> {
    const { Uploads = [] } = await world().direct.send(new ListMultipartUploadsCommand({ Bucket: world().bucket }));
    return Uploads.length;
  }
  const keyOf = (tag: Uint8Array): string => `p/${Buffer.from(tag).toString('latin1')}`;
  /** True for the first `count` requests of an action. */
  const first = (action: string, count = 1) => {
    let left = count;
    return (seen: Seen) => seen.action === action && left-- > 0;
  };

  it('declare the checksum algorithm if the client adds checksums', async () => {
    const { proxy, store } = world();
    const client = { ...clientConfig(proxy.endpoint), requestChecksumCalculation: 'WHEN_SUPPORTED' as const };
    await putSnapshot(store({ client }), large, nextName());
    await putSnapshot(store(), large, nextName());
    const had = (action: string, header: string): boolean[] =>
      proxy.seen.filter((seen) => seen.action === action).map(({ headers }) => headers[header] !== undefined);
    expect(had('CreateMultipartUpload', 'x-amz-checksum-algorithm')).to.deep.equal([true, false]);
    expect(had('UploadPart', 'x-amz-checksum-crc32')).to.deep.equal([true, true, true, false, false, false]);
  });

  it('send no Expect header, because many servers and proxies never send 100 Continue', async () => {
    const { proxy, store } = world();
    const s3 = store();
    await putSnapshot(s3, large, nextName());
    await putSnapshot(s3, pattern(PART_BYTES), nextName());
    expect([proxy.count('UploadPart'), proxy.count('PutObject')]).to.deep.equal([3, 1]);
    for (const { action, headers } of proxy.seen) expect(headers.expect, action).to.equal(undefined);
  });

  it('succeed if the server completes them after the client has timed out', async () => {
    const { proxy, store } = world();
    proxy.fault = (seen) => (seen.action === 'CompleteMultipartUpload' ? { kind: 'stall', afterBytes: 0 } : undefined);
    const s3 = store({ finishTimeoutMs: 2_000 });
    const { tag } = await putSnapshot(s3, large, nextName());
    expect(await getSnapshot(s3, tag)).to.deep.equal(large);
  });

  it('abort waits for the call in progress, even after an overlapping call was refused', async () => {
    const writer = await world().store().create(SNAPSHOT_OWNER, nextName());
    const ended: string[] = [];
    const writing = writer.write(large).catch(() => ended.push('write'));
    await refusal(writer.commit(), 'INVALID_ARGUMENT');
    await writer.abort();
    ended.push('abort');
    await writing;
    expect(ended).to.deep.equal(['write', 'abort']);
  });

  it('a small snapshot takes one request, and a large one is sent in parts', async () => {
    const { proxy, store } = world();
    const s3 = store();
    await putSnapshot(s3, small, nextName());
    await putSnapshot(s3, pattern(PART_BYTES), nextName());
    expect([proxy.count('PutObject'), proxy.count('CreateMultipartUpload')]).to.deep.equal([2, 0]);
    await putSnapshot(s3, large, nextName());
    expect([proxy.count('PutObject'), proxy.count('UploadPart'), proxy.count('CompleteMultipartUpload')]).to.deep.equal(
      [2, 3, 1],
    );
    for (const { action, headers } of proxy.seen) {
      if (action === 'PutObject' || action === 'UploadPart') expect(headers['content-md5'], action).to.be.a('string');
    }
  });

  it('transient failures are retried: 500, SlowDown, connection resets', async () => {
    const { proxy, store } = world();
    const s3 = store();
    for (const [action, bytes] of [
      ['HeadObject', small],
      ['PutObject', small],
      ['CreateMultipartUpload', twoParts],
      ['UploadPart', twoParts],
      ['CompleteMultipartUpload', twoParts],
    ] as const) {
      for (const fault of [
        { kind: 'answer', status: 500, code: 'InternalError' },
        { kind: 'answer', status: 503, code: 'SlowDown' },
        { kind: 'reset' },
      ] as const) {
        const hit = first(action);
        proxy.fault = (seen) => (hit(seen) ? fault : undefined);
        const { tag } = await putSnapshot(s3, bytes, nextName());
        expect((await getSnapshot(s3, tag)).equals(bytes)).to.equal(true);
      }
    }
    expect(await leaked()).to.equal(0);
  });

  it('a permanent failure is reported with the bucket, key and request id, and leaves no parts', async () => {
    const { proxy, store, bucket } = world();
    const s3 = store({ client: { ...clientConfig(proxy.endpoint), maxAttempts: 1 } });
    for (const action of ['PutObject', 'CreateMultipartUpload', 'UploadPart', 'CompleteMultipartUpload']) {
      proxy.fault = (seen) => (seen.action === action ? { kind: 'answer', status: 503, code: 'SlowDown' } : undefined);
      const name = nextName();
      const bytes = action === 'PutObject' ? small : large;
      const { message, retryable } = await refusal(putSnapshot(s3, bytes, name), 'SNAPSHOT_STORE');
      expect(retryable).to.equal(true);
      for (const part of [
        `${bucket}/${keyOf(snapshotTag(SNAPSHOT_OWNER, name))}`,
        'SlowDown',
        'status 503',
        'request-4711',
      ]) {
        expect(message).to.include(part);
      }
      proxy.reset();
      expect(await leaked(), action).to.equal(0);
      await refusal(getSnapshot(s3, snapshotTag(SNAPSHOT_OWNER, name)), 'SNAPSHOT_NOT_FOUND');
    }
  });

  it('a failed part fails the writer without crashing the process', async () => {
    const { proxy, store } = world();
    const s3 = store();
    proxy.fault = ({ action, query }) =>
      action === 'UploadPart' && query.get('partNumber') === '2'
        ? { kind: 'answer', status: 400, code: 'InvalidRequest' }
        : undefined;
    const writer = await s3.create(SNAPSHOT_OWNER, nextName());
    const writing = (async () => {
      for (let i = 0; i < 20; i++) await writer.write(pattern(MIB));
      await writer.commit();
    })();
    expect((await refusal(writing, 'SNAPSHOT_STORE')).retryable).to.equal(false);
    await refusal(writer.commit(), 'INVALID_ARGUMENT');
    await writer.abort();
    expect(await leaked()).to.equal(0);
  });

  it('a commit succeeds even if its response is lost', async () => {
    const { proxy, store } = world();
    const s3 = store();
    for (const action of ['PutObject', 'UploadPart', 'CompleteMultipartUpload']) {
      const bytes = action === 'PutObject' ? small : large;
      const hit = first(action);
      proxy.fault = (seen) => (hit(seen) ? { kind: 'loseAnswer' } : undefined);
      const name = nextName();
      const { tag } = await putSnapshot(s3, bytes, name);
      expect(proxy.count(action), action).to.be.greaterThan(1);
      expect((await getSnapshot(s3, tag)).equals(bytes), action).to.equal(true);
      proxy.reset();
    }
    expect(await leaked()).to.equal(0);
  });

  it('a server need not list or know unfinished uploads', async () => {
    const { proxy, store } = world();
    proxy.fault = ({ action }) =>
      action === 'ListMultipartUploads' ? { kind: 'answer', status: 501, code: 'NotImplemented' } : undefined;
    const s3 = store();
    const { tag } = await putSnapshot(s3, small, nextName());
    await listSnapshots(s3);
    await s3.delete(SNAPSHOT_OWNER, tag);
  });

  const REFUSALS = [
    { kind: 'answer', status: 501, code: 'NotImplemented' },
    { kind: 'answer', status: 400, code: 'InvalidArgument' },
  ] as const;

  it('conditional headers are dropped once the server rejects them', async () => {
    const { proxy, store } = world();
    for (const refused of REFUSALS) {
      proxy.reset();
      proxy.fault = ({ headers }) => (headers['if-none-match'] === undefined ? undefined : refused);
      const s3 = store();
      for (const bytes of [large, small, small]) {
        const { tag } = await putSnapshot(s3, bytes, nextName());
        expect((await getSnapshot(s3, tag)).equals(bytes)).to.equal(true);
      }
      expect(proxy.seen.filter(({ headers }) => headers['if-none-match'] !== undefined)).to.have.length(1);
    }
  });

  it('a copy is unconditional if the server rejects the condition', async () => {
    const { proxy, store } = world();
    const conditional = (): number =>
      proxy.seen.filter(({ headers }) => headers['x-amz-copy-source-if-match'] !== undefined).length;
    // fauxqs does not copy parts.
    const cases = [[small, 'CopyObject'] as const, ...(server.isReal ? [[large, 'UploadPartCopy'] as const] : [])];
    for (const [bytes, action] of cases)
      for (const refused of REFUSALS) {
        proxy.reset();
        const s3 = store({ copyPartBytes: PART_BYTES });
        const { tag } = await putSnapshot(s3, bytes, nextName());
        proxy.fault = ({ headers }) => (headers['x-amz-copy-source-if-match'] === undefined ? undefined : refused);
        const copy = await s3.adopt(SNAPSHOT_OWNER, nextName(), tag);
        expect((await getSnapshot(s3, copy)).equals(bytes)).to.equal(true);
        expect(conditional(), action).to.be.greaterThan(0);
        const before = conditional();
        await s3.adopt(SNAPSHOT_OWNER, nextName(), tag);
        expect(conditional(), `${action}, the next time`).to.equal(before);
      }
  });

  it('a copy falls back to one request, and fails permanently if the server cannot copy', async () => {
    const { proxy, store } = world();
    const s3 = store({ copyPartBytes: PART_BYTES });
    const { tag } = await putSnapshot(s3, large, nextName());
    for (const fault of [{ kind: 'nothing' }, ...REFUSALS] as const) {
      proxy.fault = ({ action }) => (action === 'UploadPartCopy' ? fault : undefined);
      const copy = await s3.adopt(SNAPSHOT_OWNER, nextName(), tag);
      expect((await getSnapshot(s3, copy)).equals(large), fault.kind).to.equal(true);
      proxy.fault = ({ headers }) => (headers['x-amz-copy-source'] === undefined ? undefined : fault);
      // Then a node gets the bytes from its leader.
      const { retryable } = await refusal(s3.adopt(SNAPSHOT_OWNER, nextName(), tag), 'SNAPSHOT_STORE');
      expect(retryable, fault.kind).to.equal(false);
    }
    proxy.reset();
    expect(await leaked()).to.equal(0);
  });

  itIf(
    server.isReal,
    'a name that another writer took meanwhile is refused if the server checks, and never treated as ours',
    async () => {
      const { store, direct, bucket } = world();
      const s3 = store();
      const name = nextName();
      const writer = await s3.create(SNAPSHOT_OWNER, name);
      await writer.write(small);
      const tag = snapshotTag(SNAPSHOT_OWNER, name);
      await direct.send(new PutObjectCommand({ Bucket: bucket, Key: keyOf(tag), Body: 'theirs' }));
      await refusal(writer.commit(), 'SNAPSHOT_EXISTS');
      await writer.suspend();
      expect((await getSnapshot(s3, tag)).toString()).to.equal('theirs');
    },
  );

  itIf(server.isReal, 'bytes that change on the way are refused by the server', async () => {
    const { proxy, store } = world();
    // Over plain HTTP the signature covers the body. This checks only that no corrupt data is stored.
    const s3 = store();
    for (const action of ['PutObject', 'UploadPart']) {
      const hit = first(action);
      proxy.fault = (seen) => (hit(seen) ? { kind: 'corruptRequest' } : undefined);
      const bytes = action === 'PutObject' ? small : large;
      await refusal(putSnapshot(s3, bytes, nextName()), 'SNAPSHOT_STORE');
      const { tag } = await putSnapshot(s3, bytes, nextName());
      expect((await getSnapshot(s3, tag)).equals(bytes)).to.equal(true);
    }
    expect(await leaked()).to.equal(0);
  });

  itIf(
    server.isReal,
    'an upload that a crash left is removed by the next writer of its name, and by delete',
    async () => {
      const { proxy, store } = world();
      for (const next of ['create', 'delete'] as const) {
        const name = nextName();
        const ended = store({ timeoutMs: 2_000 });
        const writer = await ended.create(SNAPSHOT_OWNER, name);
        await writer.write(large);
        proxy.fault = ({ action }) => (action === 'AbortMultipartUpload' ? { kind: 'reset' } : undefined);
        await ended.close();
        proxy.reset();
        expect(await leaked()).to.equal(1);
        const s3 = store();
        const partial = (await listSnapshots(s3)).filter((each) => each.partial);
        expect(partial.map(({ tag, size }) => [keyOf(tag), size])).to.deep.equal([
          [keyOf(snapshotTag(SNAPSHOT_OWNER, name)), undefined],
        ]);
        if (next === 'create') await (await s3.create(SNAPSHOT_OWNER, name)).abort();
        else await s3.delete(SNAPSHOT_OWNER, snapshotTag(SNAPSHOT_OWNER, name));
        expect(await leaked(), next).to.equal(0);
      }
    },
  );

  it('every request that creates an object sets the storage class and encryption', async () => {
    const { proxy, store } = world();
    const s3 = store({ storageClass: 'STANDARD', encryption: { type: 'AES256' } });
    // Ceph needs a key management service for encryption, so check only the requests.
    proxy.fault = ({ headers }) =>
      headers['x-amz-server-side-encryption'] === undefined
        ? undefined
        : { kind: 'answer', status: 400, code: 'InvalidRequest' };
    const plain = store();
    const { tag } = await putSnapshot(plain, small, nextName());
    await refusal(putSnapshot(s3, small, nextName()), 'SNAPSHOT_STORE');
    await refusal(putSnapshot(s3, large, nextName()), 'SNAPSHOT_STORE');
    await refusal(s3.adopt(SNAPSHOT_OWNER, nextName(), tag), 'SNAPSHOT_STORE');
    const encrypted = proxy.seen.filter(({ headers }) => headers['x-amz-server-side-encryption'] === 'AES256');
    expect(new Set(encrypted.map(({ action }) => action))).to.deep.equal(
      new Set(['PutObject', 'CreateMultipartUpload', 'CopyObject']),
    );
    for (const { headers } of encrypted) expect(headers['x-amz-storage-class']).to.equal('STANDARD');
  });
});

import { buffer } from 'node:stream/consumers';
import { ListMultipartUploadsCommand, ListObjectsV2Command, S3Client } from '@aws-sdk/client-s3';
import {
  AbortedError,
  type Archive,
  ClosedError,
  InvalidArgumentError,
  SnapshotStoreError,
  StorageFullError,
} from '@lolraft/raft-core';
import { describeArchive, failureOf, failuresOf, namesIn } from '@lolraft/tool-storage-testkit/suites';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { S3Archive, type S3ArchiveOptions } from '../src/index.js';
import { PART_BYTES } from './support/fixture.js';
import { proxied } from './support/proxied.js';
import { clientConfig, itIf, strictest } from './support/servers.js';

const server = strictest();

describe(`S3Archive, on ${server.name}`, () => {
  const world = proxied(server);
  const opened: Archive[] = [];
  let count = 0;
  afterEach(() => {
    for (const archive of opened.splice(0)) archive.close?.();
  });

  function create(options: Partial<S3ArchiveOptions> = {}): S3Archive {
    const { bucket, proxy } = world();
    const archive = new S3Archive({ bucket, prefix: `p${count++}`, client: clientConfig(proxy.endpoint), ...options });
    opened.push(archive);
    return archive;
  }

  async function expectNoLeftovers(): Promise<void> {
    const { bucket, direct } = world();
    if (!server.isReal) return;
    const { Uploads = [] } = await direct.send(new ListMultipartUploadsCommand({ Bucket: bucket }));
    expect(Uploads).to.deep.equal([]);
  }

  describeArchive({ create, expectNoLeftovers });

  it('lists in pages, and requests only those that the caller reads', async () => {
    const { proxy } = world();
    const client = new S3Client(clientConfig(proxy.endpoint));
    client.middlewareStack.add((next) => (args) => next({ ...args, input: { ...args.input, MaxKeys: 2 } }));
    const archive = create({ client });
    const names = ['a/1', 'a/2', 'a/3', 'a/4', 'a/5'];
    for (const name of names.toReversed()) await archive.put(name, []);
    expect(await namesIn(archive, 'a/')).to.deep.equal(names);
    expect(proxy.count('ListObjectsV2')).to.equal(3);
    for await (const _ of archive.list('a/')) break;
    expect(proxy.count('ListObjectsV2')).to.equal(4);
    client.destroy();
  });

  it('stores a small object with one request, but does not trust an empty response', async () => {
    const { proxy } = world();
    const archive = create();
    await archive.put('a/b', [Buffer.from('x')]);
    expect(proxy.seen.map(({ action }) => action)).to.deep.equal(['PutObject']);
    proxy.fault = ({ action }) => (action === 'PutObject' ? { kind: 'nothing' } : undefined);
    expect(String(await failureOf(archive.put('a/c', [Buffer.from('x')])))).to.include('is not there');
  });

  it('repeats each request that gets no response, long before its timeout', async () => {
    const { proxy } = world();
    const archive = create({ timeoutMs: 3_600_000 });
    await archive.put('a/b', [Buffer.from('x')]);
    proxy.reset();
    proxy.fault = ({ action }) => (proxy.count(action) === 1 ? { kind: 'hang' } : undefined);
    const [bytes, names] = await Promise.all([
      buffer(archive.get('a/b')),
      namesIn(archive, 'a/'),
      archive.put('b/c', []),
      archive.delete('c/d'),
    ]);
    expect([String(bytes), ...names, ...(await namesIn(archive, 'b/'))]).to.deep.equal(['x', 'a/b', 'b/c']);
  }).timeout(50_000);

  it('takes a prefix with or without a slash, or none, and stays apart from a longer one', async () => {
    const { bucket, direct } = world();
    const [bare, slashed, longer, none] = ['x/y', 'x/y/', 'x/yz', ''].map((prefix) => create({ prefix }));
    await bare!.put('a/1', [Buffer.from('one')]);
    await longer!.put('a/2', []);
    await none!.put('x/3', []);
    expect(await namesIn(slashed!, 'a/')).to.deep.equal(['a/1']);
    expect(String(await buffer(slashed!.get('a/1')))).to.equal('one');
    const { Contents = [] } = await direct.send(new ListObjectsV2Command({ Bucket: bucket, Prefix: 'x' }));
    expect(Contents.map(({ Key }) => Key)).to.deep.equal(['x/3', 'x/y/a/1', 'x/yz/a/2']);
    expect([bare, slashed, none].map((archive) => archive!.location)).to.deep.equal(
      ['/x/y', '/x/y', ''].map((prefix) => `s3://${bucket}${prefix}`),
    );
  });

  async function expectRefused(archive: Archive, reason: RegExp): Promise<void> {
    for (const error of await failuresOf(archive)) {
      expect(error).to.be.instanceOf(SnapshotStoreError).and.include({ retryable: false });
      expect(String(error)).to.match(reason).and.include(archive.location.slice('s3://'.length));
    }
  }

  it('does not take a missing bucket for an empty one', () =>
    expectRefused(create({ bucket: 'lol-missing' }), /NoSuchBucket/));

  it('names a bucket that is forbidden or full', async () => {
    const { proxy } = world();
    proxy.fault = () => ({ kind: 'answer', status: 403, code: 'AccessDenied' });
    await expectRefused(create(), /AccessDenied/);
    proxy.fault = () => ({ kind: 'answer', status: 403, code: 'QuotaExceeded' });
    expect(await failureOf(create().put('a/b', []))).to.be.instanceOf(StorageFullError);
  });

  itIf(server.isReal, 'names wrong credentials', () => {
    const config = clientConfig(server.endpoint());
    const client = { ...config, credentials: { ...config.credentials, secretAccessKey: 'wrong' } };
    return expectRefused(create({ client }), /SignatureDoesNotMatch/);
  });

  it('ends each call to a server that hangs: by its signal, or by its timeout', async () => {
    const { proxy } = world();
    const archive = create();
    const calls: ((signal: AbortSignal) => Promise<unknown>)[] = [
      (signal) => archive.put('a/b', [], signal),
      (signal) => buffer(archive.get('a/b', signal)),
      (signal) => namesIn(archive, 'a/', signal),
      (signal) => archive.delete('a/b', signal),
    ];
    for (const call of calls) {
      const controller = new AbortController();
      proxy.fault = () => {
        controller.abort();
        return { kind: 'hang' };
      };
      expect(await failureOf(call(controller.signal))).to.be.instanceOf(AbortedError);
    }
    for (const error of await failuresOf(create({ timeoutMs: 20, maxResumes: 0 })))
      expect(String(error)).to.include('no response within 20 ms');
  });

  it("ends an upload when it is closed, and leaves the caller's client open", async () => {
    for (const archive of [create(), create({ client: world().direct })]) {
      function* source(): Generator<Uint8Array, void> {
        yield new Uint8Array(PART_BYTES + 1);
        archive.close();
      }
      expect(await failureOf(archive.put('a/b', source()))).to.be.instanceOf(ClosedError);
      for (const error of await failuresOf(archive)) expect(error).to.be.instanceOf(ClosedError);
      await expectNoLeftovers();
    }
  });

  it('refuses wrong options by name', () => {
    const refused: [object | undefined, RegExp][] = [
      [undefined, /S3Archive.*bucket/],
      [{ bucket: 'b', prefx: 'p' }, /S3Archive.*prefx.*prefix/],
      [{ bucket: 'b', prefix: '/p' }, /prefix/],
    ];
    for (const [options, message] of refused)
      expect(() => new S3Archive(options as S3ArchiveOptions)).to.throw(InvalidArgumentError, message);
  });
});

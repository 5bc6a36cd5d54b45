import dns from 'node:dns';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { S3ClientConfig } from '@aws-sdk/client-s3';
import { expect } from 'chai';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import { S3Archive } from '../src/index.js';

describe('the region and the path style', function () {
  this.timeout(60_000);
  const { lookup } = dns;
  const { env } = process;
  const archives: S3Archive[] = [];
  let [endpoint, folder, last] = ['', '', ''];
  let names: string[] = [];
  const server = createServer(({ headers: { host = '', authorization = '' }, url = '' }, response) => {
    last = `${host.split(':')[0]}${url.split('?')[0]} ${authorization.split('/')[2]}`;
    response.writeHead(204).end();
  });

  function open(client: S3ClientConfig): S3Archive {
    const archive = new S3Archive({ bucket: 'backups', client: { ...client, maxAttempts: 1 } });
    archives.push(archive);
    return archive;
  }
  /** The host, path and region of a request, or its error. */
  const requestOf = (archive: S3Archive): Promise<string> => archive.delete('a').then(() => last, String);

  before(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    endpoint = `http://s3.test:${(server.address() as AddressInfo).port}`;
  });
  after(() => void server.close());
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'aws-'));
    process.env = {
      AWS_ACCESS_KEY_ID: 'key',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
      AWS_CONFIG_FILE: path.join(folder, 'config'),
      AWS_SHARED_CREDENTIALS_FILE: path.join(folder, 'credentials'),
    };
    names = ['s3.test', 'backups.s3.test'];
    // No name reaches a name server, and no request leaves the machine.
    const resolve = (host: string, ...rest: unknown[]): void => {
      if (names.includes(host)) Reflect.apply(lookup, dns, ['127.0.0.1', ...rest]);
      else setImmediate(rest.at(-1) as (error: Error) => void, Object.assign(new Error(host), { code: 'ENOTFOUND' }));
    };
    Object.assign(dns, { lookup: resolve });
  });
  afterEach(() => {
    for (const archive of archives.splice(0)) archive.close();
    process.env = env;
    Object.assign(dns, { lookup });
    rmSync(folder, { recursive: true });
  });

  it('have defaults for an endpoint alone', async () => {
    expect(await requestOf(open({ endpoint }))).to.equal('s3.test/backups/a us-east-1');
    expect(await requestOf(open({ endpoint, forcePathStyle: false }))).to.equal('backups.s3.test/a us-east-1');
    process.env['AWS_ENDPOINT_URL'] = endpoint;
    expect(await requestOf(open({}))).to.equal('s3.test/backups/a us-east-1');
  });

  it('stay as they are with a region from the options, the profile or the environment', async () => {
    writeFileSync(path.join(folder, 'config'), '[default]\nregion = profile\n');
    expect(await requestOf(open({ endpoint, region: 'option' }))).to.equal('backups.s3.test/a option');
    expect(await requestOf(open({ endpoint }))).to.equal('backups.s3.test/a profile');
    process.env['AWS_REGION'] = 'variable';
    expect(await requestOf(open({ endpoint }))).to.equal('backups.s3.test/a variable');
  });

  it('put the bucket into the path if only the server has a name', async () => {
    names = ['s3.test'];
    expect(await requestOf(open({ endpoint, region: 'eu' }))).to.equal('s3.test/backups/a eu');
    expect(await requestOf(open({ endpoint, region: 'eu', forcePathStyle: false }))).to.include('Error');
  });

  it('are not decided by an outage of DNS', async () => {
    const archive = open({ endpoint, region: 'eu' });
    const all = names.splice(0);
    expect(await requestOf(archive)).to.include('Error');
    names = all;
    expect(await requestOf(archive)).to.equal('backups.s3.test/a eu');
  });

  it('say how to name the region, if there is no endpoint', async () => {
    expect(await requestOf(open({}))).to.include('set AWS_REGION');
  });
});

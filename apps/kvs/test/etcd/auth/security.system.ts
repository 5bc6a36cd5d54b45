import { Authority } from '@lolraft/raft-testkit/certificates';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:http2';
import { after, before, describe, it } from 'mocha';
import { etcdctl, skipWithout, type CtlResult, serveKvs, type Served } from '../support/servers.js';

describe("callers of etcd's API", () => {
  const authority = new Authority('ours');
  const own = authority.issue('n0');
  const reader = createToken('reader', 'read', Infinity);
  const writer = createToken('writer', 'write', Infinity);
  const revoked = createToken('revoked', 'write', Infinity);
  const folder = makeDataFolder(undefined, 'etcd-security');
  const file = (name: string, content: string): string => {
    const full = path.join(folder.path, name);
    writeFileSync(full, content, { mode: 0o600 });
    return full;
  };
  const writeAccess = (...tokens: readonly (typeof reader)[]): string =>
    file('access', tokens.map(({ record }) => `${formatToken(record)}\n`).join(''));
  const ca = file('ca.pem', authority.cert);
  let kvs: Served | undefined;
  const as = (user: string, ...args: readonly string[]): Promise<CtlResult> =>
    etcdctl(
      [`https://${kvs?.endpoints[0] ?? ''}`],
      ['--cacert', ca, ...(user === '' ? [] : ['--user', user]), ...args],
    );

  before(async function () {
    skipWithout(this, 'etcdctl');
    const access = writeAccess(reader, writer, revoked);
    const tls = ['--tls-cert', file('cert.pem', own.cert), '--tls-key', file('key.pem', own.key), '--tls-ca', ca];
    const ready = (endpoint: string): Promise<CtlResult> =>
      etcdctl([`https://${endpoint}`], ['--cacert', ca, '--user', `reader:${reader.token}`, 'get', 'x']);
    kvs = await serveKvs(1, [...tls, '--access-file', access], { scheme: 'wss', ready });
  });
  after(async () => {
    await kvs?.[Symbol.asyncDispose]();
    folder.remove();
  });

  it('log in with a token as their password, and get its role', async () => {
    expect(await as(`writer:${writer.token}`, 'put', 'a', '1')).to.include({ code: 0 });
    expect((await as(`reader:${reader.token}`, 'get', 'a')).stdout).to.equal('a\n1\n');
    expect((await as(`reader:${reader.token}`, 'put', 'a', '2')).error).to.include('etcdserver: permission denied');
    for (const user of ['reader:wrong', `writer:${reader.token}`])
      expect((await as(user, 'get', 'a')).error).to.include('authentication failed, invalid user ID or password');
    expect((await as('', 'get', 'a')).error).to.include('etcdserver: invalid auth token');
    expect((await as(`writer:${writer.token}`, 'defrag')).code).to.not.equal(0);
  });

  async function post(
    method: string,
    body: string,
    headers: Readonly<Record<string, string>>,
  ): Promise<[number | undefined, string]> {
    const url = `https://${kvs?.endpoints[0] ?? ''}/v3/${method}`;
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const outgoing = request(url, { method: 'POST', ca: authority.cert, agent: false, headers }, resolve);
      outgoing.once('error', reject);
      outgoing.end(body);
    });
    return [response.statusCode, await text(response)];
  }

  it('get only the client URLs of the members without a token, and only at the gateway', async () => {
    const [status, body] = await post('cluster/member/list', '{}', {});
    expect([status, JSON.parse(body)]).to.deep.equal([
      200,
      { members: [{ clientURLs: [`https://${kvs?.endpoints[0] ?? ''}`] }] },
    ]);
    expect((await post('cluster/member/list', '{}', { authorization: reader.token }))[1]).to.include('peerURLs');
    expect((await post('cluster/member/list', '{}', { authorization: 'wrong' }))[0]).to.equal(401);
    expect((await post('maintenance/status', '{}', {}))[0]).to.equal(401);
    expect((await as('', 'member', 'list')).error).to.include('etcdserver: invalid auth token');
  });

  it('send the token to the gateway in a header', async () => {
    const send = (headers: Readonly<Record<string, string>>) =>
      post('kv/range', '{"key":"YQ==","keys_only":true}', headers);
    const [status, body] = await send({ authorization: reader.token });
    expect(status).to.equal(200);
    expect(body).to.include('"key":"YQ=="');
    expect(await send({})).to.deep.equal([
      401,
      '{"error":"etcdserver: invalid auth token","code":16,"message":"etcdserver: invalid auth token"}\n',
    ]);
    expect((await send({ 'sec-fetch-site': 'cross-site' }))[0]).to.equal(403);
  });

  it('lose their open streams with the next item after their token is removed', async () => {
    const client = connect(`https://${kvs?.endpoints[0] ?? ''}`, { ca: authority.cert });
    // A gRPC message without fields. As a LeaderRequest, it observes the keys under '/'.
    const empty = Buffer.alloc(5);
    const open = (method: string) => {
      const stream = client.request({
        ':method': 'POST',
        ':path': method,
        'content-type': 'application/grpc',
        token: revoked.token,
      });
      const seen: string[] = [];
      stream.on('data', () => seen.push('item'));
      stream.on('trailers', (trailers) => seen.push(`status ${String(trailers['grpc-status'])}`));
      stream.write(empty);
      return { stream, seen };
    };
    try {
      await as(`writer:${writer.token}`, 'put', '/leader', '1');
      const renewals = open('/etcdserverpb.Lease/LeaseKeepAlive');
      const streams = [renewals, open('/v3electionpb.Election/Observe')];
      await until(() => streams.every(({ seen }) => seen.length === 1), 'both streams respond');
      writeAccess(reader, writer);
      await until(async () => (await as(`revoked:${revoked.token}`, 'get', 'a')).code !== 0, 'the token is refused');
      renewals.stream.write(empty);
      await as(`writer:${writer.token}`, 'put', '/leader', '2');
      await until(() => streams.every(({ seen }) => seen.length > 1), 'both streams respond again');
      expect(streams.map(({ seen }) => seen.join())).to.deep.equal(['item,status 16', 'item,status 16']);
    } finally {
      client.destroy();
    }
  });
});

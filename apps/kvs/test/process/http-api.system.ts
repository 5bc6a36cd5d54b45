import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { KvsClient } from '@lolraft/kvs-client';
import { ProcessCluster, until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';

const run = promisify(execFile);

interface JsonResponse {
  readonly status: number;
  readonly json: any;
}

describe('keys as JSON over HTTP, of three processes', function () {
  const ids = ['n1', 'n2', 'n3'] as const;
  const tokens = { read: createToken('reader', 'read', Infinity), write: createToken('writer', 'write', Infinity) };
  let cluster: ProcessCluster;
  const urls = new Map<string, string>();
  let client: KvsClient;

  before(async () => {
    cluster = await new ProcessCluster().add(...ids);
    for (const { id, httpPort } of cluster.nodes) urls.set(id, `http://127.0.0.1:${httpPort}`);
    const access = cluster.file('access', `${formatToken(tokens.read.record)}\n${formatToken(tokens.write.record)}\n`);
    const httpMembers = [...urls].map(([id, url]) => `${id}=${url}`).join();
    const flags = ['--access-file', access, '--http-api', 'true', '--http-members', httpMembers, '--http-listen'];
    await cluster.startAll(({ id, httpPort }) => cluster.serveCommand(PROGRAM, id, ...flags, String(httpPort)));
    client = new KvsClient({
      transport: new WsClientTransport(),
      endpoints: cluster.addresses,
      credential: tokens.write.token,
      timeout: 60_000,
    });
    await client.put('ready', '1');
  });
  after(async () => {
    await client.close();
    await cluster[Symbol.asyncDispose]();
  });

  async function leaderAndFollower(): Promise<[leader: string, follower: string]> {
    let leader: string | undefined;
    await until(async () => {
      ({ leader } = await client.status());
      return leader !== undefined;
    }, 'a node leads');
    const follower = ids.find((id) => id !== leader && cluster.node(id).process?.isRunning);
    return [leader ?? '', follower ?? ''];
  }

  async function send(
    id: string,
    method: string,
    url: string,
    body?: string | Uint8Array,
    token: string | undefined = tokens.write.token,
  ): Promise<JsonResponse> {
    const response = await fetch(`${urls.get(id)}${url}`, {
      method,
      headers: token === '' ? {} : { authorization: `Bearer ${token}` },
      redirect: 'manual',
      ...(body === undefined ? undefined : { body }),
    });
    return { status: response.status, json: await response.json() };
  }

  it('puts, gets, compares and deletes, at any node', async () => {
    const [, follower] = await leaderAndFollower();
    const key = `/v1/keys/${encodeURIComponent('a/b ü')}`;
    const made = await send(follower, 'PUT', `${key}?ifRevision=0`, 'hello wörld');
    expect(made.status).to.equal(200);
    const { revision } = made.json;
    expect(await send(follower, 'GET', key)).to.deep.equal({
      status: 200,
      json: {
        key: 'a/b ü',
        value: 'hello wörld',
        createRevision: revision,
        modRevision: revision,
        version: 1,
        lease: 0,
      },
    });
    const again = await send(follower, 'PUT', `${key}?ifRevision=0`, 'other');
    expect([again.status, again.json.code]).to.deep.equal([409, 'NOT_AS_EXPECTED']);
    expect(again.json.details.current).to.include({ value: 'hello wörld', modRevision: revision });
    const bytes = Uint8Array.of(0, 255, 10, 128);
    expect((await send(follower, 'PUT', `${key}?ifRevision=${revision}`, bytes)).status).to.equal(200);
    expect((await send(follower, 'GET', key)).json.value).to.deep.equal({ base64: 'AP8KgA==' });
    const authorization = { authorization: `Bearer ${tokens.read.token}` };
    const raw = await fetch(`${urls.get(follower)}${key}?raw`, { headers: authorization });
    expect(new Uint8Array(await raw.arrayBuffer())).to.deep.equal(bytes);
    expect((await send(follower, 'GET', `${key}?revision=${revision}`)).json.value).to.equal('hello wörld');
    expect((await send(follower, 'DELETE', key)).json).to.include({ deleted: 1 });
    expect((await send(follower, 'DELETE', key)).json).to.include({ deleted: 0 });
    const gone = await send(follower, 'GET', key);
    expect([gone.status, gone.json.code]).to.deep.equal([404, 'KEY_NOT_FOUND']);
  });

  it('lists page by page, at one revision', async () => {
    const [leader, follower] = await leaderAndFollower();
    await client.txn(
      [],
      Array.from({ length: 25 }, (_, i) => ({
        type: 'put' as const,
        key: Buffer.from(`page/${String(i).padStart(2, '0')}`),
        value: Buffer.from(String(i)),
        prevKv: false,
      })),
    );
    const first = await send(follower, 'GET', '/v1/keys?prefix=page/&limit=10&keysOnly');
    expect(first.json).to.include({ count: 25 });
    expect(first.json.kvs[0]).to.include({ key: 'page/00' }).and.not.to.have.property('value');
    await client.delete('page/15');
    await client.put('page/99', 'new');
    const keys = first.json.kvs.map(({ key }: { key: string }) => key);
    for (let page = first.json; page.next !== undefined; ) {
      ({ json: page } = await send(leader, 'GET', `/v1/keys?next=${page.next}`));
      expect(page.revision).to.equal(first.json.revision);
      keys.push(...page.kvs.map(({ key }: { key: string }) => key));
    }
    expect(keys).to.deep.equal(Array.from({ length: 25 }, (_, i) => `page/${String(i).padStart(2, '0')}`));
    expect((await send(leader, 'GET', '/v1/keys?next=AAAA')).json).to.include({ code: 'INVALID_ARGUMENT' });
  });

  it('runs transactions, and rejects invalid ones', async () => {
    const [, follower] = await leaderAndFollower();
    const txn = (value: unknown, token?: string) => send(follower, 'POST', '/v1/txn', JSON.stringify(value), token);
    const order = {
      if: [{ key: 'order', exists: false }],
      then: [{ op: 'put', key: 'order', value: '1' }],
      else: [{ op: 'get', key: 'order' }],
    };
    expect((await txn(order)).json).to.deep.include({ succeeded: true, results: [{ op: 'put' }] });
    const second = await txn(order);
    expect(second.json).to.include({ succeeded: false });
    expect(second.json.results[0]).to.include({ op: 'get', more: false, count: 1 });
    expect(second.json.results[0].kvs[0]).to.include({ key: 'order', value: '1', version: 1 });
    const wrong = await txn({ then: [{ op: 'put', key: 'order' }] });
    expect([wrong.status, wrong.json.message]).to.deep.equal([400, 'then[0].value is missing']);
    const twice = await txn({ then: [order.then[0], order.then[0]] });
    expect([twice.status, twice.json.outcome]).to.deep.equal([400, 'not_applied']);
    expect((await send(follower, 'GET', '/v1/keys?group=none')).status).to.equal(404);
    expect((await send(follower, 'GET', '/v1/keys?prefix=%FF')).status).to.equal(400);
    expect((await send(follower, 'GET', '/v1/keys?limits=5')).status).to.equal(400);
    const stale = { then: order.then, guard: { name: 'lock', token: 7 } };
    expect((await txn(stale)).status).to.equal(200);
    const late = await txn({ ...stale, guard: { name: 'lock', token: 6 } });
    expect([late.status, late.json.code, late.json.details]).to.deep.equal([
      409,
      'STALE_TOKEN',
      { token: 6, newest: 7 },
    ]);
  });

  it('enforces the rights of the Raft port, and reads no large body from an unauthenticated caller', async () => {
    const [leader, follower] = await leaderAndFollower();
    for (const id of [leader, follower]) {
      const reader = tokens.read.token;
      expect((await send(id, 'GET', '/v1/keys/ready', undefined, reader)).status).to.equal(200);
      const read = JSON.stringify({ then: [{ op: 'get', key: 'ready' }] });
      expect((await send(id, 'POST', '/v1/txn', read, reader)).json).to.include({ succeeded: true });
      const write = JSON.stringify({ then: [{ op: 'put', key: 'ready', value: 'no' }] });
      const denied = await send(id, 'POST', '/v1/txn', write, reader);
      expect([denied.status, denied.json.code]).to.deep.equal([403, 'PERMISSION_DENIED']);
      expect((await send(id, 'PUT', '/v1/keys/ready', 'no', reader)).status).to.equal(403);
      expect((await send(id, 'DELETE', '/v1/keys/ready', undefined, reader)).status).to.equal(403);
      for (const token of ['', 'hunter2']) {
        const unknown = await send(id, 'GET', '/v1/keys', undefined, token);
        expect([unknown.status, unknown.json.code]).to.deep.equal([401, 'UNAUTHENTICATED']);
      }
    }
    expect((await send(follower, 'GET', '/v1/keys/ready')).json).to.include({ value: '1' });
    const large = path.join(cluster.folder, 'large');
    writeFileSync(large, Buffer.alloc(1_000_000, 'x'));
    const put = async (token: string): Promise<string> => {
      const url = `${urls.get(follower)}/v1/keys/large`;
      const args = ['-s', '-o', '/dev/null', '-w', '%{http_code}', '-T', large, '-H', `Authorization: Bearer ${token}`];
      return (await run('curl', [...args, url])).stdout;
    };
    expect(await put('hunter2')).to.equal('401');
    expect(await put(tokens.write.token)).to.equal('200');
    expect((await client.get('large'))?.value.length).to.equal(1_000_000);
    const limit = await send(follower, 'PUT', '/v1/keys/large', new Uint8Array(1_600_000)).catch(() => undefined);
    if (limit !== undefined) expect(limit.status).to.equal(413);
    expect((await client.get('large'))?.value.length).to.equal(1_000_000);
  });

  it('applies a write that curl retries only once, across a leader change', async () => {
    const [leader, follower] = await leaderAndFollower();
    const opened = await send(follower, 'POST', '/v1/sessions');
    expect(opened.status).to.equal(201);
    const { session } = opened.json;
    const put = async (sequence: number): Promise<string> => {
      const url = `${urls.get(follower)}/v1/keys/once?session=${session}&sequence=${sequence}`;
      const again = ['--retry', '60', '--retry-max-time', '120', '--retry-delay', '1'];
      const args = [
        '-sSf',
        ...again,
        '-X',
        'PUT',
        '-d',
        `value ${sequence}`,
        '-H',
        `Authorization: Bearer ${tokens.write.token}`,
      ];
      return (await run('curl', [...args, url])).stdout;
    };
    const first = await put(1);
    expect(JSON.parse(first)).to.have.keys('revision');
    expect(await put(1)).to.equal(first);
    const { revision: before } = await client.stats();
    cluster.node(leader).process?.kill('SIGKILL');
    const second = await put(2);
    expect(await put(2)).to.equal(second);
    expect(JSON.parse(second)).to.deep.equal({ revision: before + 1 });
    const kv = await client.get('once');
    expect([Buffer.from(kv?.value ?? []).toString(), kv?.version]).to.deep.equal(['value 2', 2]);
    expect((await send(follower, 'DELETE', `/v1/sessions/${session}`)).json).to.deep.equal({});
    const ended = await send(follower, 'PUT', `/v1/keys/once?session=${session}&sequence=3`, 'x');
    expect([ended.status, ended.json.code]).to.deep.equal([410, 'SESSION_EXPIRED']);
    expect(cluster.log(follower)).not.to.include('a request over HTTP failed');
  });
});

import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { type ClientHttp2Session, connect, constants, type IncomingHttpHeaders } from 'node:http2';
import { serveKvs, type Served, skipWithout } from '../support/servers.js';

const base64 = (text: string): string => Buffer.from(text).toString('base64');

describe("the HTTP routes of etcd's port over HTTP/2", () => {
  let kvs: Served;
  let client: ClientHttp2Session;
  const url = (): string => `http://${kvs.endpoints[0] ?? ''}`;

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(1);
    client = connect(url());
  });
  after(async () => {
    client?.destroy();
    await kvs?.[Symbol.asyncDispose]();
  });

  async function request(method: string, path: string, body?: string, session = client) {
    const stream = session.request({ ':method': method, ':path': path });
    if (body !== undefined) stream.end(body);
    const [headers] = (await once(stream, 'response')) as [IncomingHttpHeaders];
    let text = '';
    stream.on('data', (part: Buffer) => (text += part.toString()));
    await once(stream, 'end');
    return { status: Number(headers[':status']), type: headers['content-type'], text };
  }

  it('respond as over HTTP/1, failures too', async () => {
    const value = base64('v'.repeat(1_200_000));
    expect((await request('POST', '/v3/kv/put', JSON.stringify({ key: base64('a'), value }))).status).to.equal(200);
    const cases: readonly (readonly [status: number, method: string, path: string, body?: string])[] = [
      [200, 'GET', '/health'],
      [200, 'GET', '/version?x=1'],
      [200, 'HEAD', '/version'],
      [200, 'POST', '/v3/kv/range', JSON.stringify({ key: base64('a') })],
      [400, 'POST', '/v3/kv/range', '{'],
      [404, 'GET', '/nothing'],
      [405, 'GET', '/v3/kv/range'],
      [413, 'POST', '/v3/watch', ' '.repeat(300_000)],
    ];
    for (const [status, method, path, body] of cases) {
      const old = await fetch(url() + path, { method, body: body ?? null });
      const expected = { status, type: old.headers.get('content-type'), text: await old.text() };
      expect(await request(method, path, body), path).to.deep.equal(expected);
    }
    expect((await request('GET', '/metrics')).text).to.include('etcd_server_has_leader');
  });

  it('refuse a body that is too long before it ends', async () => {
    const stream = client.request({ ':method': 'POST', ':path': '/v3/kv/put' });
    stream.write(Buffer.alloc(5_000_000));
    const [headers] = (await once(stream, 'response')) as [IncomingHttpHeaders];
    expect(headers[':status']).to.equal(413);
    stream.destroy();
  });

  it('stream the events of a watch', async () => {
    const stream = client.request({ ':method': 'POST', ':path': '/v3/watch' });
    stream.end(JSON.stringify({ create_request: { key: base64('w') } }));
    let text = '';
    stream.on('data', (part: Buffer) => (text += part.toString()));
    await until(() => text.includes('created'), 'the watch is created');
    for (const value of ['x'.repeat(300_000), 'last'])
      await request('POST', '/v3/kv/put', JSON.stringify({ key: base64('w'), value: base64(value) }));
    await until(() => text.includes(base64('last')), 'the last event');
    stream.close();
  });

  it('reset a response that a shutdown cuts short', async () => {
    await using other = await serveKvs(1);
    const session = connect(`http://${other.endpoints[0] ?? ''}`).on('error', () => undefined);
    const value = base64('v'.repeat(1_000_000));
    await request('POST', '/v3/kv/put', JSON.stringify({ key: base64('a'), value }), session);
    const stream = session.request({ ':method': 'POST', ':path': '/v3/maintenance/snapshot' }).end('{}');
    const closed = new Promise((resolve) => stream.on('error', () => undefined).once('close', resolve));
    await once(stream, 'response');
    const stopped = other.terminate('n0');
    await once(session, 'goaway');
    stream.resume();
    await Promise.all([closed, stopped]);
    expect(stream.rstCode).to.equal(constants.NGHTTP2_INTERNAL_ERROR);
    session.destroy();
  });

  it('serve a client with a small header table', async () => {
    for (const headerTableSize of [0, 1_024]) {
      const small = connect(url(), { settings: { headerTableSize } });
      expect((await request('GET', '/livez', undefined, small)).text).to.equal('ok\n');
      small.destroy();
    }
  });
});

import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { type IncomingHttpHeaders, request } from 'node:http';
import { connect, type Socket } from 'node:net';
import { WebSocket } from 'ws';
import type { WsTransportOptions } from '../src/index.js';
import { Node } from './support/node.js';
import { Raw } from './support/raw.js';

interface HttpResponse {
  readonly status: number;
  readonly body: string;
  readonly headers: IncomingHttpHeaders;
}

function get(port: number, path: string, headers: Record<string, string>): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const httpRequest = request({ host: '127.0.0.1', port, path, headers }, (response) => {
      let body = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => (body += chunk));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body, headers: response.headers }));
    });
    httpRequest.on('error', reject);
    httpRequest.end();
  });
}

const UPGRADE = {
  Connection: 'Upgrade',
  Upgrade: 'websocket',
  'Sec-WebSocket-Version': '13',
  'Sec-WebSocket-Key': 'dGhlIHNhbXBsZSBub25jZQ==',
  'Sec-WebSocket-Protocol': 'lol.v1',
};

describe('listener', () => {
  const nodes: Node[] = [];
  const sockets: Socket[] = [];

  afterEach(async () => {
    for (const socket of sockets.splice(0)) socket.destroy();
    await Promise.all(nodes.splice(0).map((node) => node.close()));
  });

  async function start(options: WsTransportOptions = {}): Promise<Node> {
    const node = await Node.start('a', options);
    nodes.push(node);
    return node;
  }

  function dial({ port }: Node): Socket & { ended: boolean } {
    const socket = Object.assign(connect(port, '127.0.0.1'), { ended: false });
    socket.on('error', () => undefined);
    socket.on('close', () => (socket.ended = true));
    socket.resume();
    sockets.push(socket);
    return socket;
  }

  it('identifies itself in response to plain HTTP', async () => {
    const { port } = await start();
    const { status, body, headers } = await get(port, '/', {});
    expect(status).to.equal(426);
    expect(body).to.include('/lol').and.include('lol.v1');
    // A sender of `Upgrade` must also list it in `Connection` (RFC 9110, 7.8).
    expect(headers.upgrade).to.equal('websocket');
    expect(headers.connection?.toLowerCase().split(/, */)).to.have.members(['upgrade', 'close']);
  });

  it('upgrades only to its path and subprotocol, and says what is wrong otherwise', async () => {
    const node = await start();
    const { port } = node;
    expect(await get(port, '/other', UPGRADE)).to.deep.include({ status: 404 });
    expect(await get(port, '/lol', { ...UPGRADE, 'Sec-WebSocket-Protocol': 'graphql-ws' })).to.deep.include({
      status: 400,
    });
    expect(await get(port, '/lol', { ...UPGRADE, 'Sec-WebSocket-Version': '7' })).to.deep.include({ status: 400 });
    expect(await get(port, '/lol', { ...UPGRADE, 'Sec-WebSocket-Key': 'x' })).to.deep.include({ status: 400 });
    expect(node.refused).to.have.length(4);
  });

  it('rejects web pages unless their origin is allowed', async () => {
    const node = await start({ origins: ['https://admin.example'] });
    const origin = 'https://evil.example';
    expect(await get(node.port, '/lol', { ...UPGRADE, Origin: origin })).to.deep.include({ status: 403 });
    const raw = await Raw.open(node.address, { origin: 'https://admin.example' });
    expect(raw.ws.readyState).to.equal(WebSocket.OPEN);
    raw.ws.terminate();
  });

  it('treats the callers of a proxy on its machine as remote', async () => {
    const [node, insecure] = [await start(), await start({ insecure: true })];
    for (const name of ['Forwarded', 'Via', 'X-Forwarded-For', 'X-Forwarded-Host', 'X-Forwarded-Proto', 'X-Real-IP']) {
      const headers = { [name]: '127.0.0.1' };
      const { status, body } = await get(node.port, '/lol', { ...UPGRADE, ...headers });
      expect([status, body.includes(`a proxy has set ${name.toLowerCase()}`)], body).to.deep.equal([403, true]);
      const raw = await Raw.open(insecure.address, { headers });
      expect(raw.ws.readyState).to.equal(WebSocket.OPEN);
      raw.ws.terminate();
    }
  });

  it('upgrades a request with 15 KiB of cookies', async () => {
    const node = await start();
    const raw = await Raw.open(node.address, { headers: { Cookie: `login=${'x'.repeat(15 * 1024)}` } });
    expect(raw.ws.readyState).to.equal(WebSocket.OPEN);
    raw.ws.terminate();
  });

  for (const kibibytes of [17, 1024])
    it(`responds to ${kibibytes} KiB of headers with 431, and reports that once`, async () => {
      const node = await start();
      const response = await get(node.port, '/lol', { ...UPGRADE, Cookie: 'x'.repeat(kibibytes * 1024) });
      expect(response).to.include({ status: 431, body: 'the URL and headers are over 16384 bytes\n' });
      expect(node.refused).to.have.length(1);
    });

  it('responds to invalid HTTP with 400, and closes the connection even if the client does not', async () => {
    const node = await start({ timings: { handshakeTimeout: 600_000 } });
    const socket = connect({ port: node.port, host: '127.0.0.1', allowHalfOpen: true });
    sockets.push(socket);
    let response = '';
    socket.on('data', (chunk) => (response += String(chunk))).on('error', () => undefined);
    socket.write('GET /lol HTTP/1.1\r\nno colon\r\n');
    await until(() => socket.readableEnded, 'the response is complete');
    expect(response).to.match(/^HTTP\/1\.1 400 Bad Request\r\n[^]*\r\n\r\nthe request is not valid HTTP\n$/);
    // Only a write shows that the other side has closed.
    await until(() => {
      socket.write('x');
      return socket.destroyed;
    }, 'the connection is closed');
    expect(node.refused).to.have.length(1);
  });

  it('survives non-HTTP input and endless headers', async () => {
    const node = await start();
    const noise = dial(node);
    noise.write('\x16\x03\x01 this is not HTTP\r\n\r\n');
    const flood = dial(node);
    flood.write(`GET /lol HTTP/1.1\r\nX: ${'x'.repeat(100_000)}\r\n\r\n`);
    await until(() => noise.ended && flood.ended, 'both are cut off');
    const raw = await Raw.client(node.address);
    await until(() => raw.received.length === 1, 'others are served');
    raw.ws.terminate();
  });

  it('times out a handshake that stalls at any stage', async () => {
    const node = await start({ timings: { handshakeTimeout: 100 } });
    const silent = dial(node);
    const slow = dial(node);
    slow.write('GET /lol HTTP/1.1\r\n');
    const dribble = setInterval(() => slow.write('X: y\r\n'), 10);
    const upgraded = await Raw.open(node.address);
    const ping = setInterval(() => upgraded.ws.ping(), 10);
    await until(() => silent.ended && slow.ended && upgraded.ws.readyState === WebSocket.CLOSED, 'all are cut off');
    clearInterval(dribble);
    clearInterval(ping);
    expect(node.refused.filter((reason) => reason === 'the handshake took too long')).to.have.length(3);
  });

  it('limits pending connections by evicting the oldest', async () => {
    const node = await start({ limits: { maxPendingConnections: 2 }, timings: { handshakeTimeout: 60_000 } });
    const first = [dial(node), dial(node)];
    await until(() => first.every(({ readyState }) => readyState === 'open'), 'both are connected');
    const third = dial(node);
    await until(() => first.some(({ ended }) => ended), 'one is cut off');
    expect(node.refused).to.deep.equal(['too many connections with a pending handshake']);
    const raw = await Raw.client(node.address);
    await until(() => raw.received.length === 1, 'another is let in');
    await until(() => first.every(({ ended }) => ended), 'it has taken the place of the other');
    expect(third.ended).to.equal(false);
    raw.ws.terminate();
  });

  it('limits the total number of connections', async () => {
    const node = await start({ limits: { maxConnections: 2 } });
    const clients = [await Raw.client(node.address), await Raw.client(node.address)];
    await until(() => clients.every(({ received }) => received.length === 1), 'both are accepted');
    const third = await Raw.client(node.address);
    expect(await third.closed).to.deep.equal({ code: 4003, reason: 'too many connections' });
    expect(node.refused).to.deep.equal(['too many connections']);
    const peer = await Raw.peer(node.address, 'b');
    await until(() => node.up.size === 1, 'a node is accepted');
    peer.ws.terminate();
    for (const { ws } of clients) ws.terminate();
  });
});

import { once } from 'node:events';
import { connect as connectHttp2, createServer, type ClientHttp2Session } from 'node:http2';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { HttpServer, type HttpTls, type Route } from '../../src/index.js';

const hello: Route = { method: 'GET', path: '/hello', handle: () => ({ status: 200, body: 'hello by HTTP/1' }) };

describe('connections of HTTP/2', () => {
  const http2 = createServer((_, response) => response.end('hello by HTTP/2'));
  let server: HttpServer | undefined;
  const start = async (tls?: HttpTls): Promise<string> => {
    const options = { listen: '0', routes: [hello], ...(tls === undefined ? undefined : { tls }) };
    server = await HttpServer.start({ ...options, onHttp2: (socket) => void http2.emit('connection', socket) });
    return server.url;
  };
  afterEach(async () => {
    await server?.close();
    server = undefined;
  });

  async function sendRequest(session: ClientHttp2Session): Promise<string> {
    try {
      return await text(session.request({ ':path': '/hello' }));
    } finally {
      session.close();
      await once(session, 'close');
    }
  }

  it('share the port with those of HTTP/1', async () => {
    const url = await start();
    expect(await sendRequest(connectHttp2(url))).to.equal('hello by HTTP/2');
    expect(await (await fetch(`${url}/hello`)).text()).to.equal('hello by HTTP/1');
  });

  it('are detected by ALPN with TLS', async () => {
    const authority = new Authority('ours');
    const { cert, key } = authority.issue('node');
    const url = (await start({ cert, key })).replace('127.0.0.1', 'localhost');
    expect(await sendRequest(connectHttp2(url, { ca: authority.cert }))).to.equal('hello by HTTP/2');
    const [response] = (await once(
      request(`${url}/hello`, { ca: authority.cert, agent: false }).end(),
      'response',
    )) as [IncomingMessage];
    expect(await text(response)).to.equal('hello by HTTP/1');
  });

  it('are detected by their first bytes, however these are split', async () => {
    const url = await start();
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    await once(socket, 'connect');
    socket.setNoDelay(true);
    for (const letter of 'PUT /hello HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n') {
      await new Promise((resolve) => socket.write(letter, resolve));
    }
    expect(await text(socket)).to.match(/^HTTP\/1.1 405 /);
  });
});

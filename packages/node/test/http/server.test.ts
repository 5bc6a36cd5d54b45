import { once } from 'node:events';
import { request as httpsRequest } from 'node:https';
import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { HttpError, HttpServer, type HttpServerOptions, jsonHttpResponse, type Route } from '../../src/index.js';
import { listenAddress } from '../../src/http/address.js';

const echo: Route = {
  method: 'POST',
  path: '/locks/:name',
  maxBodyBytes: 10,
  handle: ({ parameters, body, query }) =>
    jsonHttpResponse({ name: parameters['name'], body: Buffer.from(body).toString(), wait: query.get('wait') }, 201),
};
const hello: Route = { method: 'GET', path: '/hello', handle: () => ({ status: 200, body: 'hello' }) };

function deferred(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

describe('the HTTP server', () => {
  let server: HttpServer | undefined;
  const start = async (routes: readonly Route[], options: Partial<HttpServerOptions> = {}): Promise<string> => {
    server = await HttpServer.start({ listen: '0', routes, ...options });
    return server.url;
  };
  afterEach(async () => {
    await server?.close();
    server = undefined;
  });

  /** Sends raw bytes and returns the raw response. */
  async function raw(url: string, bytes: string): Promise<string> {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    let reply = '';
    socket.on('data', (piece) => (reply += String(piece)));
    // Some tests expect the connection to be reset.
    socket.on('error', () => undefined);
    socket.write(bytes);
    await new Promise((resolve) => socket.once('close', resolve));
    return reply;
  }

  it('serves routes with parameters, query, body and JSON, and HEAD as GET without a body', async () => {
    const url = await start([echo, hello]);
    const posted = await fetch(`${url}/locks/a%2Fb?wait=5`, { method: 'POST', body: 'x=1' });
    expect(posted.status).to.equal(201);
    expect(posted.headers.get('content-type')).to.equal('application/json');
    expect(await posted.json()).to.deep.equal({ name: 'a/b', body: 'x=1', wait: '5' });
    expect(await (await fetch(`${url}/hello`)).text()).to.equal('hello');
    const head = await fetch(`${url}/hello`, { method: 'HEAD' });
    expect([head.status, head.headers.get('content-length'), await head.text()]).to.deep.equal([200, '5', '']);
  });

  it('prefers a literal segment to a parameter, and refuses two routes for the same requests', async () => {
    const any: Route = { method: 'GET', path: '/:what', handle: () => ({ status: 200, body: 'any' }) };
    const url = await start([any, hello]);
    expect(await (await fetch(`${url}/hello`)).text()).to.equal('hello');
    expect(await (await fetch(`${url}/other`)).text()).to.equal('any');
    expect((await fetch(`${url}/`)).status).to.equal(404);
    const twice = { ...any, path: '/:other' };
    await HttpServer.start({ listen: '0', routes: [any, twice] }).then(
      () => expect.fail('it started'),
      (error: unknown) => expect(error).to.be.instanceOf(InvalidArgumentError),
    );
  });

  it('responds with 404, with 405 and the allowed methods, and with 400 for an invalid path', async () => {
    const url = await start([echo, hello]);
    expect((await fetch(`${url}/nothing`)).status).to.equal(404);
    const wrong = await fetch(`${url}/hello`, { method: 'DELETE' });
    expect([wrong.status, wrong.headers.get('allow')]).to.deep.equal([405, 'GET, HEAD']);
    expect((await fetch(`${url}/%zz`)).status).to.equal(400);
    expect(await raw(url, 'GET http://elsewhere/ HTTP/1.1\r\nhost: x\r\n\r\n')).to.match(/^HTTP\/1\.1 400 /);
  });

  it('stops reading a body at the limit of its route, and reads none if the route accepts none', async () => {
    const url = await start([echo, hello]);
    expect((await fetch(`${url}/locks/a`, { method: 'POST', body: 'x'.repeat(10) })).status).to.equal(201);
    const long = await fetch(`${url}/locks/a`, { method: 'POST', body: 'x'.repeat(11) });
    expect([long.status, long.headers.get('connection')]).to.deep.equal([413, 'close']);
    const head = 'POST /locks/a HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n\r\n';
    // The end of the body never comes.
    expect(await raw(url, `${head}6\r\nxxxxxx\r\n6\r\nxxxxxx\r\n`)).to.match(/^HTTP\/1\.1 413 /);
    expect(await raw(url, 'GET /hello HTTP/1.1\r\nhost: x\r\ncontent-length: 5\r\n\r\n')).to.match(/^HTTP\/1\.1 413 /);
  });

  it('bounds headers and connections', async () => {
    const url = await start([hello], { maxConnections: 2 });
    const idle = [1, 2].map(() => connect(Number(new URL(url).port), '127.0.0.1'));
    await Promise.all(idle.map((socket) => once(socket, 'connect')));
    // The third connection is closed before its request is read.
    expect(await raw(url, 'GET /hello HTTP/1.1\r\nhost: x\r\n\r\n')).to.equal('');
    for (const socket of idle) socket.destroy();
    await until(
      () =>
        fetch(`${url}/hello`, { headers: { connection: 'close' } }).then(
          ({ ok }) => ok,
          () => false,
        ),
      'there is capacity again',
    );
    const huge = await raw(url, `GET /hello HTTP/1.1\r\nhost: x\r\nfiller: ${'x'.repeat(20_000)}\r\n\r\n`);
    expect(huge).to.match(/^HTTP\/1\.1 431 /);
  });

  it('sends an HttpError to the client, and hides the details of other errors', async () => {
    const errors: unknown[] = [];
    const fault = new Error('password=hunter2');
    const url = await start(
      [
        {
          ...hello,
          path: '/conflict',
          handle: () => Promise.reject(new HttpError(409, 'taken', { 'retry-after': '1' })),
        },
        {
          ...hello,
          path: '/fault',
          handle: () => {
            throw fault;
          },
        },
      ],
      { onError: (error) => errors.push(error) },
    );
    const conflict = await fetch(`${url}/conflict`);
    expect([conflict.status, conflict.headers.get('retry-after'), await conflict.text()]).to.deep.equal([
      409,
      '1',
      'taken\n',
    ]);
    const failed = await fetch(`${url}/fault`);
    expect([failed.status, await failed.text()]).to.deep.equal([500, 'internal error\n']);
    expect(errors).to.deep.equal([fault]);
  });

  it('aborts the signal of a route on timeout, and when the client disconnects', async () => {
    const ended: string[] = [];
    const leaving = new AbortController();
    const waiting = (path: string, timeout: number): Route => ({
      ...hello,
      path,
      timeout,
      handle: ({ signal }) =>
        new Promise((resolve) => {
          signal.addEventListener('abort', () => {
            ended.push(path);
            resolve({ status: 200, body: 'late' });
          });
          if (path === '/long') leaving.abort();
        }),
    });
    const url = await start([waiting('/slow', 20), waiting('/long', 60_000)]);
    expect((await fetch(`${url}/slow`)).status).to.equal(503);
    const left = fetch(`${url}/long`, { signal: leaving.signal }).catch((error: unknown) => error);
    expect(await left).to.have.property('name', 'AbortError');
    await until(() => ended.includes('/slow') && ended.includes('/long'), 'both know');
  });

  it('ends pending requests and stops listening when it closes', async () => {
    let isRequested = false;
    const url = await start([
      {
        ...hello,
        timeout: 60_000,
        handle: ({ signal }) =>
          new Promise((resolve) => {
            isRequested = true;
            signal.addEventListener('abort', () => {
              resolve({ status: 503, body: 'closing' });
            });
          }),
      },
    ]);
    const silent = connect(Number(new URL(url).port), '127.0.0.1');
    const pending = fetch(`${url}/hello`);
    await until(() => isRequested, 'the request arrives');
    await server?.close();
    silent.destroy();
    expect((await pending).status).to.equal(503);
    await fetch(`${url}/hello`).then(
      () => expect.fail('it responded'),
      (error: unknown) => expect(error).to.be.instanceOf(TypeError),
    );
  });

  it('listens on the loopback interface by default', () => {
    expect(listenAddress('9464')).to.deep.equal({ host: '127.0.0.1', port: 9464 });
    expect(listenAddress('0.0.0.0:9464')).to.deep.equal({ host: '0.0.0.0', port: 9464 });
    expect(listenAddress('[::1]:80')).to.deep.equal({ host: '::1', port: 80 });
    for (const wrong of ['', 'x', ':1', 'a b:1', '127.0.0.1:', '127.0.0.1:65536', '::1:80'])
      expect(() => listenAddress(wrong), wrong).to.throw(InvalidArgumentError);
  });

  it('reports an address that it cannot listen on', async () => {
    const url = await start([hello]);
    await HttpServer.start({ listen: new URL(url).port, routes: [hello] }).then(
      () => expect.fail('it started'),
      (error: unknown) => {
        expect(String(error)).to.match(/cannot listen on \d+: .*EADDRINUSE/);
        // This condition is temporary, so starting the node can be retried.
        expect(error).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied' });
      },
    );
  });

  it('streams a response until the client disconnects', async () => {
    const gone = deferred();
    const url = await start([
      {
        ...hello,
        handle: () => ({
          status: 200,
          body: 'first\n',
          stream: (to) => {
            to.write('second\n');
            to.once('close', () => gone.resolve());
          },
        }),
      },
    ]);
    const left = new AbortController();
    const response = await fetch(`${url}/hello`, { signal: left.signal });
    let seen = '';
    const reader = response.body?.getReader();
    while (!seen.includes('second')) seen += Buffer.from((await reader?.read())?.value ?? []).toString();
    expect(seen).to.equal('first\nsecond\n');
    left.abort();
    await gone.promise;
  });

  describe('over TLS', () => {
    const authority = new Authority('ours');
    const own = authority.issue('server');
    const sendRequest = (
      url: string,
      tls: { readonly cert?: string; readonly key?: string } = {},
      ca = authority.cert,
    ): Promise<string> =>
      new Promise((resolve, reject) => {
        const pending = httpsRequest(`${url}/hello`, { ca, ...tls, agent: false }, (response) => {
          let body = '';
          response.on('data', (piece) => (body += String(piece)));
          response.on('end', () => resolve(body));
        });
        pending.once('error', reject);
        pending.end();
      });
    const whoami: Route = {
      ...hello,
      handle: ({ certificate }) => ({ status: 200, body: String(certificate?.subject.CN) }),
    };

    it('serves clients that trust it, and renews its certificate', async () => {
      const url = await start([whoami], { tls: own });
      expect(url).to.match(/^https:/);
      expect(await sendRequest(url)).to.equal('undefined');
      const other = new Authority('another');
      server?.renewTls(other.issue('server'));
      expect(await sendRequest(url, {}, other.cert)).to.equal('undefined');
      await sendRequest(url).then(
        () => expect.fail('the old one is gone'),
        () => undefined,
      );
    });

    it("drains a connection before the client's certificate expires, and then ends it", async () => {
      let drain: AbortSignal | undefined;
      const url = await start([], {
        tls: { ...own, ca: authority.cert, requireCertificate: true },
        onHttp2: (_socket, signal) => (drain = signal),
      });
      const tls = { ...authority.issue('caller', 3 / 86_400), ca: authority.cert, ALPNProtocols: ['h2'] };
      await once(connectTls(Number(new URL(url).port), '127.0.0.1', tls).resume(), 'close');
      expect(drain?.aborted).to.equal(true);
    });

    it('drains a connection whose handshake was in progress at a renewal', async () => {
      let drain: AbortSignal | undefined;
      const url = await start([whoami], { tls: own, onHttp2: (_socket, signal) => (drain = signal) });
      const socket = connect(Number(new URL(url).port), '127.0.0.1');
      await once(socket, 'connect');
      // The server accepts connections in order, so it has the first one too.
      await sendRequest(url);
      server?.renewTls(new Authority('another').issue('server'));
      const secured = connectTls({ socket, host: '127.0.0.1', ca: authority.cert, ALPNProtocols: ['h2'] });
      await once(secured, 'secureConnect');
      await until(() => drain?.aborted === true, 'it is drained').finally(() => secured.destroy());
    });

    it('requires client certificates from its CA, and identifies the client', async () => {
      const url = await start([whoami], { tls: { ...own, ca: authority.cert, requireCertificate: true } });
      expect(await sendRequest(url, authority.issue('caller'))).to.equal('caller');
      for (const wrong of [{}, new Authority('another').issue('caller')])
        await sendRequest(url, wrong).then(
          () => expect.fail('it responded'),
          () => undefined,
        );
    });

    it('refuses invalid options', async () => {
      for (const tls of [
        { ...own, requireCertificate: true },
        { ...own, cert: 'none' },
        { ...own, key: authority.issueRsa('other').key },
      ])
        await HttpServer.start({ listen: '0', routes: [hello], tls }).then(
          () => expect.fail('it started'),
          (error: unknown) => expect(error).to.be.instanceOf(InvalidArgumentError),
        );
    });
  });
});

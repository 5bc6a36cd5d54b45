import { InvalidArgumentError } from '@lolraft/raft-core';
import { Authority, type Certificate } from '@lolraft/raft-testkit/certificates';
import { freePort, until } from '@lolraft/tool-process-kit';
import { InsecurePortError } from '@lolraft/transport-kit/internal';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type RequestListener, type Server } from 'node:http';
import * as https from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { WebSocket, WebSocketServer } from 'ws';
import { type ClientTlsOptions, WsClientTransport, WsTransport, type WsTransportOptions } from '../src/index.js';
import { Node } from './support/node.js';
import { queryRequest, Raw } from './support/raw.js';

const echo: RequestListener = (message, response) => void message.pipe(response);
const failureOf = (work: Promise<unknown>): Promise<string> => work.then(() => 'none', String);

async function post(port: number, path: string, headers = {}): Promise<string> {
  const sent = request({ host: '127.0.0.1', port, path, headers, method: 'POST', agent: false }).end('web');
  return text((await once(sent, 'response'))[0] as IncomingMessage);
}

describe("a transport on its user's server", () => {
  const cleanups: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });

  async function listening<T extends Server>(server: T, port = 0): Promise<T> {
    cleanups.push(() => server.close().closeAllConnections());
    await once(server.listen(port, '127.0.0.1'), 'listening');
    return server;
  }

  async function start(options: WsTransportOptions): Promise<Node> {
    const node = await Node.start('a', options);
    cleanups.push(() => node.close());
    return node;
  }

  async function call({ address }: Node, tls: ClientTlsOptions = {}): Promise<string> {
    const connection = await new WsClientTransport({ tls }).connect(address);
    cleanups.push(() => connection.close());
    return (await connection.call(queryRequest())).type;
  }

  it('leaves all requests to the user, also those that offer another upgrade', async () => {
    const node = await start({ server: await listening(createServer(echo)) });
    expect(await call(node)).to.equal('query');
    for (const path of ['/', '/lol'])
      for (const headers of [{}, { connection: 'Upgrade', upgrade: 'h2c' }])
        expect(await post(node.port, path, headers)).to.equal('web');
    expect(node.refused).to.deep.equal([]);
  });

  it('starts before the server listens', async () => {
    const [server, port] = [createServer(echo), await freePort()];
    const node = await start({ server, advertise: `ws://127.0.0.1:${port}` });
    await listening(server, port);
    expect(await call(node)).to.equal('query');
  });

  it('warns if the server does not listen', async () => {
    const advertise = `ws://127.0.0.1:${await freePort()}`;
    const node = await start({ server: createServer(echo), advertise, timings: { handshakeTimeout: 40 } });
    await until(() => node.refused.length > 0, 'the warning');
    expect(node.refused).to.deep.equal(['`server` does not listen: call its `listen`']);
  });

  it('works beside a WebSocket endpoint that refuses other paths, and closes only its own connections', async () => {
    const server = await listening(createServer(echo));
    new WebSocketServer({ server, path: '/chat' }).on('connection', (ws) => ws.on('message', (data) => ws.send(data)));
    const node = await start({ server });
    const chat = new WebSocket(`${node.address}/chat`);
    cleanups.push(() => chat.terminate());
    await once(chat, 'open');
    expect(await call(node)).to.equal('query');
    const pending = await Raw.open(node.address);
    await node.close();
    await pending.closed;
    chat.send('hello');
    expect(String((await once(chat, 'message'))[0])).to.equal('hello');
    expect([await post(node.port, '/'), Object.hasOwn(server, 'emit')]).to.deep.equal(['web', false]);
    expect(await call(await start({ server }))).to.equal('query');
  });

  it('checks origins, and limits clients and pending connections', async () => {
    const limits = { maxConnections: 1, maxPendingConnections: 1 };
    const node = await start({ server: await listening(createServer(echo)), limits });
    expect(await failureOf(Raw.open(node.address, { origin: 'http://localhost' }))).to.include('403');
    const pending = await Raw.open(node.address);
    await call(node);
    await pending.closed;
    expect(node.refused).to.include('too many connections with a pending handshake');
    expect(await failureOf(call(node))).to.include('too many connections');
    expect(await post(node.port, '/')).to.equal('web');
  });

  it('ends a late handshake, but no idle connection of the user', async () => {
    const node = await start({ server: await listening(createServer(echo)), timings: { handshakeTimeout: 40 } });
    const idle = connect(node.port, '127.0.0.1');
    await once(idle, 'connect');
    await (await Raw.open(node.address)).closed;
    expect(node.refused).to.deep.equal(['the handshake took too long']);
    idle.write('GET / HTTP/1.0\r\n\r\n');
    expect(await text(idle)).to.include('200 OK');
  });

  /** Makes the server's sockets seem to come from another machine. */
  function fromAfar<T extends Server>(server: T): T {
    const event = server instanceof https.Server ? 'secureConnection' : 'connection';
    server.prependListener(event, (socket) => Object.defineProperty(socket, 'remoteAddress', { value: '192.0.2.1' }));
    return server;
  }

  it('refuses remote sockets if it advertises loopback, unless it is insecure', async () => {
    const server = await listening(fromAfar(createServer(echo)));
    const node = await start({ server });
    expect(await failureOf(call(node))).to.include('403');
    expect(node.refused.join()).to.include('beyond loopback (192.0.2.1)');
    expect(await post(node.port, '/')).to.equal('web');
    await node.close();
    expect(await call(await start({ server, insecure: true }))).to.equal('query');
  });

  it('refuses the callers of a proxy before its server', async () => {
    const node = await start({ server: await listening(createServer(echo)) });
    expect(await failureOf(Raw.open(node.address, { headers: { 'X-Forwarded-For': '192.0.2.1' } }))).to.include('403');
  });

  it('refuses to advertise an address beyond loopback without TLS', () => {
    const server = createServer();
    expect(() => new WsTransport({ server, advertise: 'ws://n1.example' })).to.throw(InsecurePortError);
    server.address = () => ({ address: '::', family: 'IPv6', port: 80 });
    expect(() => new WsTransport({ server })).to.throw(InvalidArgumentError, 'every interface');
  });

  it('refuses a second transport, and keeps the first', async () => {
    const server = await listening(createServer());
    const node = await start({ server });
    expect(await failureOf(start({ server }))).to.include('has a transport already');
    expect(await call(node)).to.equal('query');
  });

  const authority = new Authority('cluster');
  const other = new Authority('customers');
  const tls = { ...authority.issue('a'), ca: authority.cert };
  const secure = (options: https.ServerOptions = {}): https.Server =>
    https.createServer(
      { ...tls, ca: [tls.ca, other.cert], requestCert: true, rejectUnauthorized: false, ...options },
      echo,
    );

  it('demands a certificate of remote sockets if it has no access policy', async () => {
    const node = await start({ server: await listening(fromAfar(secure())), tls });
    expect(await failureOf(call(node, { ca: tls.ca }))).to.include('403');
    expect(await failureOf(call(node, { ca: tls.ca, ...other.issueFor('orders') }))).to.include('403');
    expect(await call(node, { ca: tls.ca, ...authority.issueFor('orders') })).to.equal('query');
  });

  it('refuses a server that cannot support its options', () => {
    const cases: [WsTransportOptions, string][] = [
      [{ server: echo as never }, 'must be a server'],
      [{ server: createServer(), listen: 0 }, '`listen`'],
      [{ server: createServer() }, '`advertise`'],
      [{ server: Object.assign(createServer(), { address: () => 'web.sock' }) }, 'TCP'],
      [{ server: createServer(), tls }, 'node:https'],
      [{ server: secure() }, 'needs `tls`'],
      [{ server: secure(), tls: authority.issue('a') }, 'needs `tls.ca`'],
      [{ server: secure({ requestCert: false }), tls }, 'requestCert'],
      [{ server: secure({ ca: other.cert }), tls }, 'does not trust'],
    ];
    for (const [options, message] of cases)
      expect(() => new WsTransport(options)).to.throw(InvalidArgumentError, message);
  });

  async function admits(node: Node, id: string, certificate?: Certificate): Promise<boolean> {
    const raw = await Raw.peer(node.address, id, { ...certificate, ca: tls.ca });
    await until(() => raw.received.length > 0, 'the node has replied');
    return node.ups.some((peer) => peer.node === id);
  }

  it('admits only peers of its own authority, although the server trusts more', async () => {
    const node = await start({ server: await listening(secure()), tls });
    const through = (root: Authority, id: string): Certificate => {
      const intermediate = new Authority('intermediate', 1, root);
      const { cert, key } = intermediate.issue(id);
      return { cert: cert + intermediate.cert, key };
    };
    for (const certificate of [undefined, other.issue('b'), through(other, 'b'), authority.issue('c')])
      expect(await admits(node, 'b', certificate)).to.equal(false);
    expect(await admits(node, 'b', authority.issue('b'))).to.equal(true);
    expect(await admits(node, 'c', through(authority, 'c'))).to.equal(true);
    node.transport.reload({ tls: { ...tls, ca: other.cert } });
    expect(await admits(node, 'd', authority.issue('d'))).to.equal(false);
    expect(await admits(node, 'd', other.issue('d'))).to.equal(true);
  });

  it('renews the certificate of the server, unless that has its own', async () => {
    const next = new Authority('next');
    for (const own of [undefined, authority.issue('a')]) {
      const node = await start({ server: await listening(secure({ ...own })), tls });
      node.transport.reload({ tls: { ...next.issue('a'), ca: next.cert } });
      expect(await call(node, { ca: (own ? authority : next).cert })).to.equal('query');
      expect(node.refused.join().includes('`server` keeps its own'), 'a warning').to.equal(own !== undefined);
    }
  });

  async function servedBy(server: Server, sigalgs?: string): Promise<string> {
    const socket = connectTls({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, ca: tls.ca, sigalgs });
    cleanups.push(() => socket.destroy());
    await once(socket, 'secureConnect');
    return String(socket.getPeerX509Certificate());
  }

  it('renews the certificate of the server also before the start, and after an earlier transport', async () => {
    const server = await listening(secure());
    for (const next of [authority.issue('a'), authority.issue('a')]) {
      new WsTransport({ server, tls }).reload({ tls: { ...tls, ...next } });
      expect(await servedBy(server)).to.equal(next.cert);
    }
  });

  it('renews the certificate of the server after a renewal between two transports', async () => {
    const server = await listening(secure());
    await (await start({ server, tls })).close();
    const renewed = { ...tls, ...authority.issue('a') };
    new WsTransport({ server, tls: renewed }).reload({ tls: renewed });
    expect(await servedBy(server)).to.equal(renewed.cert);
  });

  it('renews a certificate of the node that the user has given to the server', async () => {
    const server = await listening(secure(authority.issue('web')));
    const transport = new WsTransport({ server, tls });
    server.setSecureContext(tls);
    const next = authority.issue('a');
    transport.reload({ tls: { ...tls, ...next } });
    expect(await servedBy(server)).to.equal(next.cert);
  });

  it("keeps the server's certificate until the next one has its key, also with another algorithm", async () => {
    const server = await listening(secure());
    const transport = new WsTransport({ server, tls });
    const next = authority.issueRsa('a');
    expect(() => transport.reload({ tls: { ...tls, cert: next.cert } })).to.throw(InvalidArgumentError);
    expect(await servedBy(server)).to.equal(tls.cert);
    transport.reload({ tls: { ...tls, ...next } });
    expect(await servedBy(server)).to.equal(next.cert);
  });

  it('leaves the server alone at a reload that changes nothing', async () => {
    const server = await listening(secure());
    server.setSecureContext = () => expect.fail('the server was changed');
    new WsTransport({ server, tls }).reload({ tls: { ...tls, cert: Buffer.from(tls.cert) } });
    expect(await servedBy(server)).to.equal(tls.cert);
  });

  it("keeps the server's authorities in OpenSSL's trusted form at a renewal", async () => {
    const ca = [tls.ca, other.cert.replaceAll('CERTIFICATE', 'TRUSTED CERTIFICATE')];
    const server = await listening(secure({ ca }));
    new WsTransport({ server, tls }).reload({ tls: { ...tls, ...authority.issue('a') } });
    const { port } = server.address() as AddressInfo;
    const socket = connectTls({ host: '127.0.0.1', port, ca: tls.ca, ...other.issueFor('alice') });
    cleanups.push(() => socket.destroy());
    expect((await once(server, 'secureConnection'))[0]).to.include({ authorized: true });
  });

  it("keeps the server's certificate for another algorithm at each renewal", async () => {
    const rsa = authority.issueRsa('web');
    for (const key of [
      [rsa.key, tls.key],
      [tls.key, rsa.key],
      [rsa.key, `${tls.key}\n`],
    ]) {
      const server = await listening(secure({ cert: [rsa.cert, tls.cert], key }));
      const node = await start({ server, tls });
      for (const next of [authority.issue('a'), authority.issue('a')]) {
        node.transport.reload({ tls: { ...tls, ...next } });
        const served = [await servedBy(server, 'RSA-PSS+SHA256'), await servedBy(server, 'ECDSA+SHA256')];
        expect(served).to.deep.equal([rsa.cert, next.cert]);
      }
    }
  });

  it("keeps the server's present ticket keys at a renewal", async () => {
    const server = await listening(secure({ ticketKeys: Buffer.alloc(48, 1) }));
    const node = await start({ server, tls });
    const rotated = Buffer.alloc(48, 2);
    server.setTicketKeys(rotated);
    node.transport.reload({ tls: { ...tls, ...authority.issue('a') } });
    expect(server.getTicketKeys()).to.deep.equal(rotated);
  });

  it('counts as unavailable while a proxy responds with 502', async () => {
    for (const [status, name] of [
      [502, 'UnavailableError'],
      [404, 'ProtocolError'],
    ] as const) {
      const port = await freePort();
      await listening(
        createServer((_, response) => response.writeHead(status).end()),
        port,
      );
      expect(await failureOf(new WsClientTransport().connect(`ws://127.0.0.1:${port}`))).to.include(name);
    }
  });

  it('tells its authority from another of the same name', async () => {
    const server = await listening(secure());
    const node = await start({ server, tls });
    const namesake = new Authority('cluster');
    server.setSecureContext({ ...authority.issue('a'), ca: namesake.cert });
    expect(await admits(node, 'b', namesake.issue('b'))).to.equal(false);
  });

  it('can require certificates of all its clients, while the server requires none', async () => {
    const node = await start({ server: await listening(secure()), tls: { ...tls, require: 'everybody' } });
    for (const certificate of [undefined, other.issueFor('alice')])
      expect(await failureOf(Raw.open(node.address, { ...certificate, ca: tls.ca }))).to.include('403');
    expect(await call(node, { ...authority.issueFor('alice'), ca: tls.ca })).to.equal('query');
  });
});

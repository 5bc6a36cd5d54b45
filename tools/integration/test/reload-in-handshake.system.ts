import { X509Certificate } from 'node:crypto';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { createServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { nodeId } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { freePort, until } from '@lolraft/tool-process-kit';
import { type TlsOptions, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { MountedTransport } from './security/mounted-transport.js';
import { RecordingNode } from './security/recording-node.js';
import { TRANSPORTS, type TransportUnderTest } from './security/transports.js';

const [WS, GRPC] = TRANSPORTS as [TransportUnderTest, TransportUnderTest];
const MOUNTED: TransportUnderTest = {
  ...WS,
  name: "WebSockets on the user's server",
  node: (options) => new MountedTransport(options, 0),
};
const serialOf = ({ cert }: TlsOptions) => new X509Certificate(cert).serialNumber;

describe('a reload during a handshake', () => {
  const authority = new Authority('ours');
  const tlsOf = (id: string) => ({ ...authority.issue(id), ca: authority.cert });
  const cleanups: (() => unknown)[] = [];
  afterEach(() => Promise.all(cleanups.splice(0).map((each) => each())));

  async function start(adapter: TransportUnderTest, id: string, tls: TlsOptions) {
    const node = await RecordingNode.start(adapter, id, { tls, listen: await freePort() });
    cleanups.push(() => node.transport.close());
    return node;
  }

  /** Acts when the node has accepted a TCP connection, before it reads a byte of that. */
  function atAccept({ port }: RecordingNode, action: () => void): void {
    const listener = (message: unknown) => (message as { socket: Socket }).socket.localPort === port && action();
    subscribe('net.server.socket', listener);
    cleanups.push(() => unsubscribe('net.server.socket', listener));
  }

  /** Waits for a client's second try to replace its connection, which comes after every first try of the node. */
  async function awaitLongestPause(adapter: TransportUnderTest, node: RecordingNode): Promise<void> {
    const client = adapter.client(tlsOf('c'));
    const connection = await client.connect(node.address);
    cleanups.push(() => connection.close());
    let tries = 0;
    atAccept(node, () => tries++);
    client.reload({ ...tlsOf('c'), ca: new Authority('other').cert });
    await until(() => tries > 1, 'the client has tried twice');
  }

  for (const adapter of [WS, MOUNTED, GRPC])
    for (const direction of ['outgoing', 'incoming'])
      it(`replaces an ${direction} connection of a peer over ${adapter.name}`, async () => {
        const [previous, next] = [tlsOf('a'), tlsOf('a')];
        const seen = new Set<string>();
        const a = await start(adapter, 'a', previous);
        const b = await start(adapter, 'b', {
          ...tlsOf('b'),
          authorizePeer: (_peer, { serialNumber }) => void seen.add(serialNumber),
        });
        const [dialler, listener] = direction === 'outgoing' ? [a, b] : [b, a];
        atAccept(listener, () => a.transport.reload({ tls: next }));
        dialler.reach(listener);
        await until(() => listener.up.has(dialler.id), 'the peers are connected');
        listener.reach(dialler);

        await until(() => seen.has(serialOf(next)), 'the peer has seen the new certificate');
        expect([...seen]).to.deep.equal([previous, next].map(serialOf));
      });

  for (const adapter of [WS, MOUNTED, GRPC])
    it(`keeps a connection that was accepted afterwards over ${adapter.name}`, async () => {
      const seen: string[] = [];
      const a = await start(adapter, 'a', tlsOf('a'));
      const b = await start(adapter, 'b', {
        ...tlsOf('b'),
        authorizePeer: (_peer, { serialNumber }) => void seen.push(serialNumber),
      });
      const next = tlsOf('a');
      a.transport.reload({ tls: next });
      b.reach(a);
      await until(() => a.up.has(b.id), 'the peers are connected');
      a.reach(b);
      await awaitLongestPause(adapter, a);
      expect(seen).to.deep.equal([serialOf(next)]);
    });

  it("replaces a connection that the user's server has accepted before the start", async () => {
    const [previous, next] = [tlsOf('a'), tlsOf('a')];
    const seen = new Set<string>();
    const b = await start(WS, 'b', {
      ...tlsOf('b'),
      authorizePeer: (_peer, { serialNumber }) => void seen.add(serialNumber),
    });
    const server = createServer({ ...previous, requestCert: true, rejectUnauthorized: false });
    cleanups.push(() => server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const transport = new WsTransport({ server, tls: previous });
    b.transport.setPeers(new Map([[nodeId('a'), `wss://127.0.0.1:${(server.address() as AddressInfo).port}`]]));
    await once(server, 'connection');
    transport.reload({ tls: next });
    const a = await RecordingNode.start({ ...WS, node: () => transport }, 'a');
    cleanups.push(() => transport.close());
    await until(() => a.up.has(b.id), 'the peers are connected');
    a.reach(b);

    await until(() => seen.has(serialOf(next)), 'the peer has seen the new certificate');
    expect([...seen]).to.deep.equal([previous, next].map(serialOf));
  });

  it('replaces the connection of a peer only once', async () => {
    const seen: string[] = [];
    const a = await start(WS, 'a', tlsOf('a'));
    const b = await start(WS, 'b', {
      ...tlsOf('b'),
      authorizePeer: (_peer, { serialNumber }) => void seen.push(serialNumber),
    });
    const next = tlsOf('a');
    atAccept(b, () => a.transport.reload({ tls: next }));
    a.reach(b);
    await until(() => seen.length > 1, 'it is replaced');
    await awaitLongestPause(WS, a);
    expect(seen).to.have.length(2);
  });

  it('drains the connection of a plain gRPC client', async () => {
    const [previous, next] = [tlsOf('a'), tlsOf('a')];
    const a = await start(GRPC, 'a', previous);
    atAccept(a, () => a.transport.reload({ tls: next }));
    const session = connect(`https://127.0.0.1:${a.port}`, tlsOf('c'));
    cleanups.push(() => session.destroy());
    let isDrained = false;
    session.on('goaway', () => (isDrained = true));
    const [, socket] = await once(session, 'connect');
    expect(socket.getPeerCertificate().serialNumber).to.equal(serialOf(previous));
    const headers = { ':method': 'POST', ':path': '/grpc.health.v1.Health/Check', 'content-type': 'application/grpc' };
    session.request(headers).end(Buffer.alloc(5)).resume();
    await until(() => isDrained, 'the node has sent GOAWAY');
  });
});

import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { once } from 'node:events';
import { type ClientHttp2Session, connect, createServer, type Http2Stream, type ServerHttp2Stream } from 'node:http2';
import { type AddressInfo, createConnection } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import type { GrpcTransportOptions } from '../src/index.js';
import { CONNECT } from '../src/methods.js';
import { ReceiveWindow } from '../src/serve/receive-window.js';
import { MIN_WINDOW, resolveSettings } from '../src/settings.js';
import { Node } from './support/node.js';

const MIB = 2 ** 20;

describe('HTTP/2 connections of a node', () => {
  const cleanups: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });
  // Streams and sessions are cut off when their test ends.
  const ignore = (): void => undefined;

  async function start(id: string, options: GrpcTransportOptions): Promise<Node> {
    const node = await Node.start(id, { reflection: false, ...options });
    cleanups.push(() => node.close());
    return node;
  }

  function dial(port: number, options = {}): ClientHttp2Session {
    const session = connect(`http://127.0.0.1:${port}`, { maxSessionMemory: 1_000, ...options }).on('error', ignore);
    cleanups.push(() => session.destroy());
    return session;
  }

  async function serve(onStream: (stream: Http2Stream) => void): Promise<number> {
    const server = createServer().on('stream', (stream) => onStream(stream.on('error', ignore)));
    cleanups.push(() => server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  const open = (session: ClientHttp2Session, path = '/'): Http2Stream =>
    session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' }).on('error', ignore);

  const hasWindows = (session: Http2Stream['session'], bytes: number): boolean =>
    session?.remoteSettings.initialWindowSize === bytes && (session.state.remoteWindowSize ?? 0) > bytes / 2;

  for (const [title, options, ofClient, ofPeer] of [
    ['by default', {}, 4 * MIB, 1024 * MIB],
    ['of `windowBytes`', { windowBytes: 300_000 }, 300_000, 300_000],
  ] as const)
    it(`give clients, and admitted peers in both directions, the windows ${title}`, async () => {
      const [a, b] = [await start('a', options), await start('b', options)];
      const [client, relay] = [dial(a.port), dial(a.port)];
      open(client, '/lol.v1.Raft/Write');
      const toA = open(relay, CONNECT.path);
      await until(() => hasWindows(client, ofClient) && hasWindows(relay, ofClient), 'both have those of a client');
      let fromB: Http2Stream | undefined;
      const port = await serve((stream) => (fromB ??= stream).pipe(toA).pipe(stream));
      b.setPeers(['a', `grpc://127.0.0.1:${port}`]);
      await until(() => fromB !== undefined, 'b has dialled');
      (fromB as ServerHttp2Stream).respond({ 'content-type': 'application/grpc' });
      await until(
        () => a.up.size > 0 && hasWindows(relay, ofPeer) && hasWindows(fromB?.session, ofPeer),
        'b is admitted',
      );
    });

  /** A client writes a full window to each of 24 streams, none of which is read. */
  async function fill({ budget = Infinity, ignoresSettings = false }) {
    const seen = { bytes: 0, peak: 0, overruns: 0, streams: [] as Http2Stream[] };
    const account = {
      allows: () => seen.bytes < budget,
      add: (bytes: number) => (seen.peak = Math.max(seen.peak, (seen.bytes += bytes))),
    };
    const settings = resolveSettings({ windowBytes: MIB, maxStreams: 25 });
    const deps = { settings, memory: { openAccount: () => account }, onOverrun: () => seen.overruns++ };
    let window: ReceiveWindow | undefined;
    const port = await serve((stream) => {
      (window ??= new ReceiveWindow(stream.session!, deps)).add(stream.pause());
      if (ignoresSettings) stream.session!.settings = ignore;
      seen.streams.push(stream);
    });
    const session = dial(port);
    open(session);
    await until(() => hasWindows(session, MIB), 'the window is wide');
    for (let i = 0; i < 24; i++) open(session).end(Buffer.alloc(budget === Infinity ? MIB : 50_000));
    return { seen, session, window: window! };
  }

  it('count the bytes of paused streams, and shrink the window until those are read', async () => {
    const { seen, session, window } = await fill({});
    await until(() => hasWindows(session, MIN_WINDOW) && seen.streams.length === 25, 'the window has shrunk');
    window.tick();
    await new Promise((resolve) => session.ping(resolve));
    expect(hasWindows(session, MIN_WINDOW)).to.equal(true);
    expect(seen.peak).to.be.within(2 * MIB, 3 * MIB + 25 * MIN_WINDOW);
    await Promise.all(seen.streams.slice(1).map((stream) => once(stream.resume(), 'end')));
    window.tick();
    await until(() => session.remoteSettings.initialWindowSize === MIB, 'the window is wide again');
    expect([seen.bytes, seen.overruns]).to.deep.equal([0, 0]);
  });

  it('shrink the window if the budget is used up, and release it when they end', async () => {
    const { seen, session } = await fill({ budget: 100_000 });
    await until(() => hasWindows(session, MIN_WINDOW), 'the window has shrunk');
    session.destroy();
    await until(() => seen.bytes === 0, 'all memory is released');
  });

  it('end if the client keeps using the large window', async () => {
    const { seen } = await fill({ ignoresSettings: true });
    await until(() => seen.overruns > 0, 'the overrun is reported');
  });

  it('are pinged, and end once their client is silent', async () => {
    const node = await start('a', { timings: { clientKeepAlive: { interval: 20, timeout: 300 } } });
    const [socket, output] = [createConnection(node.port, '127.0.0.1'), new PassThrough()];
    output.pipe(socket);
    // The types of Node lack a pair of its own streams.
    const pair = { readable: socket, writable: output } as never;
    const session = dial(node.port, { createConnection: () => Duplex.from(pair) });
    open(session, '/grpc.health.v1.Health/Check').end(Buffer.alloc(5)).resume();
    await once(session, 'ping');
    output.unpipe().resume();
    await until(() => socket.destroyed, 'the node has closed it');
    expect(node.refused).to.deep.equal([]);
  });
});

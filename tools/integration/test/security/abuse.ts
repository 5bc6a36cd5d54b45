import type { ClientConnection } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { createToken, type ClientTlsOptions, type TransportLimits } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { fileURLToPath } from 'node:url';
import type { TransportUnderTest } from './transports.js';
import { codeOf, LegitimateTraffic, QUERY, RecordingNode } from './recording-node.js';

const IDLE = 2_000;
const IDLERS = fileURLToPath(new URL('./idlers-main.js', import.meta.url));
const MIB = 1024 * 1024;

// Just enough HTTP/2 (RFC 9113, RFC 7541) to misbehave.
const [HEADERS, RST_STREAM, SETTINGS] = [1, 3, 4];
const END_HEADERS = 4;
const CANCEL = Buffer.from([0, 0, 0, 8]);
const text = (value: string): Buffer => Buffer.concat([Buffer.from([value.length]), Buffer.from(value)]);
/** POST over https, with a path and the content type of gRPC. */
const CALL = Buffer.concat([
  Buffer.from([0x83, 0x87, 0x04]),
  text('/lol.v1.Raft/Write'),
  Buffer.from([0x0f, 0x10]),
  text('application/grpc'),
]);
function frame(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  const header = Buffer.alloc(9);
  header.writeUIntBE(payload.length, 0, 3);
  header.writeUInt8(type, 3);
  header.writeUInt8(flags, 4);
  header.writeUInt32BE(stream, 5);
  return Buffer.concat([header, payload]);
}

/** Abusive connections must not disturb two nodes and a client. */
export function abuseScenarios(adapter: TransportUnderTest): void {
  describe('abuse by unauthenticated peers', function () {
    this.timeout(300_000);
    const { token, record } = createToken('t', 'read', Infinity);
    const access = { tokens: [record], certificates: [], anonymous: undefined };
    let authority: Authority;
    /** The CA that clients trust. Undefined without TLS. */
    let ca: ClientTlsOptions | undefined;
    let nodes: [RecordingNode, RecordingNode];
    let honest: LegitimateTraffic;
    let connection: ClientConnection;
    let child: ChildProcess | undefined;
    const unauthenticated = new Set<Socket>();

    before(() => {
      authority = new Authority('authority');
    });

    afterEach(async () => {
      child?.kill('SIGKILL');
      for (const socket of unauthenticated) socket.destroy();
      unauthenticated.clear();
      await connection.close();
      await Promise.all(nodes.map(({ transport }) => transport.close()));
    });

    const start = async (
      handshakeTimeout: number,
      limits: Partial<TransportLimits> = {},
      isSecure = true,
    ): Promise<void> => {
      ca = isSecure ? { ca: authority.cert } : undefined;
      const node = (id: string): Promise<RecordingNode> => {
        const options = { access, limits, timings: { handshakeTimeout } };
        return RecordingNode.start(
          adapter,
          id,
          isSecure ? { ...options, tls: { ...authority.issue(id), ...ca } } : options,
        );
      };
      nodes = [await node('a'), await node('b')];
      const [a, b] = nodes;
      a.reach(b);
      b.reach(a);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
      connection = await adapter.client(ca).connect(a.address);
      honest = new LegitimateTraffic(nodes, connection, token);
      await honest.work();
    };

    /** Opens a socket and leaves it to the node to close. */
    function dial(from = '127.0.0.1'): Socket {
      const socket = connect({ port: nodes[0].port, host: '127.0.0.1', localAddress: from });
      return keep(socket);
    }

    function keep<S extends Socket>(socket: S): S {
      unauthenticated.add(socket);
      socket.on('error', () => undefined);
      socket.on('close', () => unauthenticated.delete(socket));
      socket.resume();
      return socket;
    }

    async function secured(): Promise<Socket> {
      const socket = keep(
        connectTls({
          port: nodes[0].port,
          host: '127.0.0.1',
          ca: authority.cert,
          ALPNProtocols: [...adapter.protocols],
        }),
      );
      await once(socket, 'secureConnect');
      return socket;
    }

    describe('with incomplete handshakes', () => {
      beforeEach(() => start(2_000));

      it('times out at every stage of a slow handshake', async () => {
        const [a] = nodes;
        const bytes = readFileSync(fileURLToPath(import.meta.url));
        const hello = Buffer.concat([Buffer.from([0x16, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3]), bytes.subarray(0, 400)]);
        const slow: { readonly socket: Socket; readonly text: Buffer; at: number }[] = [];
        for (let i = 0; i < 20; i++) {
          // A silent TCP connection, a TLS hello byte by byte, and a valid opening byte by byte over TLS.
          dial();
          slow.push({ socket: dial(), text: hello, at: 0 });
          slow.push({ socket: await secured(), text: Buffer.from(adapter.opening), at: 0 });
        }
        const dribble = setInterval(() => {
          for (const each of slow)
            if (each.at < each.text.length) each.socket.write(each.text.subarray(each.at, ++each.at));
        }, 20);
        try {
          await honest.work();
          await until(() => unauthenticated.size === 0, 'all are cut off');
        } finally {
          clearInterval(dribble);
        }
        expect(a.refused.filter((reason) => reason === 'the handshake took too long').length).to.be.at.least(40);
        await honest.work();
      });

      it('is disconnected after a hello without a credential', async () => {
        const [a] = nodes;
        const client = adapter.client({ ca: authority.cert });
        const first = await client.connect(a.address);
        expect(await codeOf(first.call(QUERY))).to.equal('UNAUTHENTICATED');
        // On a slow machine the first are cut off before the last get in.
        const others = await Promise.allSettled(Array.from({ length: 20 }, () => client.connect(a.address)));
        const connected = others.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
        await Promise.all([first, ...connected].map(({ closed }) => closed));
        // The authenticated client's connection is older than those, and stays open.
        await honest.work();
      });
    });

    describe('with garbage bytes', () => {
      beforeEach(() => start(60_000));

      it('closes only the offending connection', async () => {
        const noise = [
          'GET / HTTP/1.1\r\nHost: x\r\n\r\n',
          '\0'.repeat(1000),
          'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'.repeat(10),
          `\x16\x03\x01\xff\xff${'\x01'.repeat(70_000)}`,
        ];
        for (const text of noise) dial().write(text, 'latin1');
        for (const text of [...noise, `${adapter.opening}X: ${'x'.repeat(200_000)}\r\n\r\n`]) {
          const socket = await secured();
          socket.write(text, 'latin1');
        }
        await honest.work();
        // End the sockets, in case the node is waiting for the rest of a frame.
        for (const socket of unauthenticated) socket.end();
        await until(() => unauthenticated.size === 0, 'all are gone');
        await honest.work();
      });

      if (adapter.name === 'gRPC') {
        it('closes a connection that keeps opening and resetting streams (CVE-2023-44487)', async () => {
          const socket = await secured();
          socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
          socket.write(frame(SETTINGS, 0, 0, Buffer.alloc(0)));
          const gone = (): boolean => !unauthenticated.has(socket);
          let streams = 0;
          while (!gone() && streams < 100_000) {
            const burst: Buffer[] = [];
            for (let i = 0; i < 200; i++, streams++) {
              const id = 2 * streams + 1;
              burst.push(frame(HEADERS, END_HEADERS, id, CALL), frame(RST_STREAM, 0, id, CANCEL));
            }
            socket.write(Buffer.concat(burst));
            await new Promise((resolve) => setImmediate(resolve));
          }
          expect(gone(), `after ${String(streams)} streams`).to.equal(true);
          await honest.work();
        });
      }
    });

    // WebSockets run without TLS and keep all connections. The other transport tests the connection limit.
    const isKept = adapter.name === 'WebSockets';
    describe('with very many connections', () => {
      beforeEach(() => start(600_000, isKept ? { maxPendingConnections: 2 * IDLE } : {}, !isKept));

      it(`does not lock clients out with ${String(IDLE)} idle connections`, async function () {
        const fileLimit = /Max open files +(\d+)/.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
        if (fileLimit !== undefined && Number(fileLimit) < IDLE + 500) {
          console.log(`      skipped: needs ${String(IDLE + 500)} open files, and has ${fileLimit}`);
          this.skip();
        }
        const [a] = nodes;
        const before = process.memoryUsage().rss;
        child = fork(IDLERS, [String(a.port), String(IDLE)], { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
        let opened = 0;
        child.on('message', (count) => (opened = Number(count)));
        // Meanwhile the cluster works, and new clients connect from the same and from another address.
        let newcomers = 0;
        const client = adapter.client(ca);
        for (let next = IDLE / 4; next <= IDLE; next += IDLE / 4) {
          await honest.work();
          const late = await client.connect(a.address);
          expect(await codeOf(late.call(QUERY, { credential: token }))).to.equal('ok');
          await late.close();
          newcomers++;
          await until(() => opened >= next, 'more have come');
        }
        await honest.work();
        const grown = (process.memoryUsage().rss - before) / MIB;
        console.log(
          `      ${String(IDLE)} idle connections: ${grown.toFixed(0)} MiB, ${String(newcomers)} newcomers meanwhile`,
        );
        expect(newcomers).to.be.at.least(1);
        expect(grown).to.be.below(80);
        // The number of reported refusals is bounded too.
        if (isKept) expect(a.refused).to.deep.equal([]);
        else
          expect(a.refused.some((reason) => reason.includes('earlier refusals that were not logged'))).to.equal(true);
        expect(a.refused.length).to.be.below(IDLE);
        const tls = ca === undefined ? undefined : { ...authority.issue('c'), ...ca };
        const unknownPeer = await RecordingNode.start(adapter, 'c', tls === undefined ? {} : { tls });
        try {
          unknownPeer.reach(a);
          await until(() => a.up.has(unknownPeer.id), 'a node gets in');
        } finally {
          await unknownPeer.transport.close();
        }
      });
    });

    describe('with more clients than the limit', () => {
      beforeEach(() => start(60_000, { maxConnections: 3 }));

      it('is refused with a reason, and does not keep nodes from connecting', async () => {
        const [a] = nodes;
        const client = adapter.client({ ca: authority.cert });
        const others: ClientConnection[] = [];
        const codes: string[] = [];
        for (let i = 0; i < 5; i++) {
          const other = await client.connect(a.address);
          others.push(other);
          codes.push(await codeOf(other.call(QUERY, { credential: token })));
        }
        expect(codes).to.deep.equal(['ok', 'ok', 'OVERLOADED', 'OVERLOADED', 'OVERLOADED']);
        const peer = await RecordingNode.start(adapter, 'c', { tls: { ...authority.issue('c'), ca: authority.cert } });
        peer.reach(a);
        await until(() => a.up.has(peer.id), 'a node gets in');
        await honest.work();
        await Promise.all(others.map((other) => other.close()));
        await peer.transport.close();
      });
    });
  });
}

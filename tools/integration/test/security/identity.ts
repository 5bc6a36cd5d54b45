import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, before, describe, it } from 'mocha';
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { ClientTlsOptions, TlsOptions } from '@lolraft/transport-ws';
import type { TransportUnderTest } from './transports.js';
import { codeOf, QUERY, RecordingNode, type RecordingNodeOptions } from './recording-node.js';

/** How nodes authenticate each other, and clients authenticate nodes. */
export function identityScenarios(adapter: TransportUnderTest): void {
  describe('node identity', () => {
    let authority: Authority;
    let foreign: Authority;
    const nodes: RecordingNode[] = [];
    const open: (() => unknown)[] = [];

    before(() => {
      authority = new Authority('authority');
      foreign = new Authority('foreign');
    });

    afterEach(async () => {
      for (const close of open.splice(0)) await close();
      await Promise.all(nodes.splice(0).map(({ transport }) => transport.close()));
    });

    async function start(
      id: string,
      tls: TlsOptions | undefined,
      options: RecordingNodeOptions = {},
    ): Promise<RecordingNode> {
      const node = await RecordingNode.start(adapter, id, { ...(tls === undefined ? {} : { tls }), ...options });
      nodes.push(node);
      return node;
    }

    const own = (id: string): TlsOptions => ({ ...authority.issue(id), ca: authority.cert });

    async function call(node: RecordingNode, tls: ClientTlsOptions): Promise<string> {
      const connection = await adapter.client(tls).connect(node.address);
      try {
        return (await connection.call(QUERY)).type;
      } finally {
        await connection.close();
      }
    }

    /** Two nodes that are connected. */
    async function pair(): Promise<[RecordingNode, RecordingNode]> {
      const [a, b] = [await start('a', own('a')), await start('b', own('b'))];
      expect(a.address).to.match(new RegExp(`^${adapter.secure}:`));
      a.reach(b);
      b.reach(a);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
      return [a, b];
    }

    it('is proven by a certificate that names the node', async () => {
      await pair();
    });

    const impostors: readonly (readonly [string, RegExp, () => TlsOptions])[] = [
      ['of another authority', /certificate/, () => ({ ...foreign.issue('b'), ca: authority.cert })],
      ['that has expired', /certificate/, () => ({ ...authority.issue('b', -1), ca: authority.cert })],
      ['of another node', /not for URI:lol:\/\/node\/b/, () => own('c')],
      ['of a client', /not for URI:lol:\/\/node\/b/, () => ({ ...authority.issueFor('b'), ca: authority.cert })],
    ];
    for (const [what, pattern, certificate] of impostors) {
      it(`is not proven by a certificate ${what}, whichever side dials`, async () => {
        const [a, b] = [await start('a', own('a')), await start('b', certificate())];
        b.reach(a);
        await until(() => a.wasRefused(pattern), 'a has refused it');
        await until(() => b.wasRefused(/certificate/), 'b knows');
        b.reach();
        const before = a.refused.length;
        a.reach(b);
        await until(() => a.refused.slice(before).some((why) => pattern.test(why)), 'a does not trust it either');
        expect([...a.up]).to.deep.equal([]);
      });
    }

    it('can be derived from a certificate by a callback or a pattern', async () => {
      const authorizePeer: TlsOptions['authorizePeer'] = (peer, { subject }) =>
        subject.CN === `the ${peer.node}` ? undefined : 'not the one';
      const named = (common: string): TlsOptions => ({ ...authority.issueFor(common), ca: authority.cert });
      const a = await start('a', { ...named('a'), authorizePeer });
      const b = await start('b', { ...named('the b'), nodeName: 'CN:{node}' });
      const impostor = await start('c', { ...named('the b'), nodeName: 'CN:{node}' });
      b.reach(a);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'the right one is up');
      impostor.reach(a);
      await until(() => a.wasRefused(/^not the one$/), 'the other is not');
      expect([...a.up]).to.deep.equal(['b']);
    });

    it('is not accepted between a TLS node and a plaintext node, in either direction', async () => {
      const [a, plain] = [await start('a', own('a')), await start('b', undefined)];
      plain.transport.setPeers(new Map([[a.id, a.address.replace(adapter.secure, adapter.plain)]]));
      a.transport.setPeers(new Map([[plain.id, plain.address.replace(adapter.plain, adapter.secure)]]));
      await until(() => a.refused.length > 0 && plain.refused.length > 0, 'both have tried');
      // A plaintext address in the configuration does not downgrade a TLS node.
      const before = a.refused.length;
      a.reach(plain);
      await until(
        () => a.refused.slice(before).some((why) => why.includes('there is no TLS')),
        'it asks for a certificate all the same',
      );
      expect([...a.up]).to.deep.equal([]);
    });

    it('of another cluster is refused, whatever its certificate', async () => {
      const a = await start('a', own('a'));
      const foreignNode = await start('b', own('b'), { cluster: 'e' });
      foreignNode.reach(a);
      await until(
        () => a.wasRefused(/belongs to cluster/) && foreignNode.wasRefused(/belongs to cluster/),
        'it is refused',
      );
      expect(a.up.size).to.equal(0);
    });

    it('cannot be spoofed by repeating its hello, and the real connection stays open', async () => {
      const [a, b] = await pair();
      // The same identity as b, including store and incarnation, but with another node's certificate.
      const impostor = await start('b', own('c'));
      impostor.reach(a);
      await until(() => a.wasRefused(/not for URI:lol:\/\/node\/b/), 'the impostor is refused');
      expect([a.downs, b.downs]).to.deep.equal([[], []]);
    });

    it('cannot be spoofed by replaying its bytes', async () => {
      const [a, b] = await pair();
      const tape = await record(b, a);
      const replays = Array.from({ length: 5 }, () => {
        const socket = connect(a.port, '127.0.0.1');
        socket.on('error', () => undefined);
        socket.write(tape);
        open.push(() => socket.destroy());
        return new Promise<void>((resolve) => socket.resume().once('close', () => resolve()));
      });
      // Records encrypted with the old session keys are invalid in a new session.
      await Promise.all(replays);
      a.beat(b, 7);
      b.beat(a, 7);
      await until(() => a.round === 7 && b.round === 7, 'they still exchange messages');
      expect([a.downs, b.downs, [...a.up]]).to.deep.equal([[], [], ['b']]);
    });

    /** Captures the raw bytes that `from` sends to `to`. */
    async function record(from: RecordingNode, to: RecordingNode): Promise<Buffer> {
      const chunks: Buffer[] = [];
      const sockets: Socket[] = [];
      const proxy: Server = createServer((socket) => {
        const onward = connect(to.port, '127.0.0.1');
        sockets.push(socket, onward);
        for (const each of [socket, onward]) each.on('error', () => undefined);
        socket.on('data', (chunk: Buffer) => chunks.push(chunk));
        socket.pipe(onward).pipe(socket);
      });
      await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
      const { port } = proxy.address() as { port: number };
      const twin = await start('z', own('z'));
      twin.transport.setPeers(new Map([[to.id, `${adapter.secure}://127.0.0.1:${String(port)}`]]));
      await until(() => twin.up.has(to.id), 'it is up');
      twin.beat(to, 1);
      await until(() => to.round === 1, 'it was received');
      for (const socket of sockets) socket.destroy();
      await twin.transport.close();
      await new Promise((resolve) => proxy.close(resolve));
      await until(() => !to.up.has(twin.id), 'it is gone');
      to.downs.length = 0;
      expect(from.downs).to.deep.equal([]);
      return Buffer.concat(chunks);
    }

    it('is verified by clients, which need no certificate themselves', async () => {
      const a = await start('a', own('a'));
      expect(await call(a, { ca: authority.cert })).to.equal('query');
      expect(await codeOf(call(a, { ca: foreign.cert }))).to.equal('PROTOCOL');
    });

    it('requires certificates of clients too, if configured', async () => {
      const a = await start('a', { ...own('a'), require: 'everybody' });
      expect(await call(a, { ca: authority.cert, ...authority.issueFor('client') })).to.equal('query');
      expect(await codeOf(call(a, { ca: authority.cert }))).not.to.equal('ok');
      for (const certificate of [foreign.issueFor('client'), authority.issueFor('client', -1)])
        expect(await codeOf(call(a, { ca: authority.cert, ...certificate }))).not.to.equal('ok');
      expect(a.calls).to.have.length(1);
    });

    it('rejects invalid options immediately', () => {
      for (const { key } of [authority.issue('b'), authority.issueRsa('b')]) {
        const tls = { ...authority.issue('a'), key };
        expect(() => adapter.node({ tls })).to.throw('TLS options are not valid');
        expect(() => adapter.client(tls)).to.throw('TLS options are not valid');
      }
      expect(() => adapter.node({ tls: { ...own('a'), nodeName: 'CN:any' } })).to.throw('is not valid');
      expect(() => adapter.client({ ca: 'no certificate' })).to.throw();
    });
  });
}

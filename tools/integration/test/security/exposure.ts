import type { ClientConnection } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { DISGUISED_LOOPBACK, freePort, until } from '@lolraft/tool-process-kit';
import { type ClientTlsOptions, createToken, parseAccessFile } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { codeOf, QUERY, RecordingNode, WRITE } from './recording-node.js';
import type { NodeOptions, TransportUnderTest } from './transports.js';

/** The rule for ports, as a transport applies it. */
export function exposureScenarios(adapter: TransportUnderTest): void {
  describe('a port beyond loopback', () => {
    const [authority, other] = [new Authority('authority'), new Authority('other')];
    const ca = authority.cert;
    const tlsOf = (id: string) => ({ ...authority.issue(id), ca });
    const opened: { close(): Promise<void> }[] = [];
    afterEach(async () => {
      for (const each of opened.splice(0).reverse()) await each.close();
    });

    async function start(id: string, options: NodeOptions): Promise<RecordingNode> {
      const port = await freePort();
      const advertise = `${options.tls === undefined ? adapter.plain : adapter.secure}://127.0.0.1:${port}`;
      const node = await RecordingNode.start(adapter, id, {
        ...options,
        listen: `${DISGUISED_LOOPBACK}:${port}`,
        advertise,
      });
      opened.push(node.transport);
      return node;
    }

    async function connect({ address }: RecordingNode, tls: ClientTlsOptions = {}): Promise<ClientConnection> {
      const connection = await adapter.client({ ca, ...tls }).connect(address);
      opened.push(connection);
      return connection;
    }

    it('is refused without TLS, without checks of peers, and without an authority', () => {
      const access = parseAccessFile('anonymous admin');
      const places = [{ listen: '192.0.2.1:7001' }, { advertise: `${adapter.secure}://n1.example:7001` }];
      const cases: NodeOptions[] = [
        {},
        { access },
        { access, tls: { ...tlsOf('a'), require: 'nobody' } },
        { tls: authority.issue('a') },
      ];
      for (const options of places.flatMap((place) => cases.map((each) => ({ ...place, ...each })))) {
        expect(() => adapter.node(options))
          .to.throw('`insecure: true`')
          .with.property('name', 'InsecurePortError');
        expect(() => adapter.node({ ...options, insecure: true })).to.not.throw();
      }
      expect(() => adapter.node({ insecure: 'false' as never })).to.throw('true or false');
    });

    it('serves only peers and callers with a certificate if it has no policy', async () => {
      const [a, b] = [await start('a', { tls: tlsOf('a') }), await start('b', { tls: tlsOf('b') })];
      for (const stranger of [await connect(a), await connect(a, other.issueFor('orders'))]) {
        expect(await codeOf(stranger.call(QUERY))).to.equal('UNAUTHENTICATED');
        expect(await codeOf(stranger.call(WRITE, { credential: 'any' }))).to.equal('UNAUTHENTICATED');
      }
      expect(a.calls).to.deep.equal([]);
      expect(await codeOf((await connect(a, authority.issueFor('orders'))).call(WRITE))).to.equal('ok');
      a.reach(b);
      b.reach(a);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'the peers connect');
    });

    it('follows a policy that it gets later, whose line anonymous is consent', async () => {
      const node = await start('a', { tls: tlsOf('a') });
      node.transport.reload({ access: parseAccessFile('anonymous read') });
      const stranger = await connect(node);
      expect(await codeOf(stranger.call(QUERY))).to.equal('ok');
      expect(await codeOf(stranger.call(WRITE))).to.equal('PERMISSION_DENIED');
    });

    it('refuses a reload that drops its authority', async () => {
      const node = await start('a', { tls: tlsOf('a') });
      expect(() => node.transport.reload({ tls: authority.issue('a') })).to.throw('`tls.ca`');
      expect(await codeOf((await connect(node, authority.issueFor('orders'))).call(WRITE))).to.equal('ok');
    });

    it('is open to all with insecure, unless it has a policy', async () => {
      for (const tls of [undefined, tlsOf('a')])
        expect(await codeOf((await connect(await start('a', { tls, insecure: true }))).call(WRITE))).to.equal('ok');
      const { token, record } = createToken('web', 'write', Infinity);
      const access = { tokens: [record], certificates: [], anonymous: undefined };
      const caller = await connect(await start('a', { access, insecure: true }));
      expect(await codeOf(caller.call(WRITE))).to.equal('UNAUTHENTICATED');
      expect(await codeOf(caller.call(WRITE, { credential: token }))).to.equal('ok');
    });
  });
}

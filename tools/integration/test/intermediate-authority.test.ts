import { HttpServer } from '@lolraft/node';
import { probeHealth } from '@lolraft/node/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { codeOf, QUERY, RecordingNode } from './security/recording-node.js';
import { TRANSPORTS } from './security/transports.js';

describe('an intermediate authority as ca', () => {
  const root = new Authority('root');
  const own = new Authority('own', 1, root);
  const sibling = new Authority('sibling', 1, root);
  const expired = new Authority('expired', -1, root);
  const servers: { close(): Promise<void> }[] = [];
  afterEach(() => Promise.all(servers.splice(0).map((each) => each.close())));

  /** A certificate with its complete chain. */
  function tlsOf(issuer: Authority, trusted: Authority): { cert: string; key: string; ca: string } {
    const { cert, key } = issuer.issue('a');
    return { cert: cert + issuer.cert + root.cert, key, ca: trusted.cert };
  }

  async function expectTrustIn(
    trusted: Authority,
    other: Authority,
    call: (tls: ReturnType<typeof tlsOf>) => Promise<unknown>,
  ): Promise<void> {
    await call(tlsOf(trusted, trusted));
    await call({ ...trusted.issue('b'), ca: root.cert });
    for (const tls of [tlsOf(other, trusted), tlsOf(root, trusted)])
      expect(await codeOf(call(tls))).to.be.oneOf(['UNAUTHENTICATED', 'UNAVAILABLE']);
    // Here the client refuses the server.
    expect(await codeOf(call(tlsOf(trusted, other)))).to.be.oneOf(['PROTOCOL', 'UNAVAILABLE']);
  }

  for (const adapter of TRANSPORTS)
    it(`is trusted alone over ${adapter.name}, also after a reload`, async () => {
      const access = { tokens: [], certificates: [], anonymous: undefined };
      const node = await RecordingNode.start(adapter, 'a', { tls: tlsOf(own, own), access });
      const peer = await RecordingNode.start(adapter, 'b', { tls: { ...own.issue('b'), ca: own.cert } });
      servers.push(node.transport, peer.transport);
      peer.reach(node);
      await until(() => peer.up.has(node.id) && node.up.has(peer.id), 'both are up');
      const call = async (tls: ClientTlsOptions): Promise<unknown> => {
        const connection = await adapter.client(tls).connect(node.address);
        return connection.call(QUERY).finally(() => connection.close());
      };
      await expectTrustIn(own, sibling, call);
      node.transport.reload({ tls: { ...tlsOf(sibling, sibling), ca: sibling.cert + expired.cert } });
      await expectTrustIn(sibling, own, call);
      expect(await codeOf(call(tlsOf(expired, sibling)))).to.equal('UNAUTHENTICATED');
    });

  it('is trusted alone over HTTP, also after a reload', async () => {
    const tls = (authority: Authority) => ({ ...tlsOf(authority, authority), requireCertificate: true });
    const server = await HttpServer.start({ routes: [], listen: '127.0.0.1:0', tls: tls(own) });
    servers.push(server);
    const call = (client: ReturnType<typeof tlsOf>) =>
      probeHealth({ url: server.url, endpoint: 'livez', timeout: 30_000, tls: client });
    await expectTrustIn(own, sibling, call);
    server.renewTls(tls(sibling));
    await expectTrustIn(sibling, own, call);
  });
});

import type { ClientConnection } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import type { TlsOptions } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { TransportUnderTest } from './transports.js';
import { codeOf, QUERY, RecordingNode } from './recording-node.js';

/** Replacing certificates without a restart. */
export function reloadScenarios(adapter: TransportUnderTest): void {
  describe('certificates that are replaced while nodes run', () => {
    const nodes: RecordingNode[] = [];
    const connections: ClientConnection[] = [];

    afterEach(async () => {
      await Promise.all(connections.splice(0).map((connection) => connection.close()));
      await Promise.all(nodes.splice(0).map(({ transport }) => transport.close()));
    });

    async function start(id: string, tls: TlsOptions): Promise<RecordingNode> {
      const node = await RecordingNode.start(adapter, id, { tls });
      nodes.push(node);
      return node;
    }

    it('apply to new handshakes in both directions, and do not break open connections', async () => {
      const [old, fresh] = [new Authority('old'), new Authority('fresh')];
      const a = await start('a', { ...old.issue('a'), ca: old.cert });
      const b = await start('b', { ...old.issue('b'), ca: old.cert });
      a.reach(b);
      await until(() => a.up.has(b.id) && b.up.has(a.id), 'both are up');
      const client = adapter.client({ ca: old.cert });
      const before = await client.connect(a.address);
      connections.push(before);
      expect(await codeOf(before.call(QUERY))).to.equal('ok');

      for (const { id, transport } of [a, b]) transport.reload({ tls: { ...fresh.issue(id), ca: fresh.cert } });
      expect(await codeOf(before.call(QUERY))).to.equal('ok');
      expect([a.downs, b.downs]).to.deep.equal([[], []]);
      expect(await codeOf(client.connect(a.address))).to.equal('PROTOCOL');
      client.reload({ ca: fresh.cert });
      const after = await client.connect(a.address);
      connections.push(after);
      expect(await codeOf(after.call(QUERY))).to.equal('ok');

      // A node with an old certificate is refused, and one with a new one is accepted. `a` also dials with its new
      // one.
      const late = await start('c', { ...old.issue('c'), ca: old.cert });
      late.reach(a);
      await until(() => late.refused.length > 0, 'they do not come together');
      expect(a.up.has(late.id)).to.equal(false);
      late.transport.reload({ tls: { ...fresh.issue('c'), ca: fresh.cert } });
      await until(() => late.up.has(a.id), 'it is let in');
      const dialled = await start('d', { ...fresh.issue('d'), ca: fresh.cert });
      a.reach(b, dialled);
      await until(() => dialled.up.has(a.id), 'it is reached');
    });

    it('stay unchanged if the new ones are unusable', async () => {
      const authority = new Authority('authority');
      const tls = { ...authority.issue('a'), ca: authority.cert };
      const a = await start('a', tls);
      const { key } = authority.issue('a');
      const broken: readonly TlsOptions[] = [
        { ...tls, key },
        { ...tls, cert: 'nothing' },
        { ...tls, ca: 'nothing' },
        { ...tls, require: 'nobody' },
        { ...tls, nodeName: 'CN:{node}' },
      ];
      for (const each of broken)
        expect(() =>
          a.transport.reload({ tls: each, access: { tokens: [], certificates: [], anonymous: undefined } }),
        ).to.throw();
      const record = { id: 't', hash: 'short', role: 'read', expires: 1 } as const;
      const other = new Authority('other');
      expect(() =>
        a.transport.reload({
          tls: { ...other.issue('a'), ca: other.cert },
          access: { tokens: [record], certificates: [], anonymous: undefined },
        }),
      ).to.throw('hash');
      const connection = await adapter.client({ ca: authority.cert }).connect(a.address);
      connections.push(connection);
      expect(await codeOf(connection.call(QUERY))).to.equal('ok');
    });

    it('cannot switch TLS on', async () => {
      const authority = new Authority('authority');
      const node = await RecordingNode.start(adapter, 'a');
      nodes.push(node);
      expect(() => node.transport.reload({ tls: { ...authority.issue('a'), ca: authority.cert } })).to.throw(
        'switched on',
      );
    });
  });
}

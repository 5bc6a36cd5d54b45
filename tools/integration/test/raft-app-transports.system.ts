// `start` with a `RaftApp` on other transports than the default, as docs/reference/start.md describes.
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport, GrpcTransport } from '@lolraft/transport-grpc';
import { expect } from 'chai';
import { type NodeOptions, start, WsClientTransport, WsTransport } from 'lolraft';
import { describe, it } from 'mocha';
import { raftTally, TALLY_CODEC } from './runbooks/raft-app.js';

type OptionsOf = (id: string, port: number, cluster: LocalCluster) => Partial<NodeOptions>;

/** Two nodes wait for each other, so each starts a transport twice. */
async function expectToServe(scheme: string, ports: readonly number[], optionsOf: OptionsOf): Promise<void> {
  await using cluster = new LocalCluster();
  cluster.members = Object.fromEntries(ports.map((port, i) => [`n${i}`, `${scheme}://127.0.0.1:${port}`]));
  const backup = { to: cluster.path('archive'), restoreIfEmpty: true };
  mkdirSync(backup.to);
  const app = () => ({ ...raftTally(), codec: TALLY_CODEC });
  const common = { cluster: 'tally', app, backup, http: '127.0.0.1:0', statusPage: true };
  const nodes = await Promise.all(
    ports.map(async (port, i) =>
      cluster.adopt(await start({ ...cluster.options(`n${i}`), ...optionsOf(`n${i}`, port, cluster), ...common })),
    ),
  );
  for (const node of nodes) await node.write('a');
  for (const node of nodes) {
    expect(await node.read('a')).to.equal(nodes.length);
    await until(async () => (await fetch(`${node.httpUrl}/readyz`)).ok, 'it is ready');
    expect(await (await fetch(`${node.httpUrl}/status`)).text()).to.include(node.id);
  }
}

describe('a RaftApp', () => {
  it('runs on gRPC with TLS', async () => {
    const authority = new Authority('cluster');
    await expectToServe('grpcs', await freePorts(2), (id, port, cluster) => {
      const tls = { ...authority.issue(id), ca: authority.cert };
      const [tlsCa, tlsCert, tlsKey] = (['ca', 'cert', 'key'] as const).map((part) => {
        const file = cluster.path(`${id}.${part}`);
        writeFileSync(file, tls[part]);
        return file;
      });
      const transport = () => new GrpcTransport({ listen: `127.0.0.1:${port}`, tls });
      return { transport, clientTransport: new GrpcClientTransport({ tls }), tlsCa, tlsCert, tlsKey };
    });
  });

  it('shares the port of a web server, which outlives it', async () => {
    const ports = await freePorts(2);
    const servers = ports.map((port) => createServer((_, response) => response.end('web')).listen(port, '127.0.0.1'));
    try {
      await Promise.all(servers.map((server) => once(server, 'listening')));
      await expectToServe('ws', ports, (_, port) => ({
        transport: () => new WsTransport({ server: servers[ports.indexOf(port)] }),
        clientTransport: new WsClientTransport(),
      }));
      expect(await (await fetch(`http://127.0.0.1:${ports[0]}/`)).text()).to.equal('web');
    } finally {
      for (const server of servers) server.close();
    }
  });
});

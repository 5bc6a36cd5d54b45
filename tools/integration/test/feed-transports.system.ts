// `follow` and `watch` of a node of `start`, through each transport, with its roles and groups.
import { rejects } from 'node:assert/strict';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { freePort, LocalCluster } from '@lolraft/tool-process-kit';
import { createToken, WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, jsonCodec, RaftAppClient, RaftClient, type RaftError, start, typedApp } from 'lolraft';
import { describe, it } from 'mocha';
import { TRANSPORTS } from './security/transports.js';

const codec = jsonCodec<string, number, null, number>();

function app() {
  let count = 0;
  const snapshot = () => ({ read: () => [] });
  return typedApp({ apply: () => ++count, query: () => count, install() {}, snapshot }, codec);
}

const codeOf = (next: Promise<unknown>): Promise<unknown> => next.catch((error: unknown) => (error as RaftError).code);

describe('follow and watch', () => {
  for (const kind of TRANSPORTS)
    it(`need the roles admin and read, and serve each group, over ${kind.name}`, async () => {
      await using cluster = new LocalCluster();
      const listen = `127.0.0.1:${await freePort()}`;
      const endpoints = [`${kind.secure}://${listen}`];
      const authority = new Authority('cluster');
      const tls = { ...authority.issue('n1'), ca: authority.cert };
      const [admin, writer, reader] = [
        createToken('admin', 'admin', Infinity),
        createToken('writer', 'write', Infinity),
        createToken('reader', 'read', Infinity),
      ];
      const access = { tokens: [admin.record, writer.record, reader.record], certificates: [], anonymous: undefined };
      const node = cluster.adopt(
        await start({
          ...cluster.options('n1'),
          members: { n1: `${kind.secure}://${listen}` },
          cluster: 'feeds',
          app,
          groups: ['other'],
          credential: admin.token,
          transport: () => kind.node({ listen, tls, access }),
          clientTransport: kind.client(tls),
        }),
      );
      const connect = ({ token: credential }: typeof admin) => {
        const transport = kind.client({ ca: authority.cert });
        return new RaftAppClient(new RaftClient({ transport, endpoints, credential }), codec);
      };
      await using asAdmin = connect(admin);
      await using asWriter = connect(writer);
      await using asReader = connect(reader);

      // These commands exceed what the transport buffers for a consumer that does not read.
      const commands = Array.from({ length: 40 }, (_, i) => String(i).padEnd(100_000));
      const { position: after } = (await asReader.watch(null).next()).value ?? {};
      const feeds = [asAdmin.follow({ after }), node.follow()];
      for (const command of commands) await node.write(command);
      const slow = asAdmin.follow();
      await slow.next();
      for (const feed of feeds)
        for (const command of commands) expect((await feed.next()).value?.command === command).to.equal(true);
      expect((await asReader.watch(null).next()).value?.value).to.equal(commands.length);
      expect(await codeOf(asWriter.follow().next())).to.equal('PERMISSION_DENIED');

      // The node has not read ahead for the slow consumer, so a compaction overtakes it.
      await node.raft.host.group('main').compact();
      const readOn = async (): Promise<void> => {
        for (const command of commands.slice(1)) expect((await slow.next()).value?.command === command).to.equal(true);
      };
      expect(await codeOf(readOn())).to.equal('POSITION_GONE');

      await node.createGroup('other');
      await node.group('other').write('a');
      expect((await asAdmin.group('other').follow().next()).value?.command).to.equal('a');
      expect((await asReader.group('other').watch(null).next()).value?.value).to.equal(1);
      expect(await codeOf(asAdmin.group('other').follow({ after }).next())).to.equal('FOREIGN_POSITION');
    });

  it("fail if a command is over the client's limit, although the connection breaks as in an outage", async () => {
    await using cluster = new LocalCluster();
    const node = cluster.adopt(await start({ ...cluster.options('n1'), cluster: 'feeds', app }));
    await node.write('x'.repeat(2 ** 21 - 100));
    const transport = new WsClientTransport({ limits: { maxMessageBytes: 2 ** 21 } });
    await using client = new RaftClient({ transport, endpoints: node.client.addresses, timeout: 2_000 });
    await rejects(client.follow().next(), { code: 'UNAVAILABLE' });
  });

  it('are refused by a declared app', async () => {
    await using cluster = new LocalCluster();
    const declared = defineApp({
      name: 'empty',
      state: () => ({}),
      commands: { nothing() {} },
      queries: { none: () => 0 },
    });
    const node = cluster.adopt(await start({ ...cluster.options('n1'), app: declared }));
    for (const source of [node.raft, node.client])
      expect(await codeOf(source.follow().next())).to.equal('INVALID_ARGUMENT');
  });
});

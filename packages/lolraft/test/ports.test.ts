import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { DISGUISED_LOOPBACK, freePort, freePorts } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { connect, defineApp, RaftError, start, WsClientTransport, WsTransport } from '../src/index.js';
import { failure } from './support/failure.js';

describe('a node of start beyond loopback', () => {
  const app = defineApp({
    name: 'counter',
    state: () => ({ count: 0 }),
    commands: { add: (state) => ++state.count },
  });
  const authority = new Authority('authority');
  const ca = authority.cert;
  const tlsOf = (id: string) => ({ ...authority.issue(id), ca });
  const common = { app, id: 'n1', bootstrap: 'auto', endOnSignals: false, log: () => undefined } as const;
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-ports-'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('is refused before it writes to its folder or waits for a cluster', async () => {
    const own = { transport: () => new WsTransport({ listen: 0 }), clientTransport: new WsClientTransport() };
    for (const options of [
      { members: { n1: 'ws://n1.example:7001' } },
      { members: { n1: 'ws://n1.example:7001' }, listen: '127.0.0.1:0' },
      { members: { n1: 'ws://127.0.0.1:7001' }, listen: '192.0.2.1:7001' },
      { members: { n1: 'wss://n1.example:7001' }, tls: { ...tlsOf('n1'), require: 'nobody' as const } },
      { members: { n1: 'ws://n1.example:7001' }, ...own },
    ]) {
      const error = await failure(start({ ...common, ...options, bootstrap: 'manual', folder }), InvalidArgumentError);
      expect([error.name, readdirSync(folder)]).to.deep.equal(['InsecurePortError', []]);
      expect(error.message).to.include('insecure: true');
    }
  });

  it('leaves insecure and the advertised address to a transport of the user', async () => {
    const options = {
      ...common,
      folder,
      members: { n1: 'wss://n1.example:7001' },
      transport: () => new WsTransport({ tls: tlsOf('n1') }),
      clientTransport: new WsClientTransport(),
    };
    expect((await failure(start(options), InvalidArgumentError)).message).to.include('as advertise');
    const { message } = await failure(start({ ...options, insecure: true }), InvalidArgumentError);
    expect(message).to.include('give it to your own transport');
  });

  it('serves everyone with insecure', async () => {
    const port = await freePort();
    const members = { n1: `ws://127.0.0.1:${port}` };
    await using node = await start({
      ...common,
      folder,
      members,
      listen: `${DISGUISED_LOOPBACK}:${port}`,
      insecure: true,
    });
    await using client = connect(app, [members.n1]);
    expect([await node.commands.add(), await client.commands.add()]).to.deep.equal([1, 2]);
  });

  it('with TLS alone, serves its members and the clients that have a certificate', async () => {
    const ports = await freePorts(2);
    const members = Object.fromEntries(ports.map((port, i) => [`n${i}`, `wss://127.0.0.1:${port}`]));
    const nodes = await Promise.all(
      ports.map((port, i) => {
        const own = { id: `n${i}`, tls: tlsOf(`n${i}`), listen: `${DISGUISED_LOOPBACK}:${port}` };
        return start({ ...common, ...own, members, storage: 'memory' });
      }),
    );
    try {
      for (const node of nodes) await node.commands.add();
      await using stranger = connect(app, Object.values(members), { tls: { ca } });
      expect((await failure(stranger.commands.add(), RaftError)).code).to.equal('UNAUTHENTICATED');
      await using client = connect(app, Object.values(members), { tls: { ca, ...authority.issueFor('orders') } });
      expect(await client.commands.add()).to.equal(3);
    } finally {
      await Promise.all(nodes.map((node) => node.close()));
    }
  });
});

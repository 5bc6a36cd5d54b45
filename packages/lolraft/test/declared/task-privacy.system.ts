import { rejects } from 'node:assert/strict';
import { type ClientTransport, groupId, UnavailableError } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { shardApp } from '@lolraft/sharding/declared';
import { until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { connect, defineApp, start, WsClientTransport } from '../../src/index.js';
import { freeMembers, testNodes } from '../support/cluster.js';

const plain = defineApp({
  name: 'resets',
  state: () => ({}),
  commands: {
    plan: (_state, link: string, { at, now }) => void at(now, 'send', link),
    send(_state, link: string) {
      throw new Error(`cannot send ${link}`);
    },
  },
});

const READER = 'reader.example';

describe('the role read', () => {
  const nodes = testNodes();

  for (const hasShards of [false, true])
    it(`sees tasks without their inputs and errors, ${hasShards ? 'with' : 'without'} shards`, async () => {
      const app = hasShards
        ? (shardApp(plain, { plan: () => 'a', send: () => 'a' }) as unknown as typeof plain)
        : plain;
      const authority = new Authority('test');
      const address = (await freeMembers(['n1']))['n1']!.replace('ws:', 'wss:');
      const { token, record } = createToken('nodes', 'admin', Date.now() + 3_600_000);
      const tls = { ca: authority.cert, ...authority.issue('n1') };
      const access = { tokens: [record], certificates: [], anonymous: 'read' as const };
      const options = { ...nodes.options('n1'), members: { n1: address }, tls, access, credential: token };
      const node = nodes.adopt(await start({ ...options, app }));
      await node.commands.plan('secret-link');
      await until(async () => (await node.failures()).length > 0, 'the timer fails');
      const [task] = (await node.tasks()).tasks;
      expect(task?.input).to.equal('secret-link');
      expect(task?.error).to.include('secret-link');

      await using reader = connect(app, address, { tls: { ca: authority.cert } });
      const seen = [...(await reader.tasks()).tasks, ...(await reader.failures())];
      expect(seen.map(({ name }) => name)).to.deep.equal(['send', 'send']);
      expect(JSON.stringify(seen)).not.to.include('secret');
      expect([(await reader.tasks()).isBrief, (await node.tasks()).isBrief]).to.deep.equal([true, undefined]);
    }).timeout(60_000);

  it('gets no more through a host that has no replica, with only a certificate', async () => {
    const app = shardApp(plain, { plan: () => 'a', send: () => 'a' });
    const authority = new Authority('test');
    const tlsOf = (name: string) => ({ ca: authority.cert, ...authority.issue(name) });
    const free = await freeMembers(['n1', 'n2']);
    const [first, second] = [free['n1']!.replace('ws:', 'wss:'), free['n2']!.replace('ws:', 'wss:')];
    const { token, record } = createToken('nodes', 'admin', Date.now() + 3_600_000);
    const access = {
      tokens: [record],
      certificates: [{ name: `CN:${READER}`, role: 'read' as const }],
      anonymous: undefined,
    };
    const optionsOf = (id: string) => ({ ...nodes.options(id), app, access, credential: token, tls: tlsOf(id) });
    const n1 = nodes.adopt(await start({ ...optionsOf('n1'), members: { n1: first }, shards: { replicas: 1 } }));
    await n1.commands.plan('secret-link');
    await until(async () => (await n1.admin.map()).policy, 'the map has its policy');
    await n1.admin.configure({ automatic: false });
    const n2 = nodes.adopt(await start({ ...optionsOf('n2'), members: { n1: first, n2: second }, join: true }));
    await until(async () => (await n1.failures()).length > 0 && n2.health().ready, 'the timer fails, and n2 is ready');
    expect(n2.host.groups.has(groupId('main'))).to.equal(false);

    const direct = new WsClientTransport({ tls: { ca: authority.cert, ...authority.issueFor(READER) } });
    const transport: ClientTransport = {
      connect: (address, options) =>
        address === second
          ? direct.connect(address, options)
          : Promise.reject(new UnavailableError('no route', 'not_applied')),
    };
    await using reader = app.createClient({ transport, endpoints: [second] });
    const seen = [...(await reader.tasks()).tasks, ...(await reader.failures())];
    expect(seen.map(({ name }) => name)).to.deep.equal(['send', 'send']);
    expect(JSON.stringify(seen)).not.to.include('secret');
    await rejects(reader.commands.plan('other'), { code: 'PERMISSION_DENIED' });
  }).timeout(60_000);
});

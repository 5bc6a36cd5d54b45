import { Authority } from '@lolraft/raft-testkit/certificates';
import { shardApp } from '@lolraft/sharding/declared';
import { until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { connect, defineApp, start } from '../../src/index.js';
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
});

import { RaftClient } from '@lolraft/raft-client';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, start } from '../src/index.js';
import { freeMembers, testNodes } from './support/cluster.js';

const app = defineApp({ name: 'seats', state: () => ({ sold: 0 }), commands: { sell: (state) => ++state.sold } });

describe('the limits for clients', () => {
  const nodes = testNodes();

  for (const name of ['sessions', 'connections'])
    it(`have a gauge, a warning from 80% and an error for ${name}, and leave the node ready`, async () => {
      const members = await freeMembers(['n1']);
      const limits = { maxConnections: name === 'connections' ? 10 : 100 };
      const transport = new WsTransport({ listen: new URL(members['n1']!).host, limits });
      const own = { transport, clientTransport: new WsClientTransport(), signal: new AbortController().signal };
      const node = nodes.adopt(await start({ ...nodes.options('n1'), ...own, members, app }));
      await node.raft.waitForLeader();
      if (name === 'sessions') await node.client.tune(new Map([['group.maxSessions', 10]]));
      const gauge = new RegExp(`^lol_client_limit_used_ratio\\{limit="${name}"\\} (.*)`, 'm');
      const used = () => Math.round(10 * Number(gauge.exec(node.metrics())?.[1]));
      const severity = async () =>
        (await node.client.status()).problems?.find(({ kind }) => kind === 'limit')?.severity;
      const clients: RaftClient[] = [];
      const fill = async (count: number) => {
        while (used() < count)
          if (name === 'sessions') await node.raft.openSession();
          else
            await clients[
              clients.push(new RaftClient({ endpoints: [members['n1']!], transport: new WsClientTransport() })) - 1
            ]!.status();
      };
      try {
        // The node's own client takes a connection too.
        expect(await severity()).to.equal(undefined);
        await fill(7);
        expect([used(), await severity()]).to.deep.equal([7, undefined]);
        await fill(8);
        await until(async () => (await severity()) === 'warning', 'a warning');
        await fill(10);
        await until(async () => (await severity()) === 'error', 'an error');
        expect(node.health().ready).to.equal(true);
      } finally {
        await Promise.all(clients.map((client) => client.close()));
      }
    });
});

import { ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from '../../src/index.js';
import { type Order, orders } from './support/orders.js';

const NODE = await quickProgram(new URL('support/orders-node.js', import.meta.url));
const LONG = { timeout: 120_000 };

const byItem = (list: readonly Order[]): Order[] => list.toSorted((a, b) => a.item.localeCompare(b.item));

describe('an app without options whose commands use the clock and random numbers', () => {
  it('keeps each acknowledged value through a kill of the leader and a kill of all nodes', async () => {
    await using cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
    const members = JSON.stringify(Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address])));
    const ids = cluster.nodes.map(({ id }) => id);
    const launch = (id: string) => cluster.launch(id, [process.execPath, NODE, id, cluster.node(id).dataDir, members]);
    await Promise.all(ids.map(launch));
    await using shop = connect(orders, cluster.addresses, LONG);
    const acknowledged: Order[] = [];
    const moreOrders = (): Promise<unknown> => {
      const { length } = acknowledged;
      return until(() => acknowledged.length >= length + 20, 'more orders', LONG.timeout);
    };

    let isOver = false;
    const callers = ['a', 'b', 'c'].map(async (caller) => {
      for (let i = 0; !isOver; i++) acknowledged.push(await shop.commands.place(`${caller}${i}`));
    });
    const kills = (async () => {
      await moreOrders();
      const leader = await until(async () => (await shop.client.status()).leader, 'a leader');
      await cluster.kill(leader);
      await moreOrders();
      await launch(leader);
      await moreOrders();
      await Promise.all(ids.map((id) => cluster.kill(id)));
      await Promise.all(ids.map(launch));
      await moreOrders();
    })().finally(() => (isOver = true));
    await Promise.all([kills, ...callers]);

    const { commitIndex: minIndex } = await shop.client.status(await shop.client.upToDateNode());
    for (const { id, address } of cluster.nodes) {
      await using one = connect(orders, address, LONG);
      const stored = await one.queries.all(undefined, { level: { type: 'local', minIndex } });
      expect(byItem(stored), id).to.deep.equal(byItem(acknowledged));
      expect(cluster.log(id)).to.not.match(/replica|differ|stopped/);
    }
  }).timeout(300_000);
});

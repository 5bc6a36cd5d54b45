import { ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from '../../src/index.js';
import type { Order } from '../declared/support/orders.js';
import { orders } from './support/orders.js';

const NODE = await quickProgram(new URL('support/orders-node.js', import.meta.url));
const LONG = { timeout: 120_000 };
const OWNERS = ['ann', 'pat', 'zoe'];

const byItem = (list: readonly Order[]): Order[] => list.toSorted((a, b) => a.item.localeCompare(b.item));

describe('a sharded app without options whose commands use the clock and random numbers', () => {
  it('keeps each acknowledged value through kills of leaders and of all hosts, and a split', async () => {
    await using cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
    const members = JSON.stringify(Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address])));
    const ids = cluster.nodes.map(({ id }) => id);
    const launch = (id: string) => cluster.launch(id, [process.execPath, NODE, id, cluster.node(id).dataDir, members]);
    await Promise.all(ids.map(launch));
    await using shop = connect(orders, cluster.addresses, LONG);
    const acknowledged = OWNERS.map((): Order[] => []);
    const moreOrders = (): Promise<unknown> => {
      const goals = acknowledged.map(({ length }) => length + 10);
      return until(() => acknowledged.every(({ length }, i) => length >= goals[i]!), 'more orders', LONG.timeout);
    };
    const killLeaderOf = async (key: string): Promise<void> => {
      const leaderOf = () => shop.shards.callAt(key, async (group) => (await group.status()).leader);
      const leader = await until(leaderOf, 'a leader');
      await cluster.kill(leader);
      await moreOrders();
      await launch(leader);
      await moreOrders();
    };

    let isOver = false;
    const callers = OWNERS.map(async (owner, position) => {
      for (let i = 0; !isOver; i++) acknowledged[position]!.push(await shop.commands.place({ owner, item: `${i}` }));
    });
    const kills = (async () => {
      await moreOrders();
      await until(async () => (await shop.admin.map()).shards.length === 2, 'the initial shards', LONG.timeout);
      await killLeaderOf('ann');
      await Promise.all([shop.admin.split('t', { ...LONG, hosts: ids }), killLeaderOf('pat')]);
      await Promise.all(ids.map((id) => cluster.kill(id)));
      await Promise.all(ids.map(launch));
      await moreOrders();
    })().finally(() => (isOver = true));
    await Promise.all([kills, ...callers]);

    expect((await shop.admin.map()).shards).to.have.length(3);
    for (const [position, owner] of OWNERS.entries())
      expect(byItem(await shop.queries.of(owner)), owner).to.deep.equal(byItem(acknowledged[position]!));
    for (const id of ids) expect(cluster.log(id)).to.not.match(/differ|has stopped/);
  }).timeout(300_000);
});

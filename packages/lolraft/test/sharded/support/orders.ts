import { randomUUID } from 'node:crypto';
import { shardApp } from '@lolraft/sharding/declared';
import { defineApp, Table } from '../../../src/index.js';
import type { Order } from '../../declared/support/orders.js';

/** An app without options, whose command gives another result each time that it runs. */
const app = defineApp({
  name: 'orders',
  state: () => ({ orders: new Table<[string, string], Order>() }),
  commands: {
    place({ orders }, { owner, item }: { owner: string; item: string }): Order {
      const order = { id: randomUUID(), item, placedAt: Date.now(), discount: Math.random() };
      orders.set([owner, order.id], order);
      return order;
    },
  },
  queries: { of: ({ orders }, owner: string) => [...orders.values({ prefix: [owner] })] },
});

export const orders = shardApp(app, { place: ({ owner }) => owner, of: (owner) => owner });

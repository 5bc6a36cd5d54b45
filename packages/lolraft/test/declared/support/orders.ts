import { randomUUID } from 'node:crypto';
import { defineApp, Table } from '../../../src/index.js';

export interface Order {
  readonly id: string;
  readonly item: string;
  readonly placedAt: number;
  readonly discount: number;
}

/** An app without options, whose command gives another result each time that it runs. */
export const orders = defineApp({
  name: 'orders',
  state: () => ({ orders: new Table<string, Order>() }),
  commands: {
    place(state, item: string): Order {
      const order = { id: randomUUID(), item, placedAt: Date.now(), discount: Math.random() };
      state.orders.set(order.id, order);
      return order;
    },
  },
  queries: { all: (state) => [...state.orders.values()] },
});

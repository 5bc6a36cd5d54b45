// The shop's commands on plain Maps outside the state. Rows have their stored format, but no check, order, rollback,
// digest or snapshot.
import { parse, stringify } from 'devalue';
import { defineApp } from 'lolraft';
import { app as shop } from './shop.js';

export { request, setup } from './shop.js';

function table(): never {
  const rows = new Map<string, string>();
  return {
    get: (key: unknown): unknown => parse(rows.get(String(key)) as string),
    set: (key: unknown, row: unknown) => rows.set(String(key), stringify(row)),
  } as never;
}

const state = { ...shop.state(), customers: table(), orders: table(), ordersByCustomer: table() };

export const app = defineApp({
  name: 'shop',
  state: () => ({}),
  commands: {
    addCustomers: (_, count: number, context) => shop.commands.addCustomers(state, count, context),
    placeOrder: (_, order: never, context) => shop.commands.placeOrder(state, order, context),
  },
});

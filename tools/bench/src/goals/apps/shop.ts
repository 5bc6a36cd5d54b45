// A realistic app, as a module for `--module`: ten tables, rows that are objects with a Date, an index, plain fields.
import { type DeclaredClient, defineApp, Table } from 'lolraft';
import { type Customer, CUSTOMERS, customerOf, type OrderInput, orderOf, TAX_RATE, totalOf } from './orders.js';

interface Named {
  name: string;
  createdAt: Date;
}

interface Order extends OrderInput {
  status: 'open' | 'shipped';
  shipTo: string;
  total: number;
  placedAt: Date;
}

export const app = defineApp({
  name: 'shop',
  state: () => ({
    customers: new Table<number, Customer & Named>(),
    orders: new Table<number, Order>(),
    ordersByCustomer: new Table<[customer: number, order: number], { total: number; placedAt: Date }>(),
    products: new Table<number, Named>(),
    categories: new Table<number, Named>(),
    suppliers: new Table<number, Named>(),
    warehouses: new Table<number, Named>(),
    carriers: new Table<number, Named>(),
    coupons: new Table<number, Named>(),
    employees: new Table<number, Named>(),
    currency: 'EUR',
    taxRate: TAX_RATE,
    ordersPlaced: 0,
  }),
  commands: {
    addCustomers({ customers }, count: number, { now }) {
      for (let id = 0; id < count; id++) customers.set(id, { ...customerOf(id), createdAt: new Date(now) });
    },
    /** Reads one row, and writes an order, its entry in an index, and a counter. */
    placeOrder(state, order: OrderInput, { now }) {
      const customer = state.customers.get(order.customer);
      if (customer === undefined) throw new RangeError(`there is no customer ${order.customer}`);
      const total = totalOf(order, customer.discount, state.taxRate);
      const shipTo = `${customer.name}, ${customer.city}`;
      state.orders.set(order.id, { ...order, status: 'open', shipTo, total, placedAt: new Date(now) });
      state.ordersByCustomer.set([order.customer, order.id], { total, placedAt: new Date(now) });
      state.ordersPlaced++;
      return total;
    },
  },
  queries: {
    countDiscounted({ customers }) {
      let count = 0;
      for (const { discount } of customers.values()) if (discount > 0) count++;
      return count;
    },
  },
});

export function setup(client: DeclaredClient<typeof app>): Promise<void> {
  return client.commands.addCustomers(CUSTOMERS);
}

export function request(client: DeclaredClient<typeof app>, n: number): Promise<number> {
  return client.commands.placeOrder(orderOf(n));
}

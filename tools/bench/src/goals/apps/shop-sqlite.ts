// The shop on SQLite, with a log of changes.
import { sqlite } from '@lolraft/app-sqlite';
import { type DeclaredClient, defineApp } from 'lolraft';
import { type Customer, CUSTOMERS, customerOf, type OrderInput, orderOf, totalOf } from './orders.js';
import { SHOP_SCHEMA, UPDATE_ORDER } from './shop-schema.js';

const UPSERT = `INSERT INTO orders VALUES (?, ?, ?, ?, ?, 'open', ?, ?, ?) ${UPDATE_ORDER}`;

export const app = defineApp({
  name: 'shop',
  // This option makes 0.4.0 log changes too, in `--goals older`.
  replicate: 'changes',
  state: sqlite(SHOP_SCHEMA),
  commands: {
    addCustomers(db, { first, count }: { first: number; count: number }) {
      const insert = db.prepare('INSERT INTO customers VALUES (?, ?, ?, ?, ?)');
      for (let id = first; id < first + count; id++) {
        const { name, email, city, discount } = customerOf(id);
        insert.run(id, name, email, city, discount);
      }
    },
    /** Reads one row, and writes an order, its entry in an index, and a counter. */
    placeOrder(db, order: OrderInput, { now }) {
      const { id, product, quantity, price } = order;
      const customer = db
        .prepare<Omit<Customer, 'email'>>('SELECT name, city, discount FROM customers WHERE id = ?')
        .get(order.customer);
      if (customer === undefined) throw new RangeError(`there is no customer ${order.customer}`);
      const [total, shipTo] = [totalOf(order, customer.discount), `${customer.name}, ${customer.city}`];
      db.prepare(UPSERT).run(id, order.customer, product, quantity, price, shipTo, total, now.getTime());
      db.prepare('UPDATE counters SET orders_placed = orders_placed + 1').run();
      return total;
    },
  },
});

/** The rows that one command adds: few enough for a command's time limit. */
const BATCH = 100;

export async function setup(client: DeclaredClient<typeof app>): Promise<void> {
  for (let first = 0; first < CUSTOMERS; first += BATCH) await client.commands.addCustomers({ first, count: BATCH });
}

export function request(client: DeclaredClient<typeof app>, n: number): Promise<number> {
  return client.commands.placeOrder(orderOf(n));
}

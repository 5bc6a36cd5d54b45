// A realistic app, as a module for `--module`: ten tables, rows that are objects with a Date, an index, plain fields.
import { type DeclaredClient, defineApp, Table } from 'lolraft';

interface Named {
  name: string;
  createdAt: Date;
}

interface Customer extends Named {
  email: string;
  city: string;
  discount: number;
}

interface OrderInput {
  id: number;
  customer: number;
  product: string;
  quantity: number;
  price: number;
}

interface Order extends OrderInput {
  status: 'open' | 'shipped';
  shipTo: string;
  total: number;
  placedAt: Date;
}

const CUSTOMERS = 2_000;
/** Orders are overwritten, so that a faster build does not get a larger state. */
const ORDERS = 10_000;
/** A prime, which scatters consecutive requests over all orders. */
const STRIDE = 7_919;

export const app = defineApp({
  name: 'shop',
  state: () => ({
    customers: new Table<number, Customer>(),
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
    taxRate: 0.19,
    ordersPlaced: 0,
  }),
  commands: {
    addCustomers({ customers }, count: number, { now }) {
      for (let id = 0; id < count; id++) {
        const [name, email] = [`Customer ${id}`, `customer${id}@example.com`];
        customers.set(id, { name, email, city: 'Lisbon', discount: (id % 4) / 20, createdAt: new Date(now) });
      }
    },
    /** Reads one row and writes two. */
    placeOrder(state, order: OrderInput, { now }) {
      const customer = state.customers.get(order.customer);
      if (customer === undefined) throw new RangeError(`there is no customer ${order.customer}`);
      const total = Math.round(order.quantity * order.price * (1 - customer.discount) * (1 + state.taxRate));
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
  const id = (n * STRIDE) % ORDERS;
  const item = { product: `product-${n % 499}`, quantity: 1 + (n % 3), price: 1_999 };
  return client.commands.placeOrder({ id, customer: id % CUSTOMERS, ...item });
}

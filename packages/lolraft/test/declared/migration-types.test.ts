// The apps are exported, so the build also shows that a program can emit their declarations.
import { expect } from 'chai';
import { defineApp, type Migration, type StateOf, Table } from '../../src/index.js';

interface Order {
  item: string;
  status: 'open' | 'paid';
}

export const bank = defineApp({
  name: 'bank',
  state: () => ({ balance: 0, fees: 0 }),
  migrations: { addFees: (state) => void (state.fees = 0) },
  commands: { pay: (state, cents: number) => (state.balance -= cents) },
});

export const shop = defineApp({
  name: 'shop',
  state: () => ({ orders: new Table<[string, number], Order>(), stock: new Table<string, number>(), total: 0 }),
  migrations: {
    *inSteps(state, { tasks }) {
      for (const order of state.orders.values()) yield (order.status = 'open');
      for (const task of tasks) task.drop();
      // @ts-expect-error A present field keeps its type.
      state.total = '0';
    },
    inferred: {
      rows: {
        orders: ({ paid, ...row }, [user]) => ({ ...row, item: row.item.trim() + user.trim(), status: paid ?? 'open' }),
        stock: (count, item) => count * item.length,
      },
    },
    // @ts-expect-error The row is a number.
    wrongRow: { rows: { stock: (count) => count satisfies string } },
    removedField(state) {
      state.total = state['sum'] as number;
      delete state['sum'];
    },
    olderState: (state: { sum: string; carts: Table<string, number> }) => state.carts.set(state.sum, 1),
    olderRow: { rows: { orders: (row: { title: string }) => ({ item: row.title }), stock: (row: string) => +row } },
    removedTable: { rows: { carts: (row, key) => ({ ...row, key }), lists: (row: string[]) => row.length } },
    empty: () => undefined,
  },
  commands: { total: (state) => state.total },
});

const double: Migration<StateOf<typeof bank>> = (state) => (state.fees *= 2);

export const spread = defineApp({
  ...bank,
  state: () => ({ ...bank.state(), limit: 0 }),
  migrations: { ...bank.migrations, double, addLimit: (state) => (state.limit = state.fees + 1) },
  commands: { ...bank.commands, limit: (state) => state.limit },
});

const old = defineApp({ name: 'bank', version: 7, state: bank.state, commands: bank.commands });
export const moved = defineApp({ ...old, replicate: 'changes', previous: old });

/** Only the compiler runs this. */
export function mistakes(): void {
  // @ts-expect-error The option has only one value.
  defineApp({ ...old, replicate: 'rows' });
  // @ts-expect-error SQL belongs into `sqlite`.
  defineApp({ ...bank, migrations: { a: 'DROP TABLE t' } });
  // @ts-expect-error The tables belong into `rows`.
  defineApp({ ...shop, migrations: { a: { stock: () => 1 } } });
  // @ts-expect-error A table needs a function.
  defineApp({ ...shop, migrations: { a: { rows: { carts: 1 } } } });
  // @ts-expect-error A migration adds no field to the state of commands.
  defineApp({ ...shop, commands: { sum: (state) => String(state['sum']) } });
}

describe('a spread of an app', () => {
  it('has its migrations', () => {
    expect(Object.keys(defineApp({ ...spread }).migrations)).to.deep.equal(['addFees', 'double', 'addLimit']);
  });

  it('needs no previous after the move from a log of calls', () => {
    expect(defineApp({ ...moved }).version).to.equal(1);
  });
});

import { defineApp, Table } from '../../../src/index.js';

export const before = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table<number, { name: string; cents: number }>() }),
  commands: {
    fill({ rows }, count: number) {
      for (let key = rows.size, end = key + count; key < end; key++) rows.set(key, { name: `row ${key}`, cents: 1 });
      return rows.size;
    },
  },
  queries: { cents: ({ rows }, keys: number[]) => keys.map((key) => rows.get(key)?.cents) },
});

export const after = defineApp({
  ...before,
  migrations: { toCents: { rows: { rows: (row) => ({ ...row, cents: 100 * row.cents }) } } },
});

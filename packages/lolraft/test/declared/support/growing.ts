import { defineApp, Table } from '../../../src/index.js';

const name = 'growing';
const state = () => ({ rows: new Table<number, { text: string }>() });
type State = ReturnType<typeof state>;
const commands = {
  add({ rows }: State, { count, text }: { count: number; text: string }) {
    for (let i = 0; i < count; i++) rows.set(rows.size, { text });
    return rows.size;
  },
  clear: ({ rows }: State) => rows.clear(),
};
const queries = { size: ({ rows }: State) => rows.size };

export const BUILDS = {
  first: defineApp({ name, state, commands, queries }),
  migrated: defineApp({
    name,
    state,
    commands,
    queries,
    migrations: { mark: { rows: { rows: ({ text }) => ({ text: `${text}!` }) } } },
  }),
};

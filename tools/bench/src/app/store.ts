import { defineApp, Table } from 'lolraft';

/** The declared app of the benchmark: a table of texts. */
export const store = defineApp({
  name: 'store',
  state: () => ({ rows: new Table<string, string>() }),
  commands: {
    put(state, { key, value }: { key: string; value: string }) {
      state.rows.set(key, value);
    },
  },
  queries: { get: (state, key: string) => state.rows.get(key) },
});

import { defineApp, Table } from '@lolraft/app';
import { shardApp } from '@lolraft/sharding/declared';

interface Put {
  readonly key: string;
  readonly value: string | null;
}

const map = defineApp({
  name: 'map',
  state: () => ({ values: new Table<string, string | null>() }),
  commands: {
    put({ values }, { key, value }: Put) {
      const previous = values.get(key) ?? null;
      values.set(key, value);
      return previous;
    },
    cas({ values }, { key, value, expected }: Put & { readonly expected: string | null }) {
      const matches = (values.get(key) ?? null) === expected;
      if (matches) values.set(key, value);
      return matches;
    },
  },
  queries: { get: ({ values }, key: string) => values.get(key) ?? null },
});

/** A map whose histories the testkit can check. */
export const MAP_APP = shardApp(map, { put: ({ key }) => key, cas: ({ key }) => key, get: (key) => key });

export const KEYS: readonly string[] = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

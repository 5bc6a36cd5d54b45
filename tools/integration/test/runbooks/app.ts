import { shardApp } from '@lolraft/sharding/declared';
import { defineApp, Table } from 'lolraft';

/** Counts the writes of each key, so that a command that is applied twice shows. */
export const tally = defineApp({
  name: 'tally',
  state: () => ({ counts: new Table<string, number>() }),
  commands: {
    add({ counts }, key: string) {
      counts.set(key, (counts.get(key) ?? 0) + 1);
    },
  },
  queries: { count: ({ counts }, key: string) => counts.get(key) ?? 0 },
});

export const shardedTally = shardApp(tally, { add: (key) => key, count: (key) => key });

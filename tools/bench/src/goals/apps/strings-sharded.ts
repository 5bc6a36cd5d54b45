// The app with strings, on four shards.
import { shardApp, type ShardedAppClient } from '@lolraft/sharding/declared';
import { defineApp } from 'lolraft';
import { KEYS, keyOf, app as strings } from './strings.js';

export { request } from './strings.js';

const SHARDS = 4;

// A spread would copy `replicate` in 0.4.0, which refuses that on shards.
const { name, state, commands, queries } = strings;

export const app = shardApp(defineApp({ name, state, commands, queries }), {
  put: ({ key }) => key,
  get: (key) => key,
});

export async function setup({ admin }: ShardedAppClient<typeof strings>): Promise<void> {
  for (let shard = 1; shard < SHARDS; shard++) await admin.split(keyOf((shard * KEYS) / SHARDS));
}

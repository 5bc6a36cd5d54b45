// A stock of goods on three nodes, whose keys are split over groups while it is used. `npm run example shards`
import { shardApp } from '@lolraft/sharding/declared';
import { connect, defineApp, start, Table } from 'lolraft';

const stock = defineApp({
  name: 'stock',
  state: () => ({ pieces: new Table<string, number>() }),
  commands: {
    deliver({ pieces }, { item, add }: { item: string; add: number }) {
      pieces.set(item, (pieces.get(item) ?? 0) + add);
    },
  },
  queries: { count: ({ pieces }, item: string) => pieces.get(item) ?? 0 },
});

// The shard key of each command and query. A call can use only the rows of its key.
const sharded = shardApp(stock, { deliver: ({ item }) => item, count: (item) => item });

const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const nodes = await Promise.all(Object.keys(members).map((id) => start({ id, members, app: sharded })));
const client = connect(sharded, Object.values(members), { timeout: '60s' }); // A first call waits for the bootstrap.
const { admin } = client;

const items = ['apples', 'figs', 'melons', 'pears'];
const deliveries = items.map(async (item) => {
  for (let i = 0; i < 50; i++) await client.commands.deliver({ item, add: 1 });
});
await admin.split('m'); // The clients go on, and notice nothing.
await Promise.all(deliveries);

for (const { from, group } of (await admin.map()).shards) console.log(`keys from "${from}" are in group ${group}`);
for (const item of items) console.log(`${await client.queries.count(item)} ${item}`);

await client.close();
await Promise.all(nodes.map((node) => node.close()));

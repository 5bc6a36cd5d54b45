// A stock of goods on three hosts, whose keys are split over groups while it is used. `npm run example shards`
import { defineApp, Table } from '@lolraft/app';
import { openStorage } from '@lolraft/data-directory';
import { ShardAdmin, ShardHost } from '@lolraft/sharding';
import { hostShardedApp, shardApp, ShardedAppClient } from '@lolraft/sharding/declared';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';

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

const members = [7001, 7002, 7003].map((port, i) => ({ id: `n${i + 1}`, address: `ws://127.0.0.1:${port}` }));
const endpoints = members.map(({ address }) => address);
const hosts = await Promise.all(
  members.map(async ({ id, address }) =>
    ShardHost.start({
      ...{ id, members, initial: 'new' as const, cluster: { name: 'stock', token: 'readme' } },
      app: hostShardedApp(sharded),
      transport: new WsTransport({ listen: address.replace('ws://', '') }),
      storage: await openStorage(`data/stock-${id}`),
      snapshots: new FsSnapshots(`data/stock-${id}/snapshots`),
      clients: new WsClientTransport(),
    }),
  ),
);

const client = new ShardedAppClient(sharded, { transport: new WsClientTransport(), endpoints });
const admin = new ShardAdmin({ transport: new WsClientTransport(), endpoints });

const items = ['apples', 'figs', 'melons', 'pears'];
const deliveries = items.map(async (item) => {
  for (let i = 0; i < 50; i++) await client.commands.deliver({ item, add: 1 });
});
await admin.split('m'); // The clients go on, and notice nothing.
await Promise.all(deliveries);

for (const { from, group } of (await admin.map()).shards) console.log(`keys from "${from}" are in group ${group}`);
for (const item of items) console.log(`${await client.queries.count(item)} ${item}`);

await Promise.all([client.close(), admin.close()]);
await Promise.all(hosts.map((host) => host.close()));

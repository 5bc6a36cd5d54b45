// A stock of goods on three hosts, whose keys are split over groups while it is used. `npm run example shards`
import { openStorage } from '@lolraft/data-directory';
import { type KeyedApp, keyedApp, KeyedClient, ShardAdmin, ShardHost } from '@lolraft/sharding';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';

type Delivery = { item: string; add: number };

// The whole app: what a command is about, and what it makes of the value there.
const stock: KeyedApp<Delivery, number, number> = {
  keyOf: ({ item }) => item,
  apply: (pieces = 0, { add }) => ({ value: pieces + add, answer: pieces + add }),
  strict: true, // Refuses what JSON does not bring back, such as a Set.
};

const members = [7001, 7002, 7003].map((port, i) => ({ id: `n${i + 1}`, address: `ws://127.0.0.1:${port}` }));
const endpoints = members.map(({ address }) => address);
const hosts = await Promise.all(
  members.map(async ({ id, address }) =>
    ShardHost.start({
      ...{ id, members, initial: 'new' as const, cluster: { name: 'stock', token: 'readme' } },
      app: () => keyedApp(stock),
      transport: new WsTransport({ listen: address.replace('ws://', '') }),
      storage: await openStorage(`data/shards-${id}`),
      snapshots: new FsSnapshots(`data/shards-${id}/snapshots`),
      clients: new WsClientTransport(),
    }),
  ),
);

const client = new KeyedClient(stock, { transport: new WsClientTransport(), endpoints });
const admin = new ShardAdmin({ transport: new WsClientTransport(), endpoints });

const deliveries = ['apples', 'figs', 'melons', 'pears'].map(async (item) => {
  for (let i = 0; i < 50; i++) await client.write({ item, add: 1 });
});
await admin.split('m'); // The clients go on, and notice nothing.
await Promise.all(deliveries);

for (const { from, group } of (await admin.map()).shards) console.log(`keys from "${from}" are in group ${group}`);
for await (const [item, pieces] of client.entries()) console.log(`${pieces} ${item}`);

await Promise.all([client.close(), admin.close()]);
await Promise.all(hosts.map((host) => host.close()));

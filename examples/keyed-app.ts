// A value for each key on shards, in the formats of the former `keyedApp`. `npm run example keyed-app`
import { ShardHost } from '@lolraft/sharding';
import { FsSnapshots, openStorage, WsClientTransport, WsTransport } from 'lolraft';
import { type KeyedApp, keyedApp } from './keyed/app.js';
import { KeyedClient } from './keyed/client.js';

const visits: KeyedApp<{ page: string }, number, number> = {
  keyOf: ({ page }) => page,
  apply: (count = 0) => ({ value: count + 1, answer: count + 1 }),
};

const address = 'ws://127.0.0.1:7001';
const host = await ShardHost.start({
  id: 'n1',
  cluster: { name: 'visits', token: 'example' },
  initial: 'new',
  members: [{ id: 'n1', address }],
  app: () => keyedApp(visits),
  transport: new WsTransport({ listen: 7001 }),
  clients: new WsClientTransport(),
  storage: await openStorage('data/visits/n1'),
  snapshots: new FsSnapshots('data/visits/n1/snapshots'),
});

const client = new KeyedClient(visits, { transport: new WsClientTransport(), endpoints: [address], timeout: 60_000 });
for (const page of ['home', 'about', 'home']) await client.write({ page });
for await (const [page, count] of client.entries()) console.log(`${page}: ${count}`);

await client.close();
await host.close();

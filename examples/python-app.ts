// The state machine in Python: named counters, which any other language could keep too. Needs python3.
import { fileURLToPath } from 'node:url';
import { AppBridge, keepNode } from '@lolraft/app-bridge';
import {
  FsSnapshots,
  jsonCodec,
  openStorage,
  RaftAppClient,
  RaftClient,
  RaftNode,
  WsClientTransport,
  WsTransport,
} from 'lolraft';

/** What clients have to know of an app in another language: its command, response and query. */
const codec = jsonCodec<{ name: string; add: number }, number, { name: string }>();

// The Python program. lol_app.py, in the same folder, communicates with the node and needs only Python.
const PROGRAM = fileURLToPath(
  new URL('examples/python/counter.py', import.meta.resolve('@lolraft/app-bridge').replace(/dist\/.*/, '')),
);

const bridge = await AppBridge.open({ command: { file: 'python3', args: [PROGRAM] } });
// If Python dies, it is started again, and gets its state back from the log.
const kept = await keepNode({
  bridge,
  codec,
  start: async (app) =>
    RaftNode.start({
      app,
      id: 'n1',
      cluster: { name: 'python', token: 'example' },
      initial: 'new',
      members: [{ id: 'n1', address: 'ws://127.0.0.1:7001' }],
      transport: new WsTransport({ listen: 7001 }),
      storage: await openStorage('data/python/n1'),
      snapshots: new FsSnapshots('data/python/n1/snapshots'),
    }),
});

const client = new RaftClient({
  transport: new WsClientTransport(),
  endpoints: ['ws://127.0.0.1:7001'],
  timeout: 60_000,
});
const counters = new RaftAppClient(client, codec);
for (let visits = 0; visits < 10; ) {
  visits = (await counters.write({ name: 'visits', add: 1 })).value;
  console.log(`Python has counted to ${visits}`);
}
await counters.close();
await kept.close();
await bridge.close();

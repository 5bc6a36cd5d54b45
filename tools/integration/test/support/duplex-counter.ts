// A service that streams in both directions, and a client that calls it.
import { RaftClient } from '@lolraft/raft-client';
import { type DuplexMethod, jsonCodec, RaftNode, typedApp } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';

const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
const bytes = (value: string) => new TextEncoder().encode(value);

let total = 0;
const counter = {
  apply: (add: number): number => (total += add),
  query: (): number => total,
  install: (): void => void (total = 0),
};
const add = (node: RaftNode<number, number, null, number>): DuplexMethod => ({
  role: 'write',
  handle: async function* (messages) {
    for await (const message of messages) yield bytes(`${(await node.write(Number(text(message)))).value}`);
  },
});

await using node = await RaftNode.start({
  id: 'n1',
  cluster: { name: 'demo', token: 'green' },
  initial: 'new',
  members: [{ id: 'n1', address: 'ws://127.0.0.1:7001' }],
  app: typedApp(counter, jsonCodec<number, number, null>()),
  transport: new WsTransport({ listen: 7001 }),
  storage: new MemoryStorage(),
  services: (own) => [{ name: 'demo.v1.Counter', methods: {}, duplex: { Add: add(own) } }],
});
await using client = new RaftClient({ transport: new WsClientTransport(), endpoints: [node.address] });
const numbers = ['1', '2', '3'].map(bytes); // or an async generator
for await (const sum of client.duplex('demo.v1.Counter', 'Add', numbers)) console.log(`the total is ${text(sum)}`);

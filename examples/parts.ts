// The counter of the README, composed from its parts, so that you can choose the transport, storage or snapshots.
import { setInterval } from 'node:timers/promises';
import { openStorage } from '@lolraft/data-directory';
import { jsonCodec, RaftNode, typedApp, type StoredSnapshot, type TypedCommand } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { WsTransport } from '@lolraft/transport-ws';

type Add = { add: number };

class Counter {
  #total = 0;
  apply = ({ add }: Add): number => (this.#total += add);
  query = (): number => this.#total;
  install = async (from?: StoredSnapshot) => void (this.#total = await totalOf(from));
  // The next snapshot, from the last one and the commands since.
  fold = (old: StoredSnapshot | undefined, commands: AsyncIterable<readonly TypedCommand<Add>[]>) => ({
    async *read() {
      let total = await totalOf(old);
      for await (const batch of commands) for (const { command } of batch) total += command.add;
      yield new TextEncoder().encode(`${total}`);
    },
  });
}

async function totalOf(snapshot?: StoredSnapshot): Promise<number> {
  return Number(await new Response(snapshot && ReadableStream.from(snapshot.read())).text());
}

const id = process.argv[2] ?? 'n1';
const members = [1, 2, 3].map((n) => ({ id: `n${n}`, address: `ws://127.0.0.1:${7000 + n}` }));
await using node = await RaftNode.start({
  ...{ id, members, initial: 'new' as const, cluster: { name: 'counter', token: 'readme' } },
  app: typedApp(new Counter(), jsonCodec<Add, number, 'total'>()),
  transport: new WsTransport({ listen: `127.0.0.1:${7000 + Number(id.slice(1))}` }),
  storage: await openStorage(`data/${id}`),
  snapshots: new FsSnapshots(`data/${id}/snapshots`),
});
for await (const _ of setInterval(500)) {
  if ((await node.waitForLeader()) !== id) continue;
  await node.write({ add: 1 }).then(
    ({ index, value }) => console.log(`${id} leads; the counter is ${value}, written at index ${index}`),
    (error: unknown) => console.log(`${id} leads no longer:`, error),
  );
}

// A `RaftApp`, through `start` and `RaftAppClient`.
import { text } from 'node:stream/consumers';
import type { TypedApp } from '@lolraft/raft-core';
import { jsonCodec, RaftAppClient, RaftClient, start, typedApp, WsClientTransport } from 'lolraft';
import { startOptions } from '../world/launch.js';
import { Violation, type World } from '../world/world.js';
import type { Service } from './service.js';

type Row = readonly [id: number, index: number];
type Journal = TypedApp<number, number, null, readonly Row[]>;

const CODEC = jsonCodec<number, number, null, readonly Row[]>();
const encode = (rows: readonly Row[]): Uint8Array =>
  Buffer.from(rows.map((row) => `${JSON.stringify(row)}\n`).join(''));

function journal(folds: boolean): Journal {
  let rows: Row[] = [];
  const snapshot: Journal['snapshot'] = () => {
    const bytes = encode(rows);
    return { read: () => [bytes] };
  };
  const fold: Journal['fold'] = (old, batches) => ({
    async *read() {
      yield* old?.read() ?? [];
      for await (const batch of batches) yield encode(batch.map(({ command, index }) => [command, index]));
    },
  });
  return {
    apply(id, { index }) {
      rows.push([id, index]);
      return index;
    },
    query: () => rows,
    async install(stored) {
      const lines = stored === undefined ? [] : (await text(stored.read())).split('\n').slice(0, -1);
      rows = lines.map((line) => JSON.parse(line) as Row);
    },
    ...(folds ? { fold } : { snapshot }),
  };
}

/** The value of a write is its index, which a replay must keep. */
export function journalService(world: World): Service {
  const folds = world.random.chance(0.5);
  return {
    hasShards: false,
    mayDiffer: false,
    async launch(settings) {
      const node = await start({ ...startOptions(settings), app: () => typedApp(journal(folds), CODEC) });
      return { host: node.raft.host, close: () => node.close() };
    },
    connect({ endpoints }) {
      const client = new RaftAppClient(new RaftClient({ transport: new WsClientTransport(), endpoints }), CODEC);
      return {
        write: async (id) => String((await client.write(id)).value),
        async read() {
          const contents = new Map<number, string>();
          for (const [id, index] of await client.read(null)) {
            if (contents.has(id)) throw new Violation(`applied twice: write ${id}`);
            contents.set(id, String(index));
          }
          return contents;
        },
      };
    },
  };
}

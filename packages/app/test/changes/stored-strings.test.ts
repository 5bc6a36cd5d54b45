import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import { type Context, defineApp, effect, type Key, Table } from '../../src/index.js';
import { TestLog } from '../support/log.js';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

const SOURCE_LENGTH = 1_000_000;
const CALLS = 20;

const state = () => ({ rows: new Table<Key>() }) as { rows: Table<Key> } & Record<string, unknown>;
const effects = { mail: effect<unknown>() };
type Use = (data: ReturnType<typeof state>, id: string, context: Context<never, typeof effects>) => unknown;

const USES: Record<string, Use> = {
  'a key': ({ rows }, id) => rows.set(id, true),
  'a part of a key': ({ rows }, id) => rows.set([id], true).set(`\0${id}`, true),
  'a row': ({ rows }, id) => rows.set(rows.size, id).set(rows.size, new Set([id])),
  'a field': (data, id) => (data[id.slice(0, 3)] = id),
  'an ordering key': (_, id, { emit }) => emit('mail', new Set([id]), { orderingKey: id }),
};

function usedHeap(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

describe('a substring keeps its source not alive', () => {
  for (const [name, use] of Object.entries(USES))
    it(`as ${name}`, () => {
      const leader = new TestLog(
        defineApp({
          name: 'inbox',
          state: () => ({ ...state(), count: 0 }),
          effects,
          commands: {
            receive(data, position: number, context) {
              const source = Buffer.alloc(SOURCE_LENGTH, `${position % CALLS} `).toString();
              use(data, source.slice(0, 40), context);
              data.count++;
            },
          },
        }),
      ).begin();
      const before = usedHeap();
      // The second half replaces what the first has stored.
      for (let position = 0; position < 2 * CALLS; position++) leader.call('receive', position);
      expect(usedHeap() - before).to.be.below((CALLS / 4) * SOURCE_LENGTH);
      expect(leader.machine.state.fields.decode()).to.include({ count: 2 * CALLS });
    });
});

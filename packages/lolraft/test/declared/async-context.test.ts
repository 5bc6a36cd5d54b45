import { rejects } from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { shardApp } from '@lolraft/sharding/declared';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { z } from 'zod';
import { type DeclaredNode, defineApp, effect, start, Table } from '../../src/index.js';
import { testCluster } from '../../src/testing/index.js';
import { freeMembers } from '../support/cluster.js';

const storage = new AsyncLocalStorage<string>();
const seen = new Set<string>();

function record(what: string): true {
  seen.add(`${what}${storage.getStore() ?? ''}`);
  return true;
}

const plain = defineApp({
  name: 'contexts',
  state: () => ({ rows: new Table<string, boolean>() }),
  input: { add: z.string().refine(() => record('schema')) },
  effects: { mail: effect<string>() },
  commands: {
    add(_, key, { after, emit }) {
      record('command');
      after(0, 'finish', key);
      emit('mail', key);
    },
    finish: ({ rows }, key: string) => void rows.set(key, record('timer')),
    crash(_, key: string) {
      throw new TypeError(key);
    },
  },
  queries: { has: ({ rows }, key: string) => record('query') && rows.has(key) },
});
const shards = shardApp(plain, { add: String, finish: String, crash: String, has: String });
const log = (): void => void record('log');

type Node = Pick<DeclaredNode<typeof plain>, 'commands' | 'queries' | 'watch' | 'handle'>;

async function expectNoStores(node: Node, ...more: string[]): Promise<void> {
  storage.run(' in handle', () => node.handle('mail', () => record('effect')));
  const request = async (key: string): Promise<void> => {
    const watch = node.watch.has(key);
    await watch.next();
    await Promise.all([watch.next(), node.commands.add(key)]);
    await watch.return();
    await node.queries.has(key, { level: 'local' });
    await rejects(node.commands.crash(key));
    expect(storage.getStore()).to.equal(` in ${key}`);
  };
  await Promise.all(['a', 'b', 'c'].map((key) => storage.run(` in ${key}`, request, key)));
  const expected = ['schema', 'command', 'timer', 'query', 'effect', 'log', ...more];
  await until(() => expected.every((what) => [...seen].join().includes(what)), 'all have run');
  expect([...seen]).to.have.members(expected);
}

describe('the AsyncLocalStorage of a request', () => {
  const nodes = new LocalCluster();
  beforeEach(() => seen.clear());
  afterEach(() => nodes[Symbol.asyncDispose]());
  after(() => storage.disable());

  async function startInRequest(app: unknown) {
    nodes.members = await freeMembers(['n1']);
    const options = { ...nodes.options('n1'), app: app as typeof plain, log };
    return nodes.adopt(await storage.run(' in start', () => start(options)));
  }

  for (const [name, app] of Object.entries({ 'one group': plain, shards }))
    it(`reaches no work of a node with ${name}`, async () => {
      const node = await startInRequest(app);
      storage.run(' in cron', () => node.cron('tick', '* * * * * *', () => record('cron')));
      await expectNoStores(node, 'cron');
    });

  it('reaches no work of a test cluster', async () => {
    await using cluster = await testCluster(plain, { log });
    await expectNoStores(cluster);
  });

  it('does not reach the work of lead, whose own store reaches no other work', async () => {
    const node = await startInRequest(plain);
    await node.commands.finish('z');
    const work = (): void => {
      record('lead');
      storage.enterWith(' in the work');
    };
    storage.run(' in lead', () => node.lead(work));
    await expectNoStores(node, 'lead');
  });
});

import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredNode, defineApp, effect, type NodeOptions, start } from 'lolraft';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';
import { Cluster, raftctl } from './support/cluster.js';

const app = defineApp({
  name: 'billing',
  state: sqlite('CREATE TABLE orders (id)'),
  effects: { charge: effect<unknown>() },
  commands: {
    order: (db, id: string) => void db.prepare('INSERT INTO orders VALUES (?)').run(id),
    plan: (_db, _input: undefined, { after }): string => after(0, 'bill'),
    bill(db, _input: undefined, { emit }) {
      for (const order of db.prepare('SELECT id FROM orders ORDER BY id').all()) emit('charge', order);
    },
  },
});
type Node = DeclaredNode<typeof app>;

/** No effect has a handler, so all stay pending. */
async function keysOf(node: Node): Promise<string[]> {
  await until(async () => (await node.status()).timers === 0, 'the timer has fired');
  return (await node.tasks()).tasks.map(({ key }) => key);
}

describe("the keys of a timer's effects on SQLite", function () {
  this.timeout(120_000);

  it('stay with their input after a replay of the archive, and after a forced recovery', async () => {
    await using cluster = await Cluster.of(1);
    const open = async (folder: string, options: Partial<NodeOptions> = {}): Promise<Node> => {
      await cluster.stop('n1');
      const common = { ...cluster.options('n1'), folder: cluster.path(folder), sqlite: BINDING };
      return cluster.adopt(await start({ ...common, app, ...options }));
    };
    const from = cluster.path('archive');
    const first = await open('first', { backup: { to: from, logInterval: 20 } });
    await until(() => raftctl('archive', 'verify', from).then(Boolean, () => false), 'the first backup');
    await first.commands.order('b');
    await first.commands.plan();
    await keysOf(first);
    // The next entry sets the second timer, and the one after it fires that.
    const fired = first.raft.status().appliedIndex + 2;
    await first.commands.plan();
    const before = await keysOf(first);

    // No timer fires in a drill, so another order gets ahead.
    await (await open('restored', { restore: { from, before: fired }, drill: true })).commands.order('a');
    await cluster.stop('n1');
    await raftctl('recover', cluster.path('restored'), '--into', cluster.path('recovered'), '--yes-i-know');
    for (const folder of ['restored', 'recovered']) {
      const after = await keysOf(await open(folder));
      expect(
        after.map((key) => before.indexOf(key)),
        folder,
      ).to.deep.equal([0, -1, 1]);
    }
  });
});

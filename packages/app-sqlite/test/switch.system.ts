import { asReleased } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredNode, defineApp } from 'lolraft';
import { ROWS, type SqlApp, sqlApp } from './support/app.js';
import { Cluster } from './support/cluster.js';

const IDS = ['n1', 'n2', 'n3'];
const base = sqlApp(ROWS);
const app = defineApp({
  ...base,
  commands: {
    ...base.commands,
    draw: (db) => void db.prepare('INSERT INTO t (v) VALUES (?)').run(Math.random()),
    fill(db, count: number) {
      for (let i = 0; i < count; i++) db.prepare('INSERT INTO t (v) VALUES (?)').run('x'.repeat(100_000));
    },
  },
});
type Node = DeclaredNode<typeof app>;

const switched = (node: DeclaredNode<SqlApp>): Promise<unknown> =>
  until(async () => (await node.status()).switchWaitsFor === undefined, 'the log of calls ends');

describe('the end of a log of calls in SQLite', () => {
  it('makes databases equal that differ without an alarm', async () => {
    await using cluster = await Cluster.of(3);
    const unchecked = { consensus: { checkInterval: Infinity } };
    const old = await Promise.all(IDS.map((id) => cluster.start(id, unchecked, asReleased(app))));
    const read = (node: DeclaredNode<SqlApp>) =>
      node.queries.read('SELECT v FROM t', { level: 'local' }).then(String, () => '');
    await (old[0] as unknown as Node).commands.draw();
    await until(async () => !(await Promise.all(old.map(read))).includes(''), 'all have a row');
    const own = await Promise.all(old.map(read));
    expect(new Set(own).size).to.equal(3);
    await Promise.all(IDS.map((id) => cluster.stop(id)));
    const nodes = await Promise.all(IDS.map((id) => cluster.start(id, {}, app)));
    await switched(nodes[0]!);
    await until(() => nodes.every(({ raft }) => raft.status().divergence === undefined), 'no alarm is left');
    await until(async () => new Set(await Promise.all(nodes.map(read))).size === 1, 'the databases are equal');
    expect(own).to.include(await read(nodes[0]!));
    await until(() => nodes.every(({ raft }) => raft.status().firstIndex > 1), 'all drop their calls');
  });

  it('waits while the build could not serve the result, as that of a move with an edited SQL text', async () => {
    await using cluster = await Cluster.of(1);
    await ((await cluster.start('n1', {}, asReleased(app))) as unknown as Node).commands.draw();
    const moveTo = ({ state }: SqlApp) => defineApp({ ...app, state, replicate: 'changes', previous: app });
    const edited = await cluster.start('n1', {}, moveTo(sqlApp(`${ROWS}; CREATE TABLE u (v)`)));
    const reason = 'the SQL of the applied migration schema has changed';
    await cluster.logged(`the log of calls cannot end, because ${reason}`);
    await (edited as unknown as Node).commands.draw();
    expect(String((await edited.status()).switchWaitsFor)).to.include(`n1: ${reason}`);
    const node = await cluster.start('n1', {}, moveTo(app));
    await switched(node);
    expect(await node.queries.read('SELECT v FROM t')).to.have.length(2);
  });

  it('waits for a command whose statements would not fit into an entry', async () => {
    await using cluster = await Cluster.of(2);
    await Promise.all(['n1', 'n2'].map((id) => cluster.start(id, {}, asReleased(app)))).then(([node]) =>
      node!.status(),
    );
    await ((await cluster.start('n1', {}, app)) as unknown as Node).commands.fill(25);
    await cluster.logged('the command fill has changed 2.4 MiB');
    const limits = { maxEntryBytes: 3 * 1024 * 1024 };
    const other = await cluster.start('n2', { limits }, app);
    await until(
      async () => String((await other.status()).switchWaitsFor).startsWith('n1: the command fill'),
      'n2 names it',
    );
    const node = await cluster.start('n1', { limits }, app);
    await switched(node);
    await (node as unknown as Node).commands.fill(25);
  });
});

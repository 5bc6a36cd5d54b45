// The names are those before and after "drizzle-kit up". `drizzle-up.release.ts` runs the real one.
import { DeclaredClient } from '@lolraft/app';
import { decodeMessage, encodeMessage, type Request } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { start } from 'lolraft';
import { replay, testCluster } from 'lolraft/testing';
import { changesApp, ROWS, type SqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure, raftctl } from './support/cluster.js';

const DOUBLE = 'UPDATE t SET v = v * 2';
const OLD = { '0000_rows': ROWS, '0001_double': DOUBLE, '0002_field': '-- Custom SQL migration file' };
const NEW = { '20300101000000_rows': ROWS, '20300102000000_double': DOUBLE, '20300103000000_field': '' };
const AGAIN = { '20300104000000_again': DOUBLE };
const LATER = { '20300105000000_later': 'UPDATE t SET v = v + 1' };

const [old, renamed] = [changesApp(OLD), changesApp(NEW)];
const extended = changesApp({ ...NEW, ...AGAIN });
const later = changesApp({ ...NEW, ...AGAIN, ...LATER });

const ADD = 'INSERT INTO t VALUES (1, 5)';
const TOUCH = 'UPDATE t SET v = v RETURNING v';
const READ = 'SELECT v FROM t';
const OPTIONS = { sqlite: BINDING, timeout: 60_000 };

async function expectValue(
  { commands, queries }: Pick<DeclaredClient<SqlApp>, 'commands' | 'queries'>,
  value: number,
): Promise<void> {
  expect([await commands.sql(TOUCH, { timeout: 60_000 }), await queries.read(READ)]).to.deep.equal([
    [[value]],
    [[value]],
  ]);
}

describe('renamed migrations', function () {
  this.timeout(180_000);

  it('do not run again in a deploy, a later one, a rollback and a replay', async () => {
    await using cluster = await Cluster.of(1);
    await (await cluster.start('n1', {}, old)).commands.sql(ADD);
    for (const [app, value] of [
      [renamed, 5],
      [old, 5],
      [extended, 10],
      [later, 11],
      [old, 11],
      [later, 11],
    ] as const)
      await expectValue(await cluster.start('n1', {}, app), value);
    const node = await cluster.start('n1', {}, later);
    const { migrations } = await node.status();
    expect(node.metrics()).to.match(/^lol_app_migrations_pending 0$/m);
    expect(migrations).to.deep.equal(Object.keys({ ...OLD, ...AGAIN, ...LATER }));
    expect(await replay(later, cluster.path('n1'), { sqlite: BINDING, against: old })).to.include({ migrated: false });
  });

  it('fit a restored state', async () => {
    await using cluster = await Cluster.of(1);
    const node = await cluster.start('n1', {}, old);
    await node.commands.sql(ADD);
    const restore = cluster.path('backup');
    await raftctl('snapshot', 'save', restore, '--endpoints', node.raft.address);
    await expectValue(await cluster.start('n1', { folder: cluster.path('same'), restore }, renamed), 5);
    await expectValue(await cluster.start('n1', { folder: cluster.path('next'), restore }, extended), 10);
  });

  for (const [naming, first, second] of [
    ['old', old, renamed],
    ['new', renamed, old],
  ] as const) {
    it(`pass the deploys of a test cluster that began with the ${naming} names`, async () => {
      await using cluster = await testCluster(first, OPTIONS);
      await cluster.commands.sql(ADD);
      for (const [app, value] of [
        [second, 5],
        [extended, 10],
        [old, 10],
      ] as const) {
        await expectValue(await cluster.deploy(app), value);
        await expectValue(cluster, value);
      }
      const branch = changesApp({ ...NEW, '20300104000000_other': '' });
      expect(await failure(cluster.deploy(branch))).to.include('lacks the applied 20300104000000_again');
    });

    it(`serve callers of both kinds in a rolling deploy from the ${naming} names`, async () => {
      await using cluster = await Cluster.of(3);
      const nodes = await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.start(id, {}, first)));
      await nodes[0]!.commands.sql(ADD, { timeout: 60_000 });
      const [leader, follower] = [true, false].map(
        (leads) => nodes.find(({ raft }) => (raft.status().role === 'leader') === leads)!,
      );
      const other = await cluster.start(follower!.id, {}, second);
      await expectValue(other, 5);
      const newer = new DeclaredClient(extended, other.client);
      expect(await failure(newer.commands.sql(TOUCH, { timeout: 700 }))).to.include('a migration that this node lacks');

      // Equally many migrations give the same rank, so either build may lead.
      await until(async () => {
        await failure(raftctl('transfer', other.id, '--endpoints', other.raft.address));
        return other.raft.status().role === 'leader';
      }, 'the other build leads');
      await expectValue(leader!, 5);
      await expectValue(await cluster.start(leader!.id, {}, extended), 10);
      await expectValue(other, 10);
    });
  }

  it('serve a caller of lol 0.3, which sends only the stored names', async () => {
    await using cluster = await Cluster.of(1);
    await (await cluster.start('n1', {}, old)).commands.sql(ADD);
    const { client } = await cluster.start('n1', {}, renamed);
    const write = client.write.bind(client);
    const asOlder = (request: Uint8Array): unknown => {
      const { header, input } = decodeMessage<Request>(request);
      return write(encodeMessage({ ...header, sqlHash: undefined }, input));
    };
    Object.assign(client, { write: asOlder });
    expect(await new DeclaredClient(old, client).commands.sql(TOUCH)).to.deep.equal([[5]]);
  });

  it('keep the data of the development mode, also after a merge', async () => {
    await using cluster = await Cluster.of(1);
    const { folder, log } = cluster.options('n1');
    const merged = { '20300101120000_merged': 'UPDATE t SET v = v + 100' };
    const inOrder = Object.fromEntries(Object.entries({ ...NEW, ...AGAIN, ...merged }).sort());
    for (const [app, sql, value] of [
      [old, ADD, 5],
      [changesApp(inOrder), READ, 210],
    ] as const) {
      await using node = await start({ app, dev: true, sqlite: BINDING, folder, log });
      await node.commands.sql(sql);
      await expectValue(node, value);
    }
    expect(cluster.output)
      .to.include('20300101120000_merged, 20300104000000_again are applied')
      .and.not.match(/edited|have changed/);
  });
});

import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import type { DeclaredNode } from 'lolraft';
import { Connection } from '../src/sql/binding.js';
import { changesApp, ROWS, type SqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure, raftctl, run } from './support/cluster.js';
import { createFile, withFile } from './support/plain.js';

const ADD = 'INSERT INTO t (v) VALUES (random()) RETURNING id';
const FILE = 'state/main/app.db';

/** Waits until the node has applied the leader's commits. A query would not show that: the leader serves it. */
async function hasApplied({ raft }: DeclaredNode<SqlApp>, leader: DeclaredNode<SqlApp>): Promise<void> {
  const { commitIndex } = leader.raft.status();
  await until(() => raft.status().appliedIndex >= commitIndex, 'the follower has caught up');
}

describe('nodes with SQLite', function () {
  this.timeout(120_000);
  const app = changesApp({ rows: ROWS });

  it('import a plain file, and wait alone for a foreign write lock', async () => {
    await using cluster = await Cluster.of(1);
    const restore = cluster.path('plain.db');
    createFile(restore, `${ROWS}; ${ADD}`);
    const node = await cluster.start('n1', { restore }, app);
    expect(await node.commands.sql(ADD)).to.deep.equal([[2]]);
    const other = new Connection(BINDING, cluster.path('n1', FILE));
    other.exec('BEGIN IMMEDIATE');
    const write = node.commands.sql(ADD);
    await cluster.logged('holds the write lock').finally(() => other.close());
    expect(await write).to.deep.equal([[3]]);
  });

  it('serve while another program holds the write lock of their leader', async () => {
    await using cluster = await Cluster.of(2);
    const nodes = await Promise.all(['n1', 'n2'].map((id) => cluster.start(id, {}, app)));
    for (const node of nodes) await node.commands.sql(ADD, { timeout: 60_000 });
    const locked = nodes.find(({ raft }) => raft.status().role === 'leader')!;
    const other = new Connection(BINDING, cluster.path(locked.id, FILE));
    other.exec('BEGIN IMMEDIATE');
    const write = nodes.find((node) => node !== locked)!.commands.sql(ADD, { timeout: 60_000 });
    expect(await write.finally(() => other.close())).to.deep.equal([[3]]);
    await cluster.logged('is free again');
    expect(await locked.queries.inWorker('SELECT count(*) FROM t')).to.deep.equal([[3]]);
  });

  it('repair a follower whose statements give other rows', async () => {
    await using cluster = await Cluster.of(3);
    const nodes = await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.start(id, {}, app)));
    await nodes[0]!.commands.sql(ADD, { timeout: 60_000 });
    const follower = nodes.find(({ raft }) => raft.status().role !== 'leader')!;
    await hasApplied(follower, nodes.find(({ raft }) => raft.status().role === 'leader')!);
    let installs = 0;
    follower.raft.events.on('snapshotInstalled', () => installs++);
    createFile(cluster.path(follower.id, FILE), 'INSERT INTO t (id, v) VALUES (5, 5)');
    await nodes[0]!.commands.sql('UPDATE t SET v = 1');
    await cluster.logged('give other rows here');
    await until(() => installs > 0 && follower.health().ready, 'the repair');
    expect(withFile(cluster.path(follower.id, FILE), (file) => file.all('SELECT id FROM t'))).to.deep.equal([[1n]]);
  });

  it('serve nothing without a write that only their lost leader could apply, until one is kept', async () => {
    await using cluster = await Cluster.of(3);
    // This leader writes no report, as if it had crashed at once.
    const options = (id: string) => (id === 'n1' ? { consensus: { checkInterval: Infinity } } : {});
    const [leader, ...others] = await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.start(id, options(id), app)));
    await leader!.commands.sql(ADD, { timeout: 60_000 });
    await raftctl('transfer', 'n1', '--endpoints', leader!.raft.address);
    for (const node of others) {
      await hasApplied(node, leader!);
      createFile(cluster.path(node.id, FILE), 'INSERT INTO t (id, v) VALUES (5, 5)');
    }
    await leader!.commands.sql('UPDATE t SET v = 1');
    await until(() => others.every((node) => !node.health().ready), 'both followers are unready');
    await cluster.stop('n1');
    // Only the log and the database can tell the new process of the failure.
    const kept = await cluster.start('n2', {}, app);
    await until(() => kept.raft.status().divergence?.repairing === true, 'n2 has found the entry again');
    await until(() => kept.raft.status().leader !== undefined, 'a leader');
    expect(await failure(kept.queries.read('SELECT 1', { timeout: 1_000 }))).to.include('could not apply entry');
    const keep = () => raftctl('keep', 'n2', '--yes', '--endpoints', kept.raft.address).catch(() => undefined);
    expect(await until(keep, 'keep'))
      .to.have.property('stderr')
      .that.includes('Results that clients have received, and that n2 lacks, will be lost');
    expect(await kept.commands.sql(ADD, { timeout: 60_000 })).to.deep.equal([[6]]);
    await until(() => others[1]!.health().ready, 'the repair of n3');
    const restarted = await cluster.start('n2', {}, app);
    expect(await restarted.queries.read('SELECT count(*) FROM t', { timeout: 60_000 })).to.deep.equal([[3]]);
  });

  it('evaluate a command again if it has found no free descriptor', async function () {
    // The test needs prlimit, which only Linux has.
    if (process.platform !== 'linux') this.skip();
    const program = path.join(import.meta.dirname, 'support', 'evaluation-without-descriptors.js');
    const { stdout } = await run('prlimit', ['--nofile=1024', process.execPath, program]);
    expect(JSON.parse(stdout)).to.deep.equal([1, [[101]]]);
  });
});

import { rejects } from 'node:assert/strict';
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { listHistories } from '@lolraft/node/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failure, init } from '../support/cluster.js';
import { ArchivedCluster, type Notes, problemOf, reports } from './support.js';

/** Another cluster of one node, with the same archive. */
const beside = (cluster: ArchivedCluster, id: string, options: object): Promise<Notes> =>
  cluster.start(id, { members: { [id]: 'ws://127.0.0.1:0' }, ...options });

async function write(cluster: ArchivedCluster, node: Notes, text: string): Promise<string> {
  await cluster.add(node, text);
  return await cluster.archived(node);
}

describe('the histories of an archive', function () {
  this.timeout(60_000);

  it('never restores the cluster of another name by itself', async () => {
    await using cluster = new ArchivedCluster();
    await write(cluster, await cluster.start('n1', { cluster: 'production' }), 'real');
    const staging = await beside(cluster, 's1', { cluster: 'staging' });
    await write(cluster, staging, 'test');
    await cluster.loseDisks();
    const at = new Date();
    await write(cluster, staging, 'later');
    await rejects(cluster.restored({ at }), /several clusters.*"production", app notes.*"staging"/);
    expect(await cluster.restored({ cluster: 'staging' })).to.have.length(2);
    const node = await cluster.start('n1', { cluster: 'production', restore: { from: cluster.archive, at } });
    expect((await node.queries.all()).join()).to.match(/^real \S+$/);
  });

  it('reports a copy at the original, which goes on, and demands a choice once that has written again', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start();
    const parent = await write(cluster, node, 'a');
    const child = await write(cluster, await beside(cluster, 'c1', { restore: { from: cluster.archive } }), 'copy');
    await cluster.stop('c1');
    await reports(node, `was continued elsewhere, as ${child}`);
    await write(cluster, node, 'b');
    await rejects(cluster.restored(), new RegExp(`several clusters.*${child}.*${parent}`));
    renameSync(cluster.path('archive', 'backups', child), cluster.path('moved'));
    await until(() => problemOf(node) === '', 'the end of the report');
    expect(await cluster.restored()).to.deep.equal(await node.queries.all());
    expect(cluster.output).to.include('has no backup, so its writes are not restored');
  });

  it('records the parent of a drill that becomes a cluster, and demands a choice at a fork', async () => {
    await using cluster = new ArchivedCluster();
    const parent = await write(cluster, await cluster.start(), 'a');
    await cluster.loseDisks();
    const children: string[] = [];
    for (const id of ['c1', 'c2']) {
      await beside(cluster, id, { restore: { from: cluster.archive, cluster: parent }, drill: true });
      await cluster.stop(id);
      children.push(await write(cluster, await beside(cluster, id, {}), id));
      await cluster.stop(id);
    }
    expect((await listHistories(cluster.archive)).map((each) => each.parent?.id)).to.eql([undefined, parent, parent]);
    expect(cluster.output).to.match(new RegExp(`${children[0]}.* Its writes are restored only if you choose it`));
    await cluster.restored({ cluster: parent, at: new Date() });
    expect(cluster.output).to.match(new RegExp(`${children[1]}.* Its writes are restored only if you choose it`));
    expect(await cluster.restored({ cluster: children[1] })).to.have.length(2);
    expect(cluster.output).not.to.include('a related history is newer');
    expect((await cluster.restored({ cluster: children[0] }))[1]).to.match(/^c1 /);
    expect(cluster.output).to.include(`a related history is newer: ${children[1]}`);
    await rejects(cluster.restored(), new RegExp(`cluster: ${children.join('.*')}`));
    await cluster.waits('several clusters', { backup: { ...cluster.backup, restoreIfEmpty: true } });
  });
});

describe('an empty node with an archive', function () {
  this.timeout(60_000);

  it('waits if that has its cluster, also without a record, and can then be restored', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1');
    await write(cluster, await cluster.start(), 'a');
    await cluster.loseDisks();
    await cluster.waits('no empty cluster is created');
    rmSync(cluster.path('archive', 'histories'), { recursive: true });
    await cluster.waits('no empty cluster is created');
    const node = await cluster.start('n1', { restore: { from: cluster.archive } });
    expect(await node.queries.all()).to.have.length(1);
  });

  it('joins its cluster if the other members start later', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2', 'n3');
    const [first] = await Promise.all([cluster.start('n1'), cluster.start('n2'), cluster.start('n3')]);
    await write(cluster, first, 'a');
    await Promise.all([cluster.stop('n1'), cluster.stop('n2'), cluster.stop('n3')]);
    rmSync(cluster.path('n3'), { recursive: true });
    const late = cluster.start('n3');
    await until(() => cluster.hasLogged('no empty cluster is created'), 'the wait');
    await Promise.all([cluster.start('n1'), cluster.start('n2')]);
    const node = await late;
    await until(() => node.health().ready, 'it has caught up');
    expect(await node.queries.all()).to.have.length(1);
  });

  it('waits while that cannot be read, says so once, and begins when it can', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1');
    await cluster.waits('mount it', { backup: { ...cluster.backup, restoreIfEmpty: true } });
    mkdirSync(cluster.archive.location);
    let refused = 0;
    cluster.archive.refuses = () => ++refused > 0;
    await cluster.waits('list is denied', { backup: { ...cluster.backup, restoreIfEmpty: true } });
    refused = 0;
    const started = cluster.start();
    await until(() => refused >= 3, 'the node has tried again');
    expect(cluster.nodes.size).to.equal(0);
    expect(cluster.lines)
      .to.have.length(1)
      .and.match(/list is denied/);
    cluster.archive.refuses = undefined;
    expect(await (await started).queries.all()).to.deep.equal([]);
  });

  it('lets init skip the archive of any member only while that cannot be read', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2');
    const [first] = await Promise.all([cluster.start('n1'), cluster.start('n2')]);
    await write(cluster, first, 'a');
    await cluster.loseDisks();
    cluster.lines = [];
    const bootstrap = 'manual';
    const started = Promise.all([
      cluster.start('n1', { bootstrap, backup: undefined }),
      cluster.start('n2', { bootstrap }),
    ]);
    await until(() => cluster.lines.length >= 2, 'both wait');
    const address = cluster.members['n1'];
    const skip = { skipsUnreadableArchive: true };
    expect((await failure(init(address, skip))).message).to.match(/at n2, .* has a backup of this cluster/);
    cluster.archive.refuses = () => true;
    expect((await failure(init(address))).message).to.match(/at n2, .* cannot be read: list is denied/);
    await init(address, skip);
    expect(await (await started)[0].queries.all()).to.deep.equal([]);
  });
});

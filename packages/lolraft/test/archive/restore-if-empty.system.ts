import { mkdirSync, rmSync } from 'node:fs';
import { listHistories } from '@lolraft/node/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ArchivedCluster, type Notes } from './support.js';

const IDS = ['n1', 'n2', 'n3'];

describe('backup.restoreIfEmpty', function () {
  this.timeout(120_000);

  it('creates a cluster, restores it after each total loss, and never over the data of a member', async () => {
    await using cluster = await new ArchivedCluster().useMembers(...IDS);
    mkdirSync(cluster.archive.location);
    const start = (id: string) => cluster.start(id, { backup: { ...cluster.backup, restoreIfEmpty: true } });
    for (let losses = 0; losses < 3; losses++) {
      await cluster.loseDisks();
      const [node] = (await Promise.all(IDS.map(start))) as [Notes];
      expect(await node.queries.all()).to.have.length(losses);
      await cluster.add(node, 'a');
      await cluster.archived(node);
    }
    await until(() => [...cluster.nodes.values()].every((node) => node.health().ready), 'all have the data');
    cluster.archive.fault = () => 'fail';
    await cluster.nodes.get('n2')!.commands.add('not archived');
    await Promise.all(IDS.map((id) => cluster.stop(id)));
    cluster.archive.fault = undefined;
    rmSync(cluster.path('n1'), { recursive: true });
    const lines: string[] = [];
    const backup = { ...cluster.backup, restoreIfEmpty: true };
    const empty = cluster.start('n1', { backup, log: (line) => lines.push(line) });
    await until(() => lines.join().includes('every initial member must run'), 'the wait');
    const [node] = await Promise.all([empty, start('n2'), start('n3')]);
    await until(() => node.health().ready, 'its renewal');
    expect(await node.queries.all()).to.have.length(4);
    expect((await listHistories(cluster.archive)).map(({ isEnd }) => isEnd)).to.deep.equal([false, false, true]);
    await cluster.loseDisks();
    await cluster.waits('n2, n3 are not in members', { backup, members: { n1: cluster.members['n1']! } });
  });
});

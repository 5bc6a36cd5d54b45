import { nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ArchivedCluster, problemOf } from './support.js';

describe('the folder of an archive', function () {
  this.timeout(120_000);

  it('is reported until all members share it', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2', 'n3');
    const own = { backup: { ...cluster.backup, to: cluster.path('other') } };
    const nodes = await Promise.all([cluster.start('n1'), cluster.start('n2'), cluster.start('n3', own)]);
    await until(() => nodes.some((node) => /not been reached by n\d.*all of them share/.test(problemOf(node))), 'it');
    await cluster.stop('n3');
    nodes[2] = await cluster.start('n3');
    await nodes[2].commands.add('a');
    await cluster.archived(nodes[2]);
    await until(() => nodes.every((node) => problemOf(node) === ''), 'no problem');
    expect(await cluster.restored()).to.have.length(1);
  });

  it('is reported if an upload hangs', async () => {
    await using cluster = new ArchivedCluster();
    const node = await cluster.start();
    await cluster.add(node, 'a');
    cluster.archive.fault = () => 'hang';
    await node.commands.add('b');
    await until(() => problemOf(node).includes('takes the log too slowly'), 'the report');
    cluster.archive.fault = undefined;
    await until(() => problemOf(node) === '', 'the end of the problem');
    cluster.archive.fault = () => 'hang';
    await node.commands.add('c');
    await cluster.stop('n1');
    expect(cluster.output).to.include('the last entries may not be in the archive');
  });

  it('is reported by the followers if the leader lacks the option', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2', 'n3');
    const starts = [cluster.start('n1'), cluster.start('n2'), cluster.start('n3', { backup: undefined })] as const;
    const [node] = await Promise.all(starts);
    await node.commands.add('a');
    const lead = async (id: string): Promise<void> => {
      const leader = await until(
        () => [...cluster.nodes.values()].find(({ raft }) => raft.status().role === 'leader'),
        'a leader',
      );
      if (leader.id !== id) await leader.raft.transferLeadership(nodeId(id));
    };
    await lead('n3');
    await node.commands.add('b');
    await until(() => problemOf(node).includes('gets nothing from the leader'), 'the report');
    expect(node.metrics()).to.match(/^lol_archive_problem 1$/m);
    await lead('n2');
    await until(() => !problemOf(node).includes('gets nothing'), 'its end');
  });
});

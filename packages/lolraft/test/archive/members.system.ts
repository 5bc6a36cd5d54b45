import { rmSync } from 'node:fs';
import path from 'node:path';
import { nodeId, type RaftApp } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type RaftAppContext, start } from '../../src/index.js';
import { ArchivedCluster, type Notes, problemOf } from './support.js';

describe('the folder of an archive', function () {
  this.timeout(120_000);

  it('is reported until all members share it', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2', 'n3');
    const own = { backup: { ...cluster.backup, to: cluster.path('other') } };
    const nodes = await Promise.all([cluster.start('n1'), cluster.start('n2'), cluster.start('n3', own)]);
    await nodes[0].commands.add('first');
    if (nodes[2].raft.status().role === 'leader') await nodes[2].raft.transferLeadership(nodeId('n1'));
    await until(() => nodes.some((node) => /not been reached by n\d.*all of them share/.test(problemOf(node))), 'it');
    await cluster.stop('n3');
    const blamesN3 = (node: Notes): boolean => /reached by [^:]*n3/.test(problemOf(node));
    await until(() => !nodes.slice(0, 2).some(blamesN3), 'a member that has no current log is not blamed');
    nodes[2] = await cluster.start('n3');
    await nodes[2].commands.add('a');
    await cluster.archived(nodes[2]);
    await until(() => nodes.every((node) => problemOf(node) === ''), 'no problem');
    expect(await cluster.restored()).to.have.length(2);
  });

  it('is not blamed while the leader loads a restored state', async () => {
    await using cluster = new ArchivedCluster();
    let isHeld = false;
    const app = ({ folder }: RaftAppContext): RaftApp => ({
      apply: (commands) => commands.map(() => new Uint8Array()),
      query: () => new Uint8Array(),
      async install(snapshot) {
        const serves = folder.endsWith(path.join('state', 'main'));
        if (serves && snapshot !== undefined) await until(() => !isHeld, 'the load may end', 60_000);
      },
      snapshot: () => ({
        async *read() {
          yield Uint8Array.of(1);
        },
      }),
    });
    const options = { ...cluster.options('n1'), cluster: 'slow', backup: cluster.backup, app };
    {
      await using first = await start(options);
      await first.write(Uint8Array.of(1));
      await until(async () => (await cluster.backups()).length > 0, 'the first backup');
    }
    rmSync(options.folder, { recursive: true });
    isHeld = true;
    await using node = await start({ ...options, restore: { from: cluster.archive } });
    const isBlamed = (): boolean => node.health().problems.some((text) => text.startsWith('archive'));
    // The report of a slow log is due after 10 seconds.
    await until(() => isBlamed() || (node.raft.status().uptime ?? 0) > 14_000, 'a report would be due', 60_000);
    const seen = [node.raft.status().role, node.raft.status().snapshot.activity, isBlamed()];
    isHeld = false;
    expect(seen).to.deep.equal(['leader', 'installing', false]);
    await until(async () => (await cluster.backups()).length > 1, 'a backup of the restored cluster');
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
    const lead = async (id: string): Promise<void> => {
      const leader = await until(
        () => [...cluster.nodes.values()].find(({ raft }) => raft.status().role === 'leader'),
        'a leader',
      );
      if (leader.id !== id) await leader.raft.transferLeadership(nodeId(id));
    };
    // A former leader whose entries the archive lacks reports its own lag instead, so the archive gets them first.
    await lead('n2');
    await node.commands.add('a');
    await cluster.archived(node);
    await lead('n3');
    await node.commands.add('b');
    // A follower pauses a hundred times as long as its last listing took, which a busy machine stretches to minutes.
    await until(() => problemOf(node).includes('gets nothing from the leader'), 'the report', 280_000);
    expect(node.metrics()).to.match(/^lol_archive_problem 1$/m);
    await lead('n2');
    await until(() => !problemOf(node).includes('gets nothing'), 'its end');
  }).timeout(300_000);
});

import { cpSync } from 'node:fs';
import path from 'node:path';
import { listHistories, putSegment, readSegments } from '@lolraft/node/internal';
import { nodeId } from '@lolraft/raft-core';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { start } from '../../src/index.js';
import { failure } from '../support/cluster.js';
import { ArchivedCluster, type Notes, notes, problemOf, reports } from './support.js';

/** Starts a copy of the running node n1. */
async function cloneOf(cluster: ArchivedCluster, backup = cluster.backup): Promise<Notes> {
  const folder = cluster.path('clone');
  cpSync(cluster.path('n1'), folder, { recursive: true, filter: (file) => path.basename(file) !== 'lock' });
  const members = { n1: `ws://127.0.0.1:${await freePort()}` };
  return await start({ ...cluster.options('n1'), folder, members, backup, app: notes });
}

const isVerified = (node: Notes): boolean => /^lol_archive_pruning_timestamp_seconds \d/m.test(node.metrics());

describe('an archive that a clone writes to', function () {
  this.timeout(90_000);

  for (const hasLinks of [true, false])
    it(`demands a choice, and restores each and the common point, ${hasLinks ? 'with' : 'without'} links`, async () => {
      await using cluster = await new ArchivedCluster().useMembers('n1');
      // Each clone stores its log only when it stops, so neither sees the other.
      const backup = { ...cluster.backup, logInterval: 3_600_000 };
      const node = await cluster.start('n1', { backup });
      await until(() => isVerified(node), 'the first backup');
      await node.commands.add('shared');
      const [shared, at] = [await node.queries.all(), new Date()];
      await using clone = await cloneOf(cluster, backup);
      await until(() => isVerified(clone), 'the clone has continued the history');
      await clone.commands.add('trial');
      for (let i = 0; i < 6; i++) await node.commands.add(`real ${i}`);
      const states = [await clone.queries.all(), await node.queries.all()];
      await clone.close();
      await cluster.stop('n1');
      if (!hasLinks)
        for await (const [{ name, history }, read] of readSegments(cluster.archive, await cluster.segments(node))) {
          if (read instanceof Error) throw read;
          await cluster.archive.delete(name);
          await putSegment(cluster.archive, history, read);
        }

      const { message } = await failure(cluster.restored());
      const restored: string[][] = [];
      for (const [name] of message.matchAll(/[\w-]+@[\w-]+/g)) restored.push(await cluster.restored({ cluster: name }));
      expect(restored, message).to.have.deep.members(states);
      const before = Number(/restore to before (\d+)/.exec(message)?.[1]);
      expect(await cluster.restored({ before })).to.deep.equal(shared);
      expect(await cluster.restored({ at })).to.deep.equal(shared);
      for (const target of [{ before: before + 1 }, { at: new Date() }])
        expect((await failure(cluster.restored(target))).message).to.include('has different logs');
    });

  it('gets a history for each, which stays theirs after a restart', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1');
    let node = await cluster.start();
    await cluster.add(node, 'shared');
    await cluster.archived(node);
    await using clone = await cloneOf(cluster);
    await clone.commands.add('trial');
    await node.commands.add('real');
    await Promise.all([node, clone].map((each) => reports(each, 'has another history')));
    expect(cluster.output).to.include('has another log than this cluster');
    const marks = async (): Promise<string[]> => (await listHistories(cluster.archive)).map(({ id }) => id).sort();
    await until(() => [node, clone].every(isVerified), 'both have a backup');
    await cluster.stop('n1');
    node = await cluster.start();
    for (const each of [node, clone]) await each.commands.add('later');
    await until(() => isVerified(node), 'the restarted node has found its history');
    const states = [await node.queries.all(), await clone.queries.all()];
    await clone.close();
    await cluster.stop('n1');
    const restored: unknown[] = [];
    for (const id of await marks()) restored.push(await cluster.restored({ cluster: id }).catch(String));
    expect(restored).to.include.deep.members(states).and.have.length.below(4);
  });
});

describe('an archive under short terms', function () {
  this.timeout(90_000);

  it('reports its lag, and gets the log although no leader ends its check', async () => {
    await using cluster = await new ArchivedCluster().useMembers('n1', 'n2', 'n3');
    const nodes = await Promise.all(['n1', 'n2', 'n3'].map((id) => cluster.start(id)));
    const first = nodes[0]!;
    await cluster.add(first, 'a');
    await cluster.archived(first);
    // A leader confirms the record of its history before it uploads.
    cluster.archive.refuses = (_, name) => name.startsWith('histories/');
    cluster.archive.fault = () => 'hang';
    const handOver = async (): Promise<void> => {
      const leader = await until(() => nodes.find(({ raft }) => raft.status().role === 'leader'), 'a leader');
      const { uptime = 0 } = leader.raft.status();
      await until(() => (leader.raft.status().uptime ?? 0) > uptime + 150, 'a short term');
      await leader.raft.transferLeadership(nodeId(nodes[(nodes.indexOf(leader) + 1) % 3]!.id));
    };
    await handOver();
    await first.commands.add('b');
    const { appliedIndex } = first.raft.status();
    const hasWarned = (): boolean => cluster.output.includes('takes the log too slowly');
    await until(() => handOver().then(hasWarned), 'the report', 30_000);
    cluster.archive.fault = undefined;
    await until(async () => (await cluster.segments(first)).some(({ index }) => index >= appliedIndex), 'the upload');
    cluster.archive.refuses = undefined;
    await until(() => nodes.every((node) => problemOf(node) === ''), 'the end of the report', 30_000);
    expect(await cluster.restored()).to.have.length(2);
  });
});

import { groupId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { failure, testNodes } from '../support/cluster.js';
import { append, GroupNodes, IDS, namesOf, votes } from './support.js';

describe('groups after several lost disks', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('stay removed, although each node loses its disk in turn', async () => {
    const options = { groups: ['eu'] };
    const all = await cluster.startThree(options);
    await append(all[0], 'eu', 'a');
    for (const node of all) await node.removeGroup('eu');
    for (const id of IDS) {
      const node = await cluster.loseDisk(id, options);
      await until(() => node.raft.host.removedReplica(groupId('eu')) !== undefined, `${id} has the removal`);
    }
    for (const id of IDS) {
      const node = await cluster.restart(id, options);
      expect([await node.createGroup('eu'), namesOf(node)]).to.deep.equal([false, ['main']]);
    }
  });

  it('are not created by empty nodes that stand in for a lost majority', async () => {
    const all = await cluster.startThree();
    for (const node of all) await votes(node, 'main');
    await all[0].createGroup('anna', { members: ['n1', 'n2'] });
    await append(all[0], 'anna', 'a');
    await Promise.all(IDS.map((id) => nodes.stop(id)));
    for (const id of ['n1', 'n2']) await cluster.deleteDisk(id);
    const n3 = await cluster.start('n3');
    for (const id of ['n1', 'n2']) await cluster.start(id);
    expect((await failure(n3.createGroup('anna', { timeout: 1 }))).message).to.include('n1 has not caught up');
  });
});

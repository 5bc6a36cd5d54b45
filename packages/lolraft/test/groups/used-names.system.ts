import { rmSync, writeFileSync } from 'node:fs';
import { nodeId } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { Journal } from '../raft-app/support.js';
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
      // Its report counts only once it has copied the names.
      await node.createGroup(`after-${id}`);
      await node.removeGroup(`after-${id}`);
    }
    for (const id of IDS) {
      const node = await cluster.restart(id, options);
      expect([await node.createGroup('eu'), namesOf(node).includes('eu')]).to.deep.equal([false, false]);
    }
  });

  it('keep their names after their only disk is lost', async () => {
    const [n1, , n3] = await cluster.startThree();
    await n3.createGroup('Anna', { members: ['n3'] });
    const renewed = await cluster.loseDisk('n3');
    expect([await renewed.createGroup('Anna', { members: ['n3'] }), await n1.createGroup('Anna')]).to.deep.equal([
      false,
      false,
    ]);
    expect(await n1.createGroup('anna')).to.equal(true);
  });

  it('keep their names after their only node is removed while it is down', async () => {
    const [n1, , n3] = await cluster.startThree();
    await n3.createGroup('anna', { members: ['n3'] });
    await nodes.stop('n3');
    await n1.client.changeMembership([{ type: 'remove', id: nodeId('n3') }]);
    const restarted = await cluster.restart('n1');
    await cluster.restart('n2');
    expect([await restarted.createGroup('anna'), namesOf(restarted)]).to.deep.equal([false, ['main']]);
    expect(nodes.lines.join('\n')).to.include('Its name stays used');
  });

  it('keep their names when a new node replaces the only one', async () => {
    const { n1: first = '', n2: second = '' } = await freeMembers(['n1', 'n2']);
    nodes.members = { n1: first };
    const n1 = await cluster.start('n1');
    await n1.createGroup('anna');
    // More than one response holds.
    const call = (name: string) =>
      n1.client.call('lol.groups.v1.Groups', 'Reserve', Buffer.from(name), { node: first });
    await Promise.all(Array.from({ length: 1_100 }, (_, i) => call(`a${i}.${n1.raft.host.storeId}`)));
    nodes.members = { n1: first, n2: second };
    const n2 = await cluster.start('n2', { bootstrap: 'manual' });
    await n1.client.changeMembership([{ type: 'add', id: nodeId('n2'), address: second, role: 'voter' }]);
    await n2.createGroup('other');
    await n1.client.changeMembership([{ type: 'remove', id: nodeId('n1') }]);
    await nodes.stop('n1');
    for (const name of ['a0', 'a999', 'anna']) expect(await n2.createGroup(name), name).to.equal(false);
  });

  it('are free again if a storage of the user begins empty beside the old folder', async () => {
    for (const _ of [1, 2]) {
      const node = await cluster.start('n1', { storage: new MemoryStorage() });
      expect(await node.createGroup('anna')).to.equal(true);
      await nodes.stop('n1');
    }
  });

  it('are created in hundreds at once, beside a stray file', async () => {
    const [, n2] = await cluster.startThree();
    await n2.createGroup('first');
    writeFileSync(nodes.path(`n1/state/reserved-names/first (copy).${n2.raft.host.storeId}`), '');
    const n1 = await cluster.restart('n1');
    const names = Array.from({ length: 200 }, (_, i) => `g${i}`);
    const created = await Promise.all(names.map((name) => n1.createGroup(name, { members: ['n1'] })));
    expect(created).to.deep.equal(names.map(() => true));
  });

  it('fail with a typed error if a name cannot be stored', async () => {
    const node = await cluster.start('n1', { groups: ['eu'] });
    await votes(node, 'eu');
    rmSync(nodes.path('n1/state/reserved-names'), { recursive: true });
    expect((await failure(node.createGroup('anna'))).message).to.include('cannot be stored');
  });

  it('can be created by another node after an attempt has failed', async () => {
    const [n1] = await cluster.startThree();
    const app = ({ group }: { group: string }) => {
      if (group === 'anna') throw new Error('no app');
      return new Journal();
    };
    const n3 = await cluster.restart('n3', { app });
    expect(await n3.createGroup('anna', { members: ['n3'] }).catch(String)).to.include('no app');
    expect(await n1.createGroup('anna', { members: ['n1'] })).to.equal(true);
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

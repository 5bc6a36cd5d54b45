import { expect } from 'chai';
import { failure, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds, IDS, votersOf } from './support.js';

describe('groups after a lost disk', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('all come back by themselves, also one that had returned to the node', async () => {
    const options = { groups: ['eu'] };
    const [n1, , n3] = await cluster.startThree(options);
    for (const id of ['anna', 'moved']) await n1.createGroup(id);
    for (const id of ['eu', 'anna', 'moved']) await append(n1, id, id);
    await n3.leaveGroup('moved');
    await n3.joinGroup('moved');
    const renewed = await cluster.loseDisk('n3', options);
    for (const id of ['eu', 'anna', 'moved']) await holds(renewed, id, id);
  });

  it('come back by joinGroup without autoRenew', async () => {
    const [n1] = await cluster.startThree({ groups: ['eu'], autoRenew: false });
    await append(n1, 'eu', 'a');
    await cluster.deleteDisk('n3');
    const n3 = await cluster.start('n3', { groups: ['eu'], autoRenew: false });
    await n3.joinGroup('eu');
    await holds(n3, 'eu', 'a');
    expect(await votersOf(n1, 'eu')).to.deep.equal(IDS);
  });

  it('are not created again by their only initial member, whether or not their new node responds', async () => {
    const [first, , n3] = await cluster.startThree();
    const alone = { members: ['n1'] };
    await first.createGroup('anna', alone);
    await append(first, 'anna', 'a');
    await n3.joinGroup('anna');
    await first.leaveGroup('anna');
    const n1 = await cluster.loseDisk('n1');
    await nodes.stop('n3');
    expect((await failure(n1.createGroup('anna', { ...alone, timeout: 1 }))).message).to.include('n3 gives no report');
    await cluster.start('n3');
    expect(await n1.createGroup('anna', alone)).to.equal(false);
    expect(await append(n1, 'anna', 'b')).to.equal('ab');
  });
});

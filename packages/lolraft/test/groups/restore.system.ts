import { mkdirSync, renameSync } from 'node:fs';
import { RESTORE_GAP } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { AppError, type GroupContext } from '../../src/index.js';
import { durableJournal, Journal } from '../raft-app/support.js';
import { failure, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds, IDS, namesOf, votersOf } from './support.js';

describe('the restore of a group', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('begins above the old indexes in a new cluster, under the old name, and only once', async () => {
    const options = { app: durableJournal };
    const old = await cluster.start('n1', { ...options, groups: ['anna'] });
    await append(old, 'anna', 'a');
    const restore = await cluster.save(old, 'anna');
    const lost = await old.group('anna').write(Buffer.from('lost'));
    expect((await failure(old.createGroup('anna', { restore }))).code).to.equal('GROUP_EXISTS');
    await cluster.deleteDisk('n1');

    const [n1, n2, n3] = await cluster.startThree(options);
    expect(await n1.createGroup('anna', { restore })).to.equal(true);
    await Promise.all([n2, n3].map((node) => node.joinGroup('anna')));
    expect(await n2.createGroup('anna')).to.equal(true);
    expect((await n3.group('anna').write(Buffer.from('b'))).index).to.be.above(lost.index + RESTORE_GAP);
    expect(await votersOf(n1, 'anna')).to.deep.equal(IDS);

    const renewed = await cluster.loseDisk('n1', options);
    for (const node of [renewed, n2])
      expect((await failure(node.createGroup('anna', { restore }))).code).to.equal('GROUP_EXISTS');
    await holds(renewed, 'anna', 'ab');
  });

  it('acknowledges nothing that the loss of the calling node would lose', async () => {
    let isBlocked = true;
    const app = ({ group }: GroupContext) => {
      if (group === 'copy' && isBlocked) throw new Error('not now');
      return new Journal();
    };
    await cluster.startThree({ app, groups: ['anna'] });
    const n1 = await cluster.restart('n1');
    await append(n1, 'anna', 'a');
    const restore = await cluster.save(n1, 'anna');
    const creating = n1.createGroup('copy', { restore });
    await until(() => namesOf(n1).includes('copy'), 'n1 stores the group');
    const early = await failure(n1.group('copy').write(Buffer.from('early'), { timeout: 2_500 }));
    expect(early).to.include({ outcome: 'not_applied' });
    isBlocked = false;
    expect(await creating).to.equal(true);
    await holds(await cluster.loseDisk('n1'), 'copy', 'a');
  });

  it('takes members, and only one of two files that are restored at once', async () => {
    const [n1, n2, n3] = await cluster.startThree({ groups: ['anna'] });
    await append(n1, 'anna', 'a');
    renameSync(await cluster.save(n1, 'anna'), nodes.path('first'));
    await append(n1, 'anna', 'b');
    const [first, second] = [nodes.path('first'), await cluster.save(n1, 'anna')];
    const members = ['n1', 'n2'];
    expect((await failure(n3.createGroup('copy', { members, restore: first }))).message).to.include('must have n3');
    const results = await Promise.allSettled([
      n1.createGroup('copy', { members, restore: first }),
      n2.createGroup('copy', { members, restore: second }),
    ]);
    const refused = results.filter(({ status }) => status === 'rejected');
    expect(refused).to.have.length(1);
    expect(refused[0]).to.nested.include({ 'reason.code': 'GROUP_EXISTS' });
    for (const node of [n1, n2]) await holds(node, 'copy', results[0].status === 'fulfilled' ? 'a' : 'ab');
    expect(await votersOf(n3, 'copy')).to.deep.equal(members);
  });

  it('tries the backup in a separate instance, and stores nothing if that refuses it', async () => {
    const refusing = (): never => {
      throw new AppError('OTHER_APP', 'no journal');
    };
    const app = ({ group }: GroupContext) => Object.assign(new Journal(), group === 'other' && { install: refusing });
    const node = await cluster.start('n1', { app, groups: ['anna'] });
    await append(node, 'anna', 'a');
    const restore = await cluster.save(node, 'anna');
    expect((await failure(node.createGroup('other', { restore }))).message).to.include('not a backup of this app');
    await Promise.all(['copy-1', 'copy-2'].map((id) => node.createGroup(id, { restore })));
    expect(await append(node, 'copy-2', 'b')).to.equal('ab');
    expect(namesOf(node)).to.deep.equal(['anna', 'copy-1', 'copy-2', 'main']);
  });

  it('is still possible after a restore of main, which creates no empty group', async () => {
    mkdirSync(nodes.path('archive'));
    const options = { groups: ['eu'], backup: { to: nodes.path('archive') } };
    const old = await cluster.start('n1', options);
    for (const id of ['main', 'eu']) await append(old, id, id);
    const [main, eu] = [await cluster.save(old, 'main'), await cluster.save(old, 'eu')];
    await cluster.deleteDisk('n1');

    const refusal = await failure(cluster.start('n1', { ...options, restore: eu }));
    expect(refusal.message).to.include('is a backup of group eu, and not of main');
    const node = await cluster.start('n1', { ...options, restore: main });
    await nodes.logged(/began with a backup that may lack groups/);
    expect(namesOf(node)).to.deep.equal(['main']);
    await node.createGroup('eu', { restore: eu });
    expect([await append(node, 'main', '!'), await append(node, 'eu', '!')]).to.deep.equal(['main!', 'eu!']);
    const restarted = await cluster.restart('n1', options);
    expect((await failure(restarted.createGroup('us', { timeout: 500 }))).message).to.include('complete-restore');
    expect(namesOf(restarted)).to.deep.equal(['eu', 'main']);
  });
});

import { readdirSync } from 'node:fs';
import { until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { RaftAppNode } from '../../src/index.js';
import { failure, testNodes } from '../support/cluster.js';
import { append, GroupNodes, IDS, namesOf, votes } from './support.js';

const lacks = (node: RaftAppNode, group: string) =>
  until(() => !namesOf(node).includes(group), `${node.id} has deleted ${group}`);

describe('deleteGroup', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('ends a group on a member that returns later, also after the caller has lost its disk', async () => {
    const options = { groups: ['eu', 'us'] };
    const [n1, n2, n3] = await cluster.startThree(options);
    for (const group of options.groups) for (const node of [n1, n2, n3]) await votes(node, group);
    await nodes.stop('n3');
    await n1.deleteGroup('eu');
    await n2.deleteGroup('eu');
    for (const node of [n1, n2]) await lacks(node, 'eu');
    await cluster.deleteDisk('n1');
    const returned = await cluster.start('n3', options);
    await lacks(returned, 'eu');
    await until(() => !readdirSync(nodes.path('n3/state')).includes('group-eu.0'), 'its folder is deleted');
    const renewed = await cluster.start('n1', options);
    await votes(renewed, 'us');
    expect([await renewed.createGroup('eu'), await append(returned, 'us', 'a')]).to.deep.equal([false, 'a']);
    expect((await failure(renewed.joinGroup('eu'))).code).to.equal('GROUP_NOT_FOUND');
    expect((await failure(append(renewed, 'eu', 'a'))).code).to.equal('GROUP_NOT_FOUND');
  });

  it('spreads to a running node that the request has missed', async () => {
    const [n1, , n3] = await cluster.startThree();
    await n1.createGroup('anna');
    await votes(n3, 'anna');
    const { members } = (await n1.client.status()).membership;
    const request = Buffer.from(`anna.${members.find(({ id }) => id === 'n1')!.store}`);
    await n1.client.call('lol.groups.v1.Groups', 'Delete', request, { node: nodes.members['n1']! });
    // A new connection starts a check at once.
    await cluster.restart('n2');
    await lacks(n3, 'anna');
  });

  it('works on a node without a replica, while the only member is down', async () => {
    const [n1, , n3] = await cluster.startThree();
    await n3.createGroup('anna', { members: ['n3'] });
    await nodes.stop('n3');
    await n1.deleteGroup('anna');
    await lacks(await cluster.start('n3'), 'anna');
  });

  it('ends a join that waits for the group', async () => {
    const [n1, n2, n3] = await cluster.startThree();
    await n1.createGroup('anna', { members: ['n1', 'n2'] });
    await votes(n2, 'anna');
    await nodes.stop('n2');
    const joining = failure(n3.joinGroup('anna'));
    await n1.deleteGroup('anna');
    expect((await joining).code).to.equal('GROUP_NOT_FOUND');
  });

  it('changes nothing for an unknown name, for main, and without a majority', async () => {
    const [n1] = await cluster.startThree();
    expect((await failure(n1.deleteGroup('main'))).code).to.equal('INVALID_ARGUMENT');
    await n1.createGroup('ben', { members: ['n1'] });
    expect((await failure(n1.deleteGroup('anna'))).code).to.equal('GROUP_NOT_FOUND');
    expect(await n1.createGroup('anna', { members: ['n1'] })).to.equal(true);
    for (const id of ['n2', 'n3']) await nodes.stop(id);
    expect(await failure(n1.deleteGroup('anna', { timeout: 1 }))).to.include({
      code: 'UNAVAILABLE',
      outcome: 'not_applied',
    });
    expect(await append(n1, 'anna', 'a')).to.equal('a');
  });

  it('needs the role admin, and the store that the caller expects', async () => {
    const [writer, admin] = [createToken('writer', 'write', Infinity), createToken('admin', 'admin', Infinity)];
    const access = { tokens: [writer.record, admin.record], certificates: [], anonymous: undefined };
    const [n1] = await cluster.startThree({ access, credential: writer.token });
    await n1.createGroup('anna');
    expect((await failure(n1.deleteGroup('anna'))).code).to.equal('PERMISSION_DENIED');
    const n3 = await cluster.restart('n3', { access, credential: admin.token });
    const options = { node: nodes.members['n1']!, timeout: 500 };
    const request = (node: RaftAppNode, method: string, store: string) =>
      failure(node.client.call('lol.groups.v1.Groups', method, Buffer.from(`anna.${store}`), options));
    await request(n1, 'Reserve', 'de1e7ed'.padEnd(32, '0'));
    await request(n3, 'Delete', '1'.repeat(32));
    expect(await append(n1, 'anna', 'a')).to.equal('a');
    await n3.deleteGroup('anna');
    for (const id of IDS) await lacks(await cluster.restart(id, { access, credential: writer.token }), 'anna');
  });
});

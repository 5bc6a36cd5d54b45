import { nodeId } from '@lolraft/raft-core';
import { requestInit } from '@lolraft/raft-core/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { WsClientTransport } from '../../src/index.js';
import { Journal } from '../raft-app/support.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds, IDS, type Trio, votersOf, votes } from './support.js';

describe('the groups of a secured cluster', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('work with the manual bootstrap and tokens', async () => {
    const { token: credential, record } = createToken('nodes', 'admin', Infinity);
    nodes.members = await freeMembers(IDS);
    const access = { tokens: [record], certificates: [], anonymous: undefined };
    const starts = IDS.map((id) => cluster.start(id, { bootstrap: 'manual', groups: ['eu'], access, credential }));
    for (const address of Object.values(nodes.members)) await nodes.logged(`raftctl init --endpoints ${address}`);
    const connection = await new WsClientTransport().connect(nodes.members['n1']!, {});
    await requestInit(connection, { credential }).finally(() => connection.close());
    await moveAwayAndBack((await Promise.all(starts)) as Trio);
  });

  it('are not created with the role read, and no client can use up a name', async () => {
    const [writer, reader] = [createToken('writer', 'write', Infinity), createToken('reader', 'read', Infinity)];
    const access = { tokens: [writer.record, reader.record], certificates: [], anonymous: undefined };
    const [n1] = await cluster.startThree({ access, credential: writer.token });
    const reservation = Buffer.from(`anna.${'0'.repeat(32)}`);
    const options = { node: nodes.members['n1']!, timeout: 500 };
    await failure(n1.client.call('lol.groups.v1.Groups', 'Reserve', reservation, options));
    expect(await n1.createGroup('anna')).to.equal(true);
    const n3 = await cluster.restart('n3', { access, credential: reader.token });
    expect((await failure(n3.createGroup('ben'))).code).to.equal('PERMISSION_DENIED');
    await cluster.restart('n3', { access });
    await nodes.logged('until this node has copied the names of groups');
  });

  it('work with certificates that are older than the move', async () => {
    const authority = new Authority('test');
    const plain = await freeMembers(IDS);
    nodes.members = Object.fromEntries(IDS.map((id) => [id, plain[id]!.replace('ws:', 'wss:')]));
    const access = { tokens: [], certificates: [], anonymous: undefined };
    const starts = IDS.map((id) =>
      cluster.start(id, { groups: ['eu'], access, tls: { ...authority.issue(id), ca: authority.cert } }),
    );
    await moveAwayAndBack((await Promise.all(starts)) as Trio);
  });

  it('accept a returned node although they have missed its return, and let only main revoke', async () => {
    const authority = new Authority('test');
    const plain = await freeMembers(IDS);
    nodes.members = Object.fromEntries(IDS.map((id) => [id, plain[id]!.replace('ws:', 'wss:')]));
    const tls = Object.fromEntries(IDS.map((id) => [id, { ...authority.issue(id), ca: authority.cert }]));
    const startNode = (id: string) => cluster.start(id, { groups: ['eu'], tls: tls[id]! });
    const [n1, n2, n3] = (await Promise.all(IDS.map(startNode))) as Trio;
    await append(n1, 'eu', 'a');
    await votes(n3, 'eu');
    await n3.leaveGroup('eu');
    await append(n1, 'eu', 'b');
    await holds(n2, 'eu', 'ab');
    // The replica of n2 is the only one that knows of the removal, and not of the return.
    await n1.client.group('eu').changeMembership([{ type: 'demote', id: nodeId('n2') }]);
    await nodes.stop('n2');
    await n3.joinGroup('eu');
    await n1.leaveGroup('eu');
    await append(n3, 'eu', 'c');
    const { host } = (await startNode('n2')).raft;
    const { lastIndex } = n3.raft.host.group('eu').status();
    await until(() => host.group('eu').status().appliedIndex >= lastIndex, 'n2 follows the returned node');

    await n1.client.changeMembership([{ type: 'remove', id: nodeId('n3') }]);
    await until(() => host.revocation(nodeId('n3'), 0, 'client') !== undefined, 'it is revoked, though it is in eu');
  });

  it('let a group that is made by hand return to a host with its certificate', async () => {
    const authority = new Authority('test');
    const plain = await freeMembers(['n1', 'n2']);
    nodes.members = Object.fromEntries(Object.entries(plain).map(([id, url]) => [id, url.replace('ws:', 'wss:')]));
    const members = Object.entries(nodes.members).map(([id, address]) => ({ id, address }));
    const startNode = (id: string) =>
      cluster.start(id, { groups: undefined, tls: { ...authority.issue(id), ca: authority.cert } });
    const [n1, n2] = (await Promise.all(['n1', 'n2'].map(startNode))) as Trio;
    for (const { raft } of [n1, n2]) await raft.host.createGroup('eu', { initial: 'new', members, app: new Journal() });
    const client = n1.client.group('eu');
    await append(n1, 'eu', 'a');
    await client.changeMembership([{ type: 'remove', id: nodeId('n2') }]);
    await n2.raft.host.removeGroup('eu');
    await n1.raft.host.stopGroup('eu');
    await n1.raft.host.startGroup('eu', { app: new Journal() });
    const { replica } = await client.addReplica(members[1]!);
    await n2.raft.host.createGroup('eu', { initial: 'existing', replica, app: new Journal() });
    await holds(n2, 'eu', 'a');
  });

  async function moveAwayAndBack([n1, , n3]: Trio): Promise<void> {
    await append(n1, 'eu', 'a');
    await votes(n3, 'eu');
    await n3.leaveGroup('eu');
    await append(n3, 'eu', 'b');
    await n3.joinGroup('eu', { timeout: 20_000 });
    await holds(n3, 'eu', 'ab');
    // The former leader may still take the node for one that is leaving, and accept its certificate for that.
    await n1.client.group('eu').transferLeadership(nodeId('n3'));
    await append(n1, 'eu', 'c');
    await n3.leaveGroup('eu', { timeout: 20_000 });
    expect([await append(n3, 'eu', 'd'), await votersOf(n1, 'eu')]).to.deep.equal(['abcd', ['n1', 'n2']]);
  }
});

import { nodeId } from '@lolraft/raft-core';
import { requestInit } from '@lolraft/raft-core/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { WsClientTransport } from '../../src/index.js';
import { freeMembers, testNodes } from '../support/cluster.js';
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

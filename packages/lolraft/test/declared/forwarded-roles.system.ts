import { rejects } from 'node:assert/strict';
import { encodeMessage, encodeSqlRequest } from '@lolraft/app/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { expect } from 'chai';
import { WsClientTransport } from '../../src/index.js';
import { counter, freeMembers, testNodes } from '../support/cluster.js';

describe('a call that a follower forwards with its own certificate', () => {
  const nodes = testNodes();

  it("has no more than the role of its caller's certificate", async () => {
    const authority = new Authority('test');
    const free = Object.entries(await freeMembers(['n1', 'n2']));
    const members = Object.fromEntries(free.map(([id, address]) => [id, address.replace('ws:', 'wss:')]));
    const certificates = (['read', 'write'] as const).map((role) => ({ name: `CN:${role}`, role }));
    const access = { tokens: [], certificates, anonymous: undefined };
    const run = (id: string) =>
      nodes.start(counter, { id, members, access, tls: { ca: authority.cert, ...authority.issue(id) } });
    const [n1, n2] = await Promise.all([run('n1'), run('n2')]);
    for (const node of [n1, n2]) await node.commands.add(1);
    const follower = n1.raft.status().role === 'leader' ? n2 : n1;

    const write = async (role: string, payload: Uint8Array): Promise<void> => {
      const transport = new WsClientTransport({ tls: { ca: authority.cert, ...authority.issueFor(role) } });
      const connection = await transport.connect(members[follower.id]!, {});
      const request = { type: 'write', group: DEFAULT_GROUP, session: 0, sequence: 0, window: 0, payload } as const;
      await connection.call(request).finally(() => connection.close());
    };
    const header = { app: 'counter', cluster: 'test', version: 1, name: 'add', migrations: '' };
    const add = encodeMessage({ ...header, type: 'call' }, '1');
    await rejects(write('read', add), { code: 'PERMISSION_DENIED' });
    await rejects(write('write', encodeSqlRequest(header, '{}')), { code: 'PERMISSION_DENIED' });
    await write('write', add);
    expect(await n1.queries.count()).to.equal(3);
  }).timeout(60_000);
});

import { RaftClient } from '@lolraft/raft-client';
import { RaftHost } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { CountingApp } from './support/cluster.js';

describe('the host option problems', () => {
  it('is read at each status', async () => {
    let isFailing = false;
    const names = ['quota', 'files', 'tasks'];
    await using host = await RaftHost.start({
      id: 'n1',
      cluster: { id: 'ab'.repeat(16) },
      initial: 'existing',
      groups: { main: { app: new CountingApp() } },
      storage: new MemoryStorage(),
      transport: new WsTransport({ listen: '127.0.0.1:0' }),
      problems: names.map((name) => ({ name, problem: () => (isFailing ? `bad ${name}` : undefined) })),
    });
    await using client = new RaftClient({ endpoints: [host.address], transport: new WsClientTransport() });
    expect(await client.status(host.address)).not.to.have.property('problems');
    isFailing = true;
    const { problems } = await client.status(host.address);
    expect(problems).to.deep.equal(
      names.map((name) => ({ name, text: `bad ${name}`, kind: 'check', severity: 'warning' })),
    );
  });
});

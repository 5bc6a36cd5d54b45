import { RaftClient } from '@lolraft/raft-client';
import { type Clock, RaftHost, systemClock } from '@lolraft/raft-core';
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

  it('is read once for the statuses of many groups, and again for the default group, an audit or later', async () => {
    let [now, reads] = [0, 0];
    const system = systemClock();
    const clock: Clock = {
      now: () => now,
      random: () => system.random(),
      setTimer: (delay, callback) => system.setTimer(delay, callback),
      defer: (callback) => system.defer(callback),
    };
    const groups = ['main', ...Array.from({ length: 40 }, (_, i) => `g${i}`)];
    await using host = await RaftHost.start({
      id: 'n1',
      cluster: { id: 'ab'.repeat(16) },
      initial: 'existing',
      groups: Object.fromEntries(groups.map((group) => [group, { app: new CountingApp() }])),
      storage: new MemoryStorage(),
      transport: new WsTransport({ listen: '127.0.0.1:0' }),
      clock,
      problems: [{ name: 'counter', problem: () => `read ${++reads}` }],
    });
    await using client = new RaftClient({ endpoints: [host.address], transport: new WsClientTransport() });
    const textOf = async (group: string): Promise<string | undefined> =>
      (await client.group(group).status(host.address)).problems?.[0]?.text;
    for (const group of groups) expect(await textOf(group)).to.equal('read 1');
    expect([await textOf('main'), await textOf('g0')]).to.deep.equal(['read 2', 'read 2']);
    expect((await client.group('g0').checkSnapshots(host.address)).problems?.[0]?.text).to.equal('read 3');
    now += groups.length;
    expect(await textOf('g0')).to.equal('read 4');
  });
});

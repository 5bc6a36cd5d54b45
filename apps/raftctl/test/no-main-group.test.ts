import { connectionOf } from '@lolraft/cli';
import { RaftHost } from '@lolraft/raft-core';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { run } from '../src/index.js';
import { TestCluster, testTerminal } from './support/cluster.js';

describe('raftctl on hosts without the group main', () => {
  it('checks all their groups', async () => {
    await using cluster = await TestCluster.start('no-main', 3, undefined, { groups: ['main', 'anna', 'bert'] });
    for (const host of cluster.running) await host.removeGroup('main');
    await until(async () => (await cluster.ctl(['can-stop', 'n1'])).code === 0, 'both groups work');
    await cluster.json(['remove', 'n3', '--group', 'bert']);
    expect((await cluster.ctl(['can-stop', 'n1'])).err).to.include('group bert has fewer than 3 voters');
  });

  it('finds the groups of a host without metrics', async () => {
    const listen = `127.0.0.1:${String((await freePorts(1))[0])}`;
    const address = `ws://${listen}`;
    const app = { apply: () => [], query: () => new Uint8Array(), install: () => undefined };
    await using host = await RaftHost.start({
      id: 'n1',
      members: [{ id: 'n1', address }],
      initial: 'new',
      cluster: { name: 'shop', token: 'test' },
      groups: { anna: { app }, bert: { app: { ...app } } },
      transport: new WsTransport({ listen }),
      storage: new MemoryStorage(),
    });
    await until(() => [...host.groups.values()].every((group) => group.status().role === 'leader'), 'it leads');
    const ctl = async (...args: string[]): Promise<string> => {
      const terminal = testTerminal();
      await run([...args, '--endpoints', address], { terminal, connect: connectionOf });
      return [...terminal.out, ...terminal.err].join('\n');
    };
    expect(JSON.parse(await ctl('status', '--json'))).to.include({ healthy: true });
    expect(await ctl('can-stop', 'n1')).to.include('fewer than 3 voters');
    expect(await ctl('members')).to.include('anna, bert');
  });
});

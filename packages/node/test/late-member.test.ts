import { DEFAULT_GROUP, RaftHost, waitForInit } from '@lolraft/raft-core';
import { MemoryNetwork, VirtualClock } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { CountingApp } from './support/cluster.js';

describe('a waiting member that finds its cluster at a node which shows no other address', () => {
  const memberOf = (id: string) => ({ id, address: `mem:${id}` });

  for (const [state, address, listed] of [
    ['has just started', 'mem:n1', ['n1', 'n2', 'n3']],
    ['has moved', 'mem:moved', ['n1', 'n2', 'n3']],
    ['has a member that the list lacks', 'mem:moved', ['n1', 'n2']],
  ] as const)
    it(`uses the addresses of its own list, if that node ${state}`, async () => {
      const clock = new VirtualClock();
      const network = new MemoryNetwork({ clock });
      async function finish<T>(work: Promise<T>): Promise<T> {
        let isSettled = false;
        void Promise.allSettled([work]).then(() => (isSettled = true));
        await clock.until(() => isSettled, 'the end of the work');
        return work;
      }
      const storages = { n1: new MemoryStorage(), n2: new MemoryStorage(), n3: new MemoryStorage() };
      const record = await Promise.all(
        Object.entries(storages).map(async ([id, each]) => ({
          ...memberOf(id),
          initialStore: (await each.load()).store,
        })),
      );
      const cluster = { id: '1'.repeat(32) };
      const host = await finish(
        RaftHost.start({
          id: 'n1',
          cluster,
          initial: 'new',
          members: record,
          groups: { [DEFAULT_GROUP]: { app: new CountingApp() } },
          storage: storages.n1,
          transport: network.transport(address),
          clock,
        }),
      );
      try {
        const members = listed.map((id) => (id === 'n1' ? { id, address } : memberOf(id)));
        const options = { id: 'n2', members, storage: storages.n2, clients: network.client(), clock };
        expect(await finish(waitForInit({ ...options, transport: () => network.transport('mem:n2') }))).to.deep.equal({
          cluster,
          initial: 'existing',
          members: members.map((member, i) => ({ ...member, initialStore: record[i]?.initialStore })),
        });
      } finally {
        await finish(host.close());
      }
    });
});

import { type MemberChange, nodeId, QuorumAtRiskError } from '@lolraft/raft-core';
import { RaftClient } from '@lolraft/raft-client';
import { ends, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { it } from 'mocha';
import { Cluster } from '../support/cluster.js';
import { bytes, Journal, text } from '../support/journal.js';
import { failureOf } from '../support/outcome.js';
import type { Surroundings } from '../support/surroundings.js';

/** Retries the change until the voters are `wanted`. On a busy machine, hosts may respond too late. */
async function changeTo(client: RaftClient, wanted: string, change: MemberChange): Promise<void> {
  for (;;) {
    try {
      await ends(client.changeMembership([change]), 'change of members');
      return;
    } catch (error) {
      if (!(error instanceof QuorumAtRiskError)) throw error;
    }
    const { members, committed, joint } = (await ends(client.status(), 'status')).membership;
    const voters = members.filter(({ role }) => role === 'voter').map(({ id }) => id);
    if (committed && !joint && voters.sort().join(', ') === wanted) return;
  }
}

export function groupLifecycle(surroundings: Surroundings): void {
  it('a group created at run time moves between hosts while a client writes, and is removed', async () => {
    await using cluster = await Cluster.start(surroundings);
    const [n1, n2, n3] = ['n1', 'n2', 'n3'].map((id) => cluster.node(id)) as [
      (typeof cluster.running)[number],
      (typeof cluster.running)[number],
      (typeof cluster.running)[number],
    ];
    const memberOf = (id: string) => ({ id, address: cluster.world.address(id) });
    const members = ['n1', 'n2'].map(memberOf);
    const journals = new Map(cluster.ids.map((id) => [id, new Journal()]));
    const appOf = (id: string): Journal => journals.get(id) as Journal;
    for (const { id, host } of [n1, n2]) await host.createGroup('late', { initial: 'new', members, app: appOf(id) });

    // The client starts at a host without the group.
    const client = new RaftClient({
      transport: cluster.world.client(),
      endpoints: ['n3', 'n1', 'n2'].map((id) => cluster.world.address(id)),
      group: 'late',
      // Membership changes and elections can be slow on a busy machine.
      timeout: 120_000,
    });
    try {
      const written: string[] = [];
      const write = async (what: string): Promise<void> => {
        await ends(client.write(bytes(what)), `write of ${what}`);
        written.push(what);
      };
      await write('first');

      // The third host creates its replica as soon as a member contacts it.
      n3.host.events.on('groupMissing', ({ group }) => {
        void n3.host.createGroup(group, { initial: 'existing', app: appOf('n3') });
      });
      let isWriting = true;
      const writing = (async () => {
        for (let i = 0; isWriting; i++) await write(`while it moves ${i}`);
      })();
      // If the writes fail, the test reports the cause itself.
      writing.catch(() => undefined);
      await changeTo(client, 'n1, n2, n3', {
        type: 'add',
        role: 'voter',
        id: nodeId('n3'),
        address: cluster.world.address('n3'),
      });
      await changeTo(client, 'n2, n3', { type: 'remove', id: nodeId('n1') });
      await ends(n1.host.removeGroup('late'), 'removal');
      await ends(n2.host.stopGroup('late'), 'stop');
      await ends(n2.host.startGroup('late', { app: new Journal() }), 'start');
      isWriting = false;
      await ends(writing, 'the writes');
      const { value } = await client.read(bytes(''));
      expect(JSON.parse(text(value))).to.deep.equal(written);

      await cluster.stop('n1');
      const again = await cluster.startNode('n1');
      expect(again.host.listGroups()).to.deep.equal([{ id: 'main', state: 'running' }]);
      const refused = await failureOf(
        again.host.createGroup('late', { initial: 'existing', app: new Journal() }),
        'a removed group without a replica number',
      );
      expect(refused).to.include({ code: 'GROUP_REMOVED' });

      const { replica } = await ends(client.addReplica(memberOf('n1'), { after: 6 }), 'addReplica');
      expect(replica).to.equal(7);
      const back = await again.host.createGroup('late', { initial: 'existing', replica, app: new Journal() });
      await until(() => back.configuration.voters.some(({ id }) => id === 'n1.7'), 'n1 votes again');
      expect(JSON.parse(text((await ends(back.read(bytes('')), 'read')).value))).to.deep.equal(written);

      for (const { host } of [again, n2, n3]) await ends(host.removeGroup('late'), 'removal');
      const gone = await failureOf(client.write(bytes('too late')), 'a write to a removed group');
      expect(gone).to.include({ code: 'GROUP_NOT_FOUND', outcome: 'not_applied' });
    } finally {
      await client.close();
    }
    await until(() => cluster.findLeader() !== undefined, 'the first group goes on');
  });
}

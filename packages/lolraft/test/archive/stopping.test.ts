import { listBackups } from '@lolraft/node/internal';
import { nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { RaftAppNode } from '../../src/index.js';
import { append, GroupNodes, holds } from '../groups/support.js';
import { textOf } from '../raft-app/support.js';
import { testNodes } from '../support/cluster.js';
import { FaultyArchive } from './support.js';

describe('a node with an archive that stops', function () {
  this.timeout(60_000);
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);
  const optionsOf = (to: FaultyArchive) => ({ groups: undefined, backup: { to, logInterval: 3_600_000 } });

  /** Writes to the node while it leads and its last upload is under way. No other node uploads afterwards. */
  async function expectNoLostWrite(node: RaftAppNode, archive: FaultyArchive, lead?: () => Promise<unknown>) {
    await until(async () => (await listBackups(archive)).length > 0, 'the first backup');
    await append(node, 'main', 'a');
    await holds(node, 'main', 'a');
    const uploading = Promise.withResolvers<undefined>();
    archive.fault = (name) => {
      if (!name.startsWith('log/')) return undefined;
      uploading.resolve(undefined);
      return 'hang';
    };
    const group = node.raft.host.group('main');
    const stopped = nodes.stop(node.id);
    await uploading.promise;
    await lead?.();
    expect(group.isLeader).to.equal(true);
    const [late] = await Promise.allSettled([group.write(Buffer.from('b'))]);
    // A client repeats the call at the next leader.
    expect(late).to.have.nested.property('reason.retryable', true);
    archive.fault = undefined;
    await stopped;
    archive.fault = () => 'fail';

    const members = { restored: 'ws://127.0.0.1:0' };
    const options = { groups: undefined, members, drill: true, restore: { from: archive } };
    const restored = await cluster.start('restored', options);
    expect(textOf(await restored.group('main').read(new Uint8Array()))).to.equal('a');
  }

  it('acknowledges no write that its last upload lacks, if no other node can lead', async () => {
    const archive = new FaultyArchive(nodes.path('archive'));
    await expectNoLostWrite(await cluster.start('n1', optionsOf(archive)), archive);
  });

  it('acknowledges no such write if it wins an election meanwhile', async () => {
    const archive = new FaultyArchive(nodes.path('archive'));
    const trio = await cluster.startThree(optionsOf(archive));
    await append(trio[0], 'main', '');
    const leader = trio.find(({ raft }) => raft.status().role === 'leader')!;
    const follower = trio.find((node) => node !== leader)!;
    await expectNoLostWrite(follower, archive, () => leader.raft.transferLeadership(nodeId(follower.id)));
  });
});

import { nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { failure, freeMembers, testNodes } from './support/cluster.js';

class Counter {
  state = { count: 0 };
  apply(add: number): number {
    return (this.state.count += add);
  }
}

describe('the calls at the start of a removed node', () => {
  const nodes = testNodes();

  /** n2 is a learner that calls only itself. */
  async function twoNodes() {
    const { n1 = '', n2 = '' } = await freeMembers(['n1', 'n2']);
    const startFirst = () => nodes.start(new Counter(), { members: { n1 } });
    const first = await startFirst();
    const { clusterId } = first.raft;
    const startSecond = () => nodes.start(new Counter(), { id: 'n2', members: { n2 }, clusterId });
    const second = await startSecond();
    await first.client.changeMembership([{ type: 'add', id: nodeId('n2'), address: n2, role: 'learner' }]);
    await second.write(1);
    const remove = () => first.client.changeMembership([{ type: 'remove', id: nodeId('n2') }]);
    return { first, second, startFirst, startSecond, remove };
  }

  it('fail if its log has the removal', async () => {
    const { first, second, startSecond, remove } = await twoNodes();
    await remove();
    await until(() => second.raft.status().failure !== undefined, 'n2 has stopped');
    await Promise.all([first.close(), second.close()]);
    const { client } = await startSecond();
    const bytes = new Uint8Array();
    for (const call of [() => client.write(bytes), () => client.read(bytes), () => client.call('a.B', 'C', bytes)])
      expect(await failure(call())).to.include({ code: 'REMOVED', outcome: 'not_applied' });
  });

  it('fail once it learns of the removal', async () => {
    const { first, second, startFirst, startSecond, remove } = await twoNodes();
    await second.close();
    await remove();
    await first.close();
    const { client } = await startSecond();
    // n1 cannot serve this read either, so only the removal ends it.
    const read = failure(client.read(new Uint8Array(), { level: { type: 'local', minIndex: 2 ** 40 } }));
    await startFirst();
    expect((await read).code).to.equal('REMOVED');
  });
});

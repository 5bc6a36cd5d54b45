import { type MountedService, nodeId } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type NodeOptions, start } from '../src/index.js';
import { Journal } from './raft-app/support.js';
import { failure, freeMembers, testNodes } from './support/cluster.js';

/** A service whose method never responds, so a call that reaches another member does not end there. */
const services: MountedService[] = [
  { name: 'a.B', methods: { C: { kind: 'unary', role: 'read', handle: () => new Promise(() => undefined) } } },
];

describe('the calls at the start of a removed node', () => {
  const nodes = testNodes();
  const startNode = async (options: Partial<NodeOptions>) =>
    nodes.adopt(
      await start({ ...nodes.options(options.id ?? 'n1'), cluster: 'test', app: () => new Journal(), ...options }),
    );

  /** n2 is a learner that calls only itself. */
  async function twoNodes() {
    const { n1 = '', n2 = '' } = await freeMembers(['n1', 'n2']);
    const startFirst = () => startNode({ members: { n1 }, services });
    const first = await startFirst();
    const { clusterId } = first.raft;
    const startSecond = () => startNode({ id: 'n2', members: { n2 }, clusterId, services });
    const second = await startSecond();
    await first.client.changeMembership([{ type: 'add', id: nodeId('n2'), address: n2, role: 'learner' }]);
    await second.write(Buffer.from('a'));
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
    const call = failure(client.call('a.B', 'C', new Uint8Array()));
    await startFirst();
    expect((await call).code).to.equal('REMOVED');
  });
});

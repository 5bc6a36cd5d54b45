import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failure, freeMembers, testNodes } from './support/cluster.js';

class Counter {
  state = { count: 0 };
  apply(add: number): number {
    return (this.state.count += add);
  }
}

describe('a single node whose members are edited, with a new address for itself', function () {
  this.timeout(120_000);
  const nodes = testNodes();

  it('runs on if the new nodes are a majority, so that they start no empty cluster', async () => {
    const alone = await nodes.start(new Counter(), { members: await freeMembers(['n1']) });
    await alone.write(41);
    const { clusterId } = alone.raft;
    await alone.close();
    const two = await failure(nodes.start(new Counter(), { members: await freeMembers(['n1', 'n2']) }));
    expect(two.message).to.include('other members').and.include(clusterId);

    const members = await freeMembers(['n1', 'n2', 'n3']);
    await nodes.start(new Counter(), { members });
    await nodes.logged(`give all nodes clusterId: '${clusterId}'`);
    const refusal = await failure(nodes.start(new Counter(), { id: 'n2', members }));
    expect(refusal.message).to.include('does not bootstrap');

    const n2 = await nodes.start(new Counter(), { id: 'n2', members, clusterId });
    expect(await n2.write(1)).to.equal(42);
  });
});

import { expect } from 'chai';
import { describe, it } from 'mocha';
import { leaderOf, settled, startWrite, stateOf, write } from './support.js';

describe('slow apps', () => {
  for (const rest of [false, true])
    it(`a leader whose app hangs hands over, and writes pass again${rest ? ', with quiescence' : ''}`, async () => {
      const cluster = await settled({ nodes: 3, applyMax: 5, consensus: { rest } });
      const hanging = leaderOf(cluster);
      hanging.applyDelay = 3_600_000;
      startWrite(cluster, hanging, 1, 5);
      await cluster.until('another node leads', () => (cluster.leader() ?? hanging) !== hanging, 20_000);
      await write(cluster, 1, 6);
    });

  it('the leader stays if all apps are slow, each at its own pace', async () => {
    const cluster = await settled({ nodes: 3, applyMax: 5 });
    const leader = leaderOf(cluster);
    const { term } = stateOf(leader);
    for (const node of cluster.nodes) node.applyDelay = node === leader ? 15_000 : 9_000;
    for (let key = 0; key < 4; key++) {
      startWrite(cluster, leader, key, 5);
      await cluster.pass(15_500);
    }
    expect(stateOf(leader)).to.include({ role: 'leader', term, appliedIndex: stateOf(leader).commitIndex });
  });
});

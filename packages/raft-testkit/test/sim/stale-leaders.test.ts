import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SimCluster } from '../../src/sim/index.js';
import { leaderOf, othersOf, split, stateOf, write } from './support.js';

describe('a leader that does not know its successor', () => {
  it('steps down, and reports no lost data, if it meets a member that the successor has bound', async () => {
    const consensus = { heartbeatInterval: 100, electionTimeoutMin: 1_000, electionTimeoutMax: 2_000 };
    const cluster = new SimCluster({ seed: 1, nodes: 4, spares: 1, consensus });
    const late = cluster.node(4);
    for (const node of othersOf(cluster, late)) node.start();
    await cluster.until('a leader', () => cluster.leader() !== undefined);
    await write(cluster, 1, 5);
    const added = cluster.change(leaderOf(cluster), 0, [
      { type: 'add', id: late.id, address: `sim:${late.id}`, role: 'learner' },
    ]);
    await cluster.until('the absent member is added', () => added?.end?.type === 'ok');
    await cluster.pass(2_000);
    const old = leaderOf(cluster);
    split(cluster, [old], othersOf(cluster, old));
    late.start();
    await cluster.until('the late member is bound', () => late.group(0)?.consensusState.seated === true);
    expect(stateOf(old).role).to.equal('leader');
    cluster.network.heal(old.index, late.index);
    cluster.network.heal(late.index, old.index);
    await cluster.until('they are connected', () => stateOf(old).peerStores.has(late.id));
    expect(stateOf(old).role).to.equal('leader');
    await cluster.until('it steps down', () => stateOf(old).role !== 'leader');
    expect([old.healthy, late.healthy]).to.deep.equal([true, true]);
  });
});

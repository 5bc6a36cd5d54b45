import type { MemberChange } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { SimCluster } from '../../src/sim/sim-cluster.js';
import type { SimNode } from '../../src/sim/sim-node.js';
import { agreed, leaderOf, othersOf, settled, stateOf } from './support.js';

async function pass(cluster: SimCluster, milliseconds = 5_000): Promise<void> {
  await cluster.kernel.run(() => false, cluster.now + milliseconds);
  expect(cluster.kernel.violation).to.equal(undefined);
}

function restart(node: SimNode, certificateDate: number): void {
  node.crash();
  node.certificateDate = certificateDate;
  node.start();
}

async function withCertificates(): Promise<SimCluster> {
  const cluster = await settled({ nodes: 3 });
  for (const node of cluster.nodes) restart(node, -1_000);
  await pass(cluster);
  await agreed(cluster);
  return cluster;
}

function change(cluster: SimCluster, request: MemberChange, milliseconds?: number): Promise<void> {
  cluster.change(leaderOf(cluster), 0, [request]);
  return pass(cluster, milliseconds);
}

describe('a node whose certificate is revoked', () => {
  it('learns of a removal that it missed, and then gets no log until it has a new certificate', async () => {
    const cluster = await withCertificates();
    const node = othersOf(cluster, leaderOf(cluster))[0]!;
    const configuration = () => stateOf(leaderOf(cluster)).configuration;
    node.crash();
    await change(cluster, { type: 'remove', id: node.id }, 20 * cluster.consensus.electionTimeoutMax);
    node.start();
    await pass(cluster);
    expect(node.group(0)?.failure?.code).to.equal('REMOVED');

    node.loseDisk();
    node.begins = 'joins';
    const second = Math.floor(configuration().removals![0]!.time / 1_000) * 1_000;
    restart(node, second - 1_000);
    await change(cluster, { type: 'add', id: node.id, address: `sim:${node.id}`, role: 'learner' });
    expect(node.group(0)?.connectedPeers).to.include(leaderOf(cluster).id);
    expect(stateOf(node).log.lastIndex).to.equal(0);
    expect(findMember(configuration(), node.id)?.store).to.equal(undefined);

    restart(node, second);
    await pass(cluster);
    expect(findMember(configuration(), node.id)?.store).to.equal(node.disk.store);
  });

  it('gets no notice from a member whose term is not durable yet', async () => {
    const cluster = await withCertificates();
    const leader = leaderOf(cluster);
    const [removed, member] = othersOf(cluster, leader) as [SimNode, SimNode];
    removed.crash();
    await change(cluster, { type: 'remove', id: removed.id }, 20 * cluster.consensus.electionTimeoutMax);
    const { term } = stateOf(member);
    member.disk.hang();
    restart(leader, -1_000);
    await cluster.kernel.run(() => stateOf(member).term > term, cluster.now + 60_000);
    expect(stateOf(member).term).to.be.above(term);
    leader.crash();

    removed.start();
    await pass(cluster);
    expect(removed.group(0)?.failure).to.equal(undefined);
    member.disk.resume();
    await pass(cluster);
    expect(removed.group(0)?.failure?.code).to.equal('REMOVED');
  });

  it('is removed after its newest certificate, even if the clock of the leader is behind', async () => {
    const cluster = await withCertificates();
    const node = othersOf(cluster, leaderOf(cluster))[0]!;
    const issued = Date.UTC(2100, 0);
    for (const date of [issued, -1_000]) {
      restart(node, date);
      await pass(cluster);
    }
    node.crash();
    await change(cluster, { type: 'remove', id: node.id });
    expect(stateOf(leaderOf(cluster)).configuration.removals?.[0]?.time).to.equal(issued + 1_000);
  });

  it('still hands its leadership over', async () => {
    const cluster = await withCertificates();
    const leader = leaderOf(cluster);
    await change(cluster, { type: 'remove', id: leader.id }, cluster.consensus.electionTimeoutMin / 2);
    expect(leaderOf(cluster).id).not.to.equal(leader.id);
  });
});

import type { MemberChange } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { type CallEnd, SimCluster, type SimNode } from '../../src/sim/index.js';
import { OutsideHost, outsideDisk } from '../../src/sim/outside-host.js';
import { agreed, hold, leaderOf, othersOf, split, stateOf, write } from './support.js';

async function threeNodes(autoRenew?: boolean, consensus = {}) {
  const cluster = new SimCluster({
    seed: 1,
    consensus: { electionTimeoutMin: 500, electionTimeoutMax: 1_000, snapshotPatience: 3_000, ...consensus },
  });
  for (const node of cluster.nodes) node.autoRenew = autoRenew;
  cluster.startAll();
  const leader = await agreed(cluster);
  await write(cluster, 1, 1);
  const [node, other] = othersOf(cluster, leader) as [SimNode, SimNode];
  return { cluster, leader, node, other };
}

async function change(cluster: SimCluster, ...changes: MemberChange[]): Promise<string> {
  let end: CallEnd | undefined;
  cluster.change(leaderOf(cluster), 0, changes, {}, (each) => (end = each));
  await cluster.until('the change ends', () => end !== undefined);
  return end!.type === 'ok' ? 'ok' : String(end!.error?.code);
}

const add = ({ id }: SimNode): MemberChange => ({ type: 'add', id, address: `sim:${id}`, role: 'voter' });
const memberOf = (cluster: SimCluster, { id }: SimNode) => findMember(stateOf(leaderOf(cluster)).configuration, id);

function startEmpty(node: SimNode): void {
  node.loseDisk();
  node.begins = 'joins';
  node.start();
}

async function votes(cluster: SimCluster, node: SimNode): Promise<void> {
  await cluster.until(`${node.id} votes`, () => {
    const configuration = node.group(0)?.consensusState.configuration;
    return configuration?.outgoing.length === 0 && configuration.voters.some(({ store }) => store === node.disk.store);
  });
  await agreed(cluster);
}

describe('a member that returns empty', () => {
  it('is renewed, and votes again', async () => {
    const { cluster, node } = await threeNodes(true);
    startEmpty(node);
    await votes(cluster, node);
  });

  it('is renewed in an idle group, after its host was silent', async () => {
    const { cluster, node } = await threeNodes(true, { rest: true, checkInterval: Infinity });
    await cluster.pass(5_000);
    const beats = cluster.network.hold((from) => from === node.id);
    await cluster.pass(3_000);
    node.crash();
    beats.drop();
    startEmpty(node);
    await votes(cluster, node);
  });

  it('is not stopped by a late message from its lost disk', async () => {
    const { cluster, node } = await threeNodes(true);
    const late = hold(cluster, ['appendReply'], (from) => from === node.id && !node.lost);
    await write(cluster, 1, 2);
    await cluster.until('it has responded', () => late.count > 0);
    startEmpty(node);
    await votes(cluster, node);
    late.release();
    await cluster.pass(1_000);
    expect(node.group(0)?.failure).to.equal(undefined);
  });

  it('is not stopped by a late refusal from before its renewal', async () => {
    const { cluster, node } = await threeNodes(true);
    let refusals = 0;
    const late = hold(cluster, ['storeRefused'], () => ++refusals === 2);
    startEmpty(node);
    await votes(cluster, node);
    expect(late.count).to.equal(1);
    late.release();
    await cluster.pass(1_000);
    expect(node.group(0)?.failure).to.equal(undefined);
  });

  it('stays a learner if it was one', async () => {
    const { cluster, leader, node } = await threeNodes(true);
    await change(cluster, { type: 'demote', id: node.id });
    startEmpty(node);
    await cluster.pass(10_000);
    expect(stateOf(leader).configuration.learners.map(({ store }) => store)).to.eql([node.disk.store]);
  });

  it('is not renewed without a majority', async () => {
    const { cluster, leader, node, other } = await threeNodes(true);
    const { configuration } = stateOf(leader);
    other.crash();
    startEmpty(node);
    await cluster.pass(10_000);
    expect(stateOf(leader).configuration).to.eql(configuration);
    other.start();
    await votes(cluster, node);
  });

  it('waits for an administrator if the leader has switched renewal off', async () => {
    const { cluster, node } = await threeNodes(false);
    const { store } = node.disk;
    node.autoRenew = true;
    startEmpty(node);
    await cluster.pass(10_000);
    expect(memberOf(cluster, node)?.store).to.equal(store);
    expect(await change(cluster, { type: 'renew', id: node.id })).to.equal('ok');
    await votes(cluster, node);
  });

  it('does not displace a member that only the leader cannot reach', async () => {
    const { cluster, leader, node } = await threeNodes(true);
    split(cluster, [leader], [node]);
    const disk = outsideDisk(cluster);
    const twin = new OutsideHost(cluster, node, { disk, address: cluster.network.otherAddress });
    await cluster.pass(10_000);
    expect(twin.running).to.have.length(1);
    expect(stateOf(leader).peerStores.get(node.id)).to.equal(disk.store);
    expect(await change(cluster, { type: 'renew', id: node.id })).to.equal('INVALID_ARGUMENT');
    expect(memberOf(cluster, node)?.store).to.equal(node.disk.store);
  });

  it('replaces a member that is down, which stops when it returns with its data', async () => {
    const { cluster, node } = await threeNodes(true);
    const disk = outsideDisk(cluster);
    disk.copyFrom(node.disk);
    startEmpty(node);
    await votes(cluster, node);
    node.crash();
    const former = new OutsideHost(cluster, node, { disk, address: node.index });
    await cluster.pass(10_000);
    expect(former.running).to.have.length(0);
    expect(memberOf(cluster, node)?.store).to.equal(node.disk.store);
  });

  it('gets its vote however late it comes, from any leader, but only with the log', async () => {
    const { cluster, leader, node } = await threeNodes();
    node.crash();
    await cluster.pass(5_000);
    expect(await change(cluster, { type: 'renew', id: node.id })).to.match(/^LEARNER_BEHIND/);
    leader.crash();
    leader.start();
    const appends = hold(cluster, ['append'], (_, to) => to === node.id);
    startEmpty(node);
    await cluster.pass(10_000);
    expect(memberOf(cluster, node)).to.include({ promoting: true, store: node.disk.store });
    appends.drop();
    await votes(cluster, node);
    expect(await change(cluster, { type: 'promote', id: node.id }), 'a retry').to.equal('ok');
  });

  it('stays a learner after a demotion has cancelled its promotion', async () => {
    const { cluster, leader, node } = await threeNodes();
    node.crash();
    await cluster.pass(5_000);
    await change(cluster, { type: 'renew', id: node.id });
    expect(await change(cluster, { type: 'demote', id: node.id })).to.equal('ok');
    startEmpty(node);
    await cluster.pass(10_000);
    expect(stateOf(leader).configuration.learners.map(({ store }) => store)).to.eql([node.disk.store]);
  });
});

describe('a removed id', () => {
  it('returns with an empty disk, only by an add, and any number of times', async () => {
    const { cluster, node } = await threeNodes(true);
    for (let i = 0; i < 3; i++) {
      expect(await change(cluster, { type: 'remove', id: node.id })).to.equal('ok');
      await cluster.until('it stops', () => node.group(0)?.failure?.code === 'REMOVED');
      startEmpty(node);
      await cluster.pass(15_000);
      expect(memberOf(cluster, node)).to.equal(undefined);
      expect(await change(cluster, add(node))).to.equal('ok');
      node.crash();
      node.start();
      await votes(cluster, node);
    }
  });

  it('does not return with its old disk, even if that has missed the removal', async () => {
    const { cluster, node } = await threeNodes(true);
    node.crash();
    await cluster.pass(5_000);
    await change(cluster, { type: 'remove', id: node.id });
    expect(await change(cluster, add(node))).to.match(/^LEARNER_BEHIND/);
    node.start();
    await cluster.until('it stops', () => node.group(0)?.failure?.code === 'REMOVED');
    expect(memberOf(cluster, node)?.store).to.equal(undefined);
  });

  it('is not added while it runs with its old disk', async () => {
    const { cluster, node } = await threeNodes();
    await change(cluster, { type: 'remove', id: node.id });
    expect(await change(cluster, add(node))).to.equal('INVALID_ARGUMENT');
  });

  it('ignores a delayed notification of its earlier removal', async () => {
    const { cluster, node } = await threeNodes();
    await change(cluster, { type: 'remove', id: node.id });
    await cluster.pass(15_000);
    let delayed = 0;
    const notifications = hold(cluster, ['memberRemoved'], () => ++delayed > 0);
    node.loseDisk();
    node.start();
    await cluster.until('it is notified', () => delayed > 0);
    expect(await change(cluster, add(node))).to.equal('ok');
    notifications.release();
    await cluster.pass(1_000);
    expect(node.group(0)?.failure).to.equal(undefined);
  });
});

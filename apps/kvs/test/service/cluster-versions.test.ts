import { encodeCommand } from '@lolraft/kvs-client/internal';
import { ChangeInProgressError, CLUSTER_VERSION, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster, type Node } from './support/cluster.js';

const LIKE_0_4_0 = { min: 1, max: 10, floor: 1 };
const versionOf = ({ host }: Node): number => host.group('main').status().clusterVersion;

describe('leases and the cluster version', function () {
  this.timeout(120_000);

  it('a new store grants a lease while a member has never started', async () => {
    await using cluster = await Cluster.start(3, { absent: 'n3' });
    const { id } = await cluster.done(cluster.client('n1', 'n2').leases.grant(60_000));
    expect((await cluster.leader()).app.store.leases.has(id)).to.equal(true);
  });

  it('a store of version 1 has leases and their checkpoints once this build leads it, with a member down', async () => {
    await using cluster = await Cluster.start(3, { build: { min: 1, max: 1 } });
    await cluster.done(cluster.client().put('a', '1'));
    await cluster.stopAll();
    await cluster.start(cluster.ids, LIKE_0_4_0);
    const old = await cluster.leader();
    const [upgraded = '', down = ''] = cluster.others(old).map(({ id }) => id);
    await cluster.restart(upgraded);
    await cluster.stop(down);
    const client = cluster.client(old.id, upgraded);
    await cluster.done(client.put('a', '2'));
    expect(cluster.running.map(versionOf)).to.deep.equal([1, 1]);

    await cluster.done(old.host.group('main').transferLeadership(nodeId(upgraded)));
    await cluster.done(client.leases.grant(30_000));
    expect(versionOf(cluster.node(upgraded))).to.equal(CLUSTER_VERSION);
    await cluster.until(() => old.app.store.leases.checkpoints.size === 1, 'the lease has a checkpoint', 30_000);
  });

  it('a follower repeats the first grant while a leader of 0.4.0 raises the version for it', async () => {
    await using cluster = await Cluster.start(3, { build: { min: 1, max: 1 }, forward: true });
    await cluster.stopAll();
    await cluster.start(cluster.ids, LIKE_0_4_0);
    const old = await cluster.leader();
    const [upgraded = ''] = cluster.others(old).map(({ id }) => id);
    await cluster.restart(upgraded);
    let raise: Promise<unknown> | undefined;
    old.app.validate = () => {
      if (versionOf(old) >= 2) return;
      raise ??= Promise.resolve().then(() => old.host.group('main').raiseClusterVersion(2));
      throw new ChangeInProgressError('the cluster version is being raised');
    };
    const group = cluster.node(upgraded).host.group('main');
    expect(await cluster.done(group.waitForLeader())).to.equal(old.id);

    await cluster.done(group.write(encodeCommand({ type: 'leaseGrant', id: 7, ttl: 60_000 }), { timeout: 10_000 }));
    await cluster.done(Promise.resolve(raise));
    expect([versionOf(old), old.app.store.leases.size]).to.deep.equal([2, 1]);
  });
});

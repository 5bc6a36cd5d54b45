import { until } from '@lolraft/tool-process-kit';
import { nodeIds } from '@lolraft/tool-cluster-kit';
import { RaftError, systemClock } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { listApp } from './support/list-app.js';
import { TestCluster, testTerminal } from './support/cluster.js';

describe('raftctl on nodes with several groups', () => {
  const GROUPS = ['main', 'anna', 'bert'];
  let cluster: TestCluster;
  const replicas = () => cluster.running.flatMap((host) => [...host.groups.values()]);

  before(async () => {
    cluster = await TestCluster.start('many', 3, undefined, { groups: GROUPS, build: BUILD_VERSIONS });
    await until(async () => (await cluster.ctl(['status'])).code === 0, 'all groups work');
  });
  after(() => cluster[Symbol.asyncDispose]());

  it('tunes and compacts all replicas of each node, unless a group is named', async () => {
    const entries = (): unknown[] =>
      replicas().map((group) => group.getConfig().find(({ name }) => name === 'compaction.entries')?.value);
    await cluster.json(['tune', '--all', 'compaction.entries=5000']);
    await cluster.json(['tune', '--node', 'n1', '--group', 'anna', 'compaction.entries=6000']);
    expect(entries().sort()).to.deep.equal([...Array<number>(8).fill(5000), 6000]);
    await cluster.json(['compact', '--no-erase']);
    expect(replicas().filter((group) => group.status().snapshotIndex === 0)).to.have.length(0);
  });

  it('names a replica that it cannot compact', async () => {
    await cluster.node('n3').stopGroup('anna');
    const { code, out } = await cluster.ctl(['compact', '--no-erase']);
    expect(code).to.equal(1);
    expect(out).to.include('n1: compacted').and.to.include('n3: failed in group anna, but done in the others');
  });

  it('says which commands cover only one group', async () => {
    const others = 'group main, not 2 groups (anna, bert)';
    expect((await cluster.ctl(['renew', 'n3'])).err).to.include(`changes only ${others}`);
    expect((await cluster.ctl(['remove', 'n3', '--group', 'bert'])).err).to.equal('');
    expect((await cluster.ctl(['remove', 'n3', '--json'])).err).to.include(`changes only ${others}`);
  });
});

describe('raftctl cluster-version on nodes with several groups', () => {
  const GROUPS = ['main', 'anna', 'bert'];
  const versionsOf = ({ running }: TestCluster): Set<number> =>
    new Set(running.flatMap(({ groups }) => [...groups.values()].map((group) => group.configuration.clusterVersion)));

  it('shows the lowest version, and raises all groups with main last, also one that appears meanwhile', async () => {
    const options = { groups: GROUPS, build: BUILD_VERSIONS, initialVersion: 10 };
    await using cluster = await TestCluster.start('raised', 3, undefined, options);
    await until(async () => (await cluster.ctl(['status'])).code === 0, 'all groups work');
    const create = (id: string, group: string): Promise<unknown> =>
      cluster.node(id).createGroup(group, { app: listApp(), initial: 'new', members: [{ id, address: `mem:${id}` }] });
    await create('n3', 'alone');
    cluster.pointTo('n1');
    await cluster.json(['cluster-version', 'raise', '--yes', '--group', 'anna']);
    expect(await cluster.json(['cluster-version', '--group', 'anna'])).to.include({ clusterVersion: 11 });
    expect((await cluster.ctl(['cluster-version'])).out).to.match(/has version 10, and up to 11 in .*anna/);
    expect((await cluster.ctl(['status'])).err).to.include('some groups have cluster version 11, and others only 10');
    expect((await cluster.ctl(['cluster-version', 'raise', '12'])).err).to.include('a cluster version above 11');

    await cluster.stop('n2');
    await until(async () => /^n2 .* no$/m.test((await cluster.ctl(['members', '--group', 'bert'])).out), 'n2 is gone');
    const refused = await cluster.ctl(['cluster-version', 'raise', '--yes']);
    expect(refused.err).to.match(/no group was raised, because n2 of group \w+ is not connected/);
    expect(refused.err).to.include('"raftctl remove n2"');
    expect(cluster.node('n3').group('alone').configuration.clusterVersion).to.equal(10);
    await cluster.startNode('n2');
    await until(async () => (await cluster.ctl(['status'])).code === 0, 'all groups work again');

    const terminal = { ...testTerminal([]), ask: () => create('n2', 'late').then(() => 'y') };
    const { out, err } = await cluster.ctl(['cluster-version', 'raise'], terminal);
    expect([out, err]).to.deep.equal(['every group has at least version 11; groups raised now: 4', '']);
    await until(() => versionsOf(cluster).size === 1, 'all replicas have one version');
    expect([...versionsOf(cluster)]).to.deep.equal([11]);
  });

  for (const code of ['CLUSTER_VERSION', 'GROUP_NOT_FOUND'] as const)
    it(`repeats the raise of a group that fails with ${code} after the check`, async () => {
      const options = { groups: GROUPS, build: BUILD_VERSIONS, initialVersion: 10 };
      await using cluster = await TestCluster.start('repeated', 3, undefined, options);
      await until(async () => (await cluster.ctl(['status'])).code === 0, 'all groups work');
      let failures = 4;
      for (const group of cluster.running.map((host) => host.group('anna'))) {
        const raise = group.raiseClusterVersion.bind(group);
        group.raiseClusterVersion = (...args) =>
          failures-- > 0 ? Promise.reject(new RaftError(code, 'not yet', { outcome: 'not_applied' })) : raise(...args);
      }
      const { out } = await cluster.ctl(['cluster-version', 'raise', '--yes']);
      expect(out).to.equal('every group has at least version 11; groups raised now: 3');
      expect(failures).to.be.below(0);
    });

  it('says that a cluster has not begun', async () => {
    await using cluster = new TestCluster({ name: 'new', ids: nodeIds(3), clock: systemClock() });
    await cluster.startNode('n1');
    cluster.pointTo('n1');
    expect((await cluster.ctl(['cluster-version'])).out).to.include('the cluster has not begun');
    expect(await cluster.json(['cluster-version'])).not.to.have.property('clusterVersion');
  });

  it('raises nodes of 0.4.0 to the version that they support', async () => {
    const options = { groups: GROUPS, build: { min: 1, max: 10, floor: 1 }, initialVersion: 1 };
    await using cluster = await TestCluster.start('former', 3, undefined, options);
    await until(async () => (await cluster.ctl(['status'])).code === 0, 'all groups work');
    await cluster.json(['cluster-version', 'raise', '6', '--yes', '--group', 'main']);
    expect(await cluster.json(['cluster-version'])).to.include({ clusterVersion: 1, highest: 10 });
    expect(await cluster.json(['cluster-version', 'raise', '--yes'])).to.deep.include({
      clusterVersion: 10,
      raised: ['anna', 'bert', 'main'],
    });
    expect(await cluster.json(['cluster-version'])).to.include({ clusterVersion: 10 });
  });
});

import { until } from '@lolraft/tool-process-kit';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { TestCluster } from './support/cluster.js';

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
    expect((await cluster.ctl(['cluster-version'])).err).to.include(`only about ${others}`);
    expect((await cluster.ctl(['cluster-version', 'raise', '--yes'])).err).to.include(`raises only ${others}`);
    expect((await cluster.ctl(['renew', 'n3'])).err).to.include(`changes only ${others}`);
    expect((await cluster.ctl(['remove', 'n3', '--group', 'bert'])).err).to.equal('');
    expect((await cluster.ctl(['remove', 'n3', '--json'])).err).to.include(`changes only ${others}`);
  });
});

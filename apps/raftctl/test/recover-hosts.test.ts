import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { TestCluster, testTerminal } from './support/cluster.js';

describe('raftctl recover --host without shards', function () {
  this.timeout(120_000);

  it('checks the declaration, asks first, continues an interrupted run, and keeps both survivors', async () => {
    await using cluster = await TestCluster.start('recover', 4, undefined, { build: BUILD_VERSIONS });
    const group = (id: string) => cluster.node(id).group('main');
    const recover = (hosts: string) => cluster.ctl(['recover', '--host', hosts, '--yes-i-know']);
    expect((await recover('n3')).err).to.include('nothing to recover');
    const { clusterId } = cluster.node('n1');
    await Promise.all(['n3', 'n4'].map((id) => cluster.wipe(id)));
    for (const id of ['n3', 'n4']) await cluster.startNode(id, { cluster: clusterId });
    expect((await recover('n3')).err).to.include('n4 responds, but has no working replica');
    expect((await recover('n2,n3,n4')).err).to.include('n2 is not lost');
    expect((await recover('n3,n4,n9')).err).to.include('no member n9');
    const declined = await cluster.ctl(['recover', '--host', 'n3,n4'], testTerminal(['no']));
    expect(declined.err).to.match(/writes after entry \d+.*nothing was changed/s);
    expect(group('n1').configuration.voters).to.have.length(4);

    await cluster.until(() => ['n1', 'n2'].every((id) => group(id).status().role !== 'leader'), 'no survivor leads');
    await cluster.node('n2').fenceGroup('main', group('n2').status());
    const { out, err } = await recover('n3,n4');
    expect(out, err).to.include('raftctl add n3 mem:n3');
    await cluster.until(() => group('n2').configuration.voters.length === 2, 'both survivors vote');
    expect(group('n2').configuration.removed).to.have.members(['n3', 'n4']);
    expect((await recover('n3,n4')).err).to.include('The last recovery has ended');
  });

  it('with --keep-members, takes empty members back by itself, and refuses an old directory', async () => {
    await using cluster = await TestCluster.start('keep', 3, undefined, { build: BUILD_VERSIONS });
    const group = (id: string) => cluster.node(id).group('main');
    const { clusterId } = cluster.node('n1');
    await Promise.all([cluster.wipe('n2'), cluster.stop('n3')]);
    await cluster.until(() => group('n1').status().role !== 'leader', 'n1 does not lead');

    const offline = await cluster.ctl(['recover', 'old', '--into', 'new', '--keep-members']);
    expect(offline.err).to.include('give either');

    const { out, err } = await cluster.ctl(['recover', '--host', 'n2,n3', '--keep-members', '--yes-i-know']);
    expect(out, err).to.include('returns by itself').and.not.include('raftctl add');
    await cluster.startNode('n2', { cluster: clusterId });
    await cluster.until(() => group('n1').configuration.voters.length === 2, 'n2 votes');
    await cluster.startNode('n3');
    await cluster.until(() => group('n3').failure?.code === 'REMOVED', 'the old directory has stopped');
    await cluster.wipe('n3');
    await cluster.startNode('n3', { cluster: clusterId });
    await cluster.until(
      () => group('n3').configuration.voters.length === 3 && group('n1').configuration.voters.length === 3,
      'n3 votes',
    );
    expect(group('n1').configuration.removals?.map(({ time }) => time)).to.deep.equal([0, 0]);
  });

  it('does not take a cluster for one with shards if no host responds', async () => {
    await using cluster = await TestCluster.start('silent', 1, undefined, { build: BUILD_VERSIONS });
    await cluster.stop('n1');
    const { err } = await cluster.ctl(['recover', '--host', 'n2', '--endpoints', 'mem:n1'], testTerminal(['no']));
    expect(err).to.include('no host responds at mem:n1').and.not.include('UNSAFE');
  });

  it('does not overlook a member that was added while the survivor was down', async () => {
    await using cluster = await TestCluster.start('unseen', 3, undefined, { build: BUILD_VERSIONS });
    const { clusterId } = cluster.node('n1');
    await cluster.until(() => cluster.node('n1').group('main').status().appliedIndex > 1, 'n1 has data');
    await cluster.stop('n1');
    await cluster.startNode('n4', { cluster: clusterId });
    expect((await cluster.ctl(['add', 'n4', 'mem:n4', '--endpoints', 'mem:n2'])).code).to.equal(0);
    for (const id of ['n2', 'n3']) await cluster.node(id).close();
    await cluster.startNode('n1');
    await cluster.until(() => cluster.node('n1').group('main').connectedPeers.length === 1, 'n4 has dialled n1');
    const recover = (endpoints: string) =>
      cluster.ctl(['recover', '--host', 'n2,n3', '--yes-i-know', '--endpoints', endpoints]);
    expect((await recover('mem:n1')).err).to.include('n4 is connected to n1, and may have newer data');
    expect((await recover('mem:n1,mem:n4')).code).to.equal(0);
    await cluster.until(() => cluster.node('n1').group('main').configuration.voters.length === 2, 'both vote');
  });
});

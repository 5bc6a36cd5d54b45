import { BUILD_VERSIONS } from '@lolraft/raft-core';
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

    await cluster.node('n2').fenceGroup('main', group('n2').status());
    const { out, err } = await recover('n3,n4');
    expect(out, err).to.include('raftctl add n3 mem:n3');
    await cluster.until(() => group('n2').configuration.voters.length === 2, 'both survivors vote');
    expect(group('n2').configuration.removed).to.have.members(['n3', 'n4']);
    expect((await recover('n3,n4')).err).to.include('The last recovery has ended');
  });
});

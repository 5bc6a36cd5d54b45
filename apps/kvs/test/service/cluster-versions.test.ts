// The rules of docs/reference/versions.md for a store without shards.
import { expect } from 'chai';
import { Cluster } from './support/cluster.js';

describe('the cluster version of kvs', function () {
  this.timeout(120_000);
  async function versionOf(cluster: Cluster): Promise<number> {
    await cluster.clock.advance(3_000);
    return (await cluster.leader()).host.group('main').status().clusterVersion;
  }

  /** By the highest version of one member: that of the new store, and that after the first lease. */
  const RULES: [max: number, atFirst: number, withLease: number | 'refused'][] = [
    [10, 6, 6],
    [6, 6, 6],
    [5, 5, 5],
    [4, 3, 3],
    [2, 1, 2],
    [1, 1, 'refused'],
  ];
  for (const [max, atFirst, withLease] of RULES)
    it(`is ${atFirst} at first, and ${withLease} with a lease, if a member supports ${max}`, async () => {
      await using cluster = await Cluster.start(3, { builds: { n2: { min: 1, max } } });
      expect(await versionOf(cluster)).to.equal(atFirst);
      const grant = cluster.client().leases.grant(60_000);
      if (withLease === 'refused') expect(await cluster.fails(grant)).to.include({ code: 'CLUSTER_VERSION' });
      else await cluster.done(grant);
      expect(await versionOf(cluster)).to.equal(withLease === 'refused' ? atFirst : withLease);
    });

  it('waits for a member that is down, also at the first lease', async () => {
    await using cluster = await Cluster.start(3, { absent: 'n3' });
    // Until then, the grant would wait for the member to start.
    await cluster.clock.advance(31_000);
    const grant = cluster.client('n1', 'n2').leases.grant(60_000);
    expect(await cluster.fails(grant)).to.include({ code: 'CLUSTER_VERSION' });
    expect(await versionOf(cluster)).to.equal(1);
    await cluster.start(['n3']);
    expect(await versionOf(cluster)).to.equal(6);
  });

  it('stays when the older member of a new store is upgraded', async () => {
    await using cluster = await Cluster.start(3, { builds: { n2: { min: 1, max: 5 } } });
    expect(await versionOf(cluster)).to.equal(5);
    await cluster.restart('n2');
    expect(await versionOf(cluster)).to.equal(5);
  });
});

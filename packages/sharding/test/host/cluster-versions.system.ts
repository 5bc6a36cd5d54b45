// The rules of docs/reference/versions.md for the groups of a sharded service.
import { CLUSTER_VERSION, type RestoreSource } from '@lolraft/raft-core';
import { CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { ShardClient } from '../../src/index.js';
import { Hosts } from '../support/hosts.js';
import { save } from '../support/save.js';

const THREE = ['h1', 'h2', 'h3'];
const MANUAL = { policy: { automatic: false } };

/** The versions of all groups, as their leaders have them. */
async function versionsOf(hosts: Hosts, shards: number): Promise<number[]> {
  const { groups } = await hosts.untilMap('is split', (map) => map.shards.length === shards && map.moves.length === 0);
  const leaderOf = (group: string) =>
    [...hosts.nodes.keys()].map((id) => hosts.replica(id, group)).find((each) => each?.isLeader);
  const leaders = await Promise.all(Object.keys(groups).map((id) => hosts.until(() => leaderOf(id), `${id} is led`)));
  return [...new Set(leaders.map(({ configuration }) => configuration.clusterVersion))];
}

async function backup(): Promise<RestoreSource> {
  await using hosts = new Hosts(['h1'], { initialVersion: CLUSTER_VERSION });
  await hosts.start(['h1']);
  await hosts.put('z', 'kept');
  await hosts.split('m', ['h1']);
  await using client = new ShardClient(hosts.connection('h1'));
  return await save(client);
}

describe('the cluster version of the groups of a service', function () {
  this.timeout(120_000);

  // backup/versions.system.ts has the automatic bootstrap from a backup.
  for (const [origin, bootstrap] of [
    ['new', 'automatic'],
    ['new', 'explicit'],
    ['restored', 'explicit'],
  ])
    it(`is the highest in a ${origin} service with the ${bootstrap} bootstrap`, async () => {
      const start = origin === 'new' ? { cuts: () => ['m'] } : { restore: await backup() };
      await using hosts = new Hosts(THREE, start);
      const record = { members: await hosts.record(), initialVersion: CLUSTER_VERSION_MAX };
      // With a bootstrap record, the service begins while a member is down.
      await (bootstrap === 'explicit' ? hosts.start(['h1', 'h2'], record) : hosts.start(THREE));
      if (bootstrap === 'explicit') await hosts.untilMap('exists', ({ epoch }) => epoch > 0);
      if (bootstrap === 'explicit') await hosts.start(['h3'], { ...record, initial: 'existing' });
      expect(await versionsOf(hosts, 2)).to.deep.equal([CLUSTER_VERSION_MAX]);
    });

  it('is the floor if a member supports no more', async () => {
    await using hosts = new Hosts(THREE, { cuts: () => ['m'] });
    await Promise.all([hosts.start(['h1', 'h2']), hosts.start(['h3'], { build: { min: 1, max: CLUSTER_VERSION } })]);
    expect(await versionsOf(hosts, 2)).to.deep.equal([CLUSTER_VERSION]);
  });

  for (const version of [CLUSTER_VERSION, CLUSTER_VERSION_MAX])
    it(`stays ${version} if a shard begins on a host without another group`, async () => {
      await using hosts = new Hosts(['h1'], MANUAL);
      await hosts.start(['h1'], { initialVersion: version });
      await hosts.start(['h2']);
      await hosts.split('m', ['h2']);
      expect([...(hosts.host('h2')?.groups.keys() ?? [])]).to.have.length(1);
      expect(await versionsOf(hosts, 2)).to.deep.equal([version]);
    });

  it('stays the floor if a shard begins on an initial member that all its groups have left', async () => {
    await using hosts = new Hosts(['h1', 'h2'], MANUAL);
    await Promise.all([hosts.start(['h1']), hosts.start(['h2'], { build: { min: 1, max: CLUSTER_VERSION } })]);
    for (const group of ['main', 'directory']) await hosts.place(group, ['h2']);
    await hosts.until(() => hosts.host('h1')?.groups.size === 0, 'h1 has no group');
    await hosts.split('m', ['h1']);
    expect(await versionsOf(hosts, 2)).to.deep.equal([CLUSTER_VERSION]);
  });

  it('is that of the directory in a new shard, if another group alone was raised', async () => {
    await using hosts = new Hosts(['h1'], { ...MANUAL, initialVersion: CLUSTER_VERSION });
    await hosts.start(['h1']);
    await hosts.put('a', 'first');
    await hosts.replica('h1', 'main')?.raiseClusterVersion(CLUSTER_VERSION_MAX);
    const shard = await hosts.split('m', ['h1']);
    expect(hosts.replica('h1', shard)?.configuration.clusterVersion).to.equal(CLUSTER_VERSION);
  });

  it('stays the highest if a recovery replaces a shard on a host without another group', async () => {
    await using hosts = new Hosts(['h1'], MANUAL);
    await hosts.start(['h1', 'h2', 'h3']);
    const shard = await hosts.split('m', ['h2']);
    await hosts.untilMap('has h3, and no move', (map) => 'h3' in map.hosts && map.moves.length === 0);
    await hosts.stop('h2');
    await hosts.admin.recover({ hosts: ['h2'], allowEmpty: true });
    expect(hosts.replica('h3', shard)?.configuration.clusterVersion).to.equal(CLUSTER_VERSION_MAX);
  });
});

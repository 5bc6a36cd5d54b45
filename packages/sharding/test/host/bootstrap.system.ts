import type { RaftGroup, RaftHost, RestoreSource } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ShardMap } from '../../src/index.js';
import { Hosts, RELEASED } from '../support/hosts.js';

const THREE = ['h1', 'h2', 'h3'];
const hasStores = ({ epoch, hosts }: ShardMap): boolean =>
  epoch > 0 && Object.values(hosts).every(({ store }) => store !== undefined);
/** Whether the replica has no voters in its configuration. Such a replica never campaigns. */
const isBlank = (group: RaftGroup): boolean => group.consensusState.configuration.voters.length === 0;
const leaderOf = (hosts: Hosts, group: string): Promise<RaftGroup> =>
  hosts.until(
    () => THREE.map((id) => hosts.replica(id, group)).find((replica) => replica?.consensusState.role === 'leader'),
    `a leader of ${group}`,
  );

describe('the bootstrap of a shard', function () {
  this.timeout(120_000);

  it('has a record from the first split of a new service on', async () => {
    await using hosts = new Hosts(THREE, { cuts: () => ['m'] });
    await hosts.start(THREE);
    const { groups, shards } = await hosts.untilMap('is cut', (map) => map.shards.length === 2);
    expect(groups[shards[1]?.group ?? '']?.founders).to.deep.equal(await hosts.record());
  });

  it('counts a host that was down during the split, when a second host has died', async () => {
    await using hosts = new Hosts(THREE);
    await hosts.start(THREE);
    await hosts.untilMap('has stores', hasStores);
    await hosts.put('x', 'before');
    await hosts.stop('h3');
    await hosts.split('m', THREE);
    await hosts.stop('h1');
    await hosts.start(['h3']);
    await hosts.put('y', 'after');
    expect(await hosts.get('x')).to.equal('before');
  });

  it('binds the new store of a host that has lost its disk, and older groups keep the lost one', async () => {
    await using hosts = new Hosts(THREE, { policy: { automatic: false } });
    await hosts.start(THREE);
    const record = await hosts.record();
    const older = await hosts.split('m', THREE);
    await hosts.wipe('h3');
    await hosts.start(['h3'], { initial: 'existing' });
    const store = await hosts.storeOf('h3');
    await hosts.untilMap('has the new store', (map) => map.hosts['h3']?.store === store);
    const newer = await hosts.split('t', THREE);
    const { groups } = await hosts.admin.map();
    expect(groups[older]?.founders).to.deep.equal(record);
    expect(groups[newer]?.founders).to.deep.equal(await hosts.record());
    expect((await hosts.admin.health()).groups.find(({ id }) => id === older)?.missing).to.deep.equal([
      { host: 'h3', problem: 'its host has another data directory' },
    ]);
    await hosts.stop('h1');
    await hosts.until(() => (hosts.replica('h3', newer)?.consensusState.commitIndex ?? 0) > 0, 'h3 follows or leads');
  });

  it('has no record under a leader of 0.4.0, which takes a new host, and one after the upgrade', async () => {
    await using hosts = new Hosts(THREE);
    await hosts.start(THREE, { build: RELEASED });
    await hosts.start(['h4']);
    const older = await hosts.split('m', ['h2', 'h3', 'h4']);
    expect(JSON.stringify(await hosts.admin.map())).not.to.include('store');
    await hosts.stop(...THREE);
    await hosts.start(THREE);
    await hosts.untilMap('has stores', hasStores);
    const newer = await hosts.split('t', ['h2', 'h3', 'h4']);
    const { groups } = await hosts.admin.map();
    expect(groups[older]?.founders.filter(({ initialStore }) => initialStore !== undefined)).to.have.length(0);
    expect(groups[newer]?.founders.filter(({ initialStore }) => initialStore !== undefined)).to.have.length(3);
    for (const group of ['directory', newer])
      expect(hosts.replica('h2', group)?.configuration.clusterVersion, group).to.equal(10);
  });
});

describe('a split without a bootstrap record, while a host of the new group is dead', function () {
  this.timeout(120_000);

  /** A service that is upgraded without h4, so that its map lacks that store. Its new group waits for h4. */
  async function blocked(): Promise<Hosts> {
    const hosts = new Hosts(THREE);
    await hosts.start([...THREE, 'h4'], { build: RELEASED });
    await hosts.untilMap('has h4', (map) => 'h4' in map.hosts);
    await hosts.put('z', 'kept');
    await hosts.stop('h4', ...THREE);
    await hosts.start(THREE);
    await hosts.directory('h1').change({ type: 'move', range: { from: 'm' }, to: ['h2', 'h3', 'h4'] });
    const { moves } = await hosts.untilMap('has the move', (map) => map.moves.length === 1);
    await hosts.until(
      () => ['h2', 'h3'].some((id) => hosts.replica(id, moves[0]?.target ?? '')?.status().role === 'preCandidate'),
      'the new group waits',
    );
    return hosts;
  }

  it('serves the keys from their source, and ends when the host is back with an empty directory', async () => {
    await using hosts = await blocked();
    expect(await hosts.get('z')).to.equal('kept');
    await hosts.wipe('h4');
    await hosts.start(['h4']);
    await hosts.untilMap('is split', ({ shards, moves }) => shards.length === 2 && moves.length === 0);
    expect(await hosts.get('z')).to.equal('kept');
  });

  it('ends by a recovery without that host', async () => {
    await using hosts = await blocked();
    await hosts.admin.recover({ hosts: ['h4'] });
    await hosts.untilMap('has no move', ({ moves }) => moves.length === 0);
    expect(await hosts.get('z')).to.equal('kept');
  });

  it('ends if it is cancelled', async () => {
    await using hosts = await blocked();
    const [move] = (await hosts.admin.map()).moves;
    await hosts.directory('h1').change({ type: 'step', move: move?.id ?? 0, phase: 'cancel' });
    await hosts.untilMap('has no move', ({ moves }) => moves.length === 0);
    expect(await hosts.get('z')).to.equal('kept');
  });
});

describe('a host that has lost its data directory', function () {
  this.timeout(120_000);

  /** A service that began on h1 alone, and whose groups are on the given hosts by now. Returns its second shard. */
  async function grow(hosts: Hosts, directory: readonly string[], first: readonly string[]): Promise<string> {
    await hosts.start(['h1']);
    await hosts.start(['h2', 'h3']);
    const shard = await hosts.split('m', ['h1']);
    await hosts.place('directory', directory);
    await hosts.place('main', first);
    return shard;
  }

  for (const [map, build] of [
    ['with stores', BUILD_VERSIONS],
    ['without stores', RELEASED],
  ] as const)
    it(`joins, and bootstraps no group of which it was the only initial member, in a map ${map}`, async () => {
      await using hosts = new Hosts(['h1'], { build });
      const shard = await grow(hosts, THREE, ['h1']);
      await hosts.wipe('h1');
      await hosts.start(['h1'], { initial: 'existing' });
      // Each replica is checked when it appears, because its leader soon repairs it.
      const blank = new Map<string, boolean>();
      await hosts.until(() => {
        for (const group of ['main', 'directory', shard]) {
          const replica = hosts.replica('h1', group);
          if (replica !== undefined && !blank.has(group)) blank.set(group, isBlank(replica));
        }
        return blank.size === 3;
      }, 'h1 has its replicas');
      for (const [group, wasBlank] of blank) expect(wasBlank, group).to.equal(true);
    });

  it('bootstraps nothing by its first command, even if only a shard has members that know it', async () => {
    await using hosts = new Hosts(['h1']);
    await hosts.place(await grow(hosts, ['h2', 'h3'], ['h1']), THREE);
    await hosts.wipe('h1');
    await hosts.start(['h1'], { redialTime: 60_000 });
    for (const group of ['main', 'directory'])
      await hosts.until(() => hosts.replica('h1', group)?.consensusState.late, `${group} gives up its bootstrap`);
    expect(hosts.warnings.join()).to.include('h1 has an empty data directory');
  });

  it('does not bootstrap groups that have left it, if it joins and later gets its first command again', async () => {
    await using hosts = new Hosts(['h1']);
    const shard = await grow(hosts, ['h2', 'h3'], THREE);
    await hosts.place(shard, ['h2', 'h3']);
    await hosts.wipe('h1');
    await hosts.start(['h1'], { initial: 'existing' });
    await hosts.until(() => hosts.replica('h1', 'main'), 'h1 has the first group');
    await hosts.stop('h1');
    await hosts.start(['h1']);
    // The leader of the directory may still have been sending to its former member.
    const directory = hosts.replica('h1', 'directory');
    expect(directory === undefined || isBlank(directory)).to.equal(true);
  });
});

describe('the explicit bootstrap of a sharded service', function () {
  this.timeout(120_000);

  async function backup(): Promise<RestoreSource> {
    await using hosts = new Hosts(['h1']);
    await hosts.start(['h1']);
    await hosts.put('a', 'restored');
    const group = await leaderOf(hosts, 'main');
    await group.takeSnapshot();
    const pieces: Uint8Array[] = [];
    for await (const { bytes } of group.readSnapshot(new AbortController().signal)) pieces.push(bytes.slice());
    return async function* () {
      yield* pieces;
    };
  }

  /** Ends the host before its second group. */
  function crashBetweenGroups(host: RaftHost): void {
    const createGroup = host.createGroup.bind(host);
    host.createGroup = (...call) =>
      host.listGroups().length === 0 ? createGroup(...call) : Promise.reject(new Error('crash'));
  }

  it('begins from the record and the backup of one host, and the others have blank replicas at once', async () => {
    await using hosts = new Hosts(THREE);
    const members = await hosts.record();
    await hosts.start(['h2'], { initial: 'existing', members });
    for (const group of ['main', 'directory']) expect(isBlank(hosts.replica('h2', group)!), group).to.equal(true);
    await hosts.start(['h1'], { initial: 'new', members, restore: await backup() });
    expect(await hosts.get('a')).to.equal('restored');
    await hosts.start(['h3'], { initial: 'existing', members });
    await hosts.untilMap('has stores', hasStores);
    const shard = await hosts.split('m', THREE);
    expect((await hosts.admin.map()).groups[shard]?.founders).to.deep.equal(members);
  });

  it('comes up if each host starts again before there is a map, one of them without any group', async () => {
    await using hosts = new Hosts(THREE);
    const members = await hosts.record();
    await hosts.start(['h1'], { initial: 'new', members });
    await hosts.stop('h1');
    await hosts.start(['h1', 'h2'], { initial: 'existing' });
    await hosts.put('a', 'new');
    expect(Object.keys((await hosts.admin.map()).hosts)).to.deep.equal(THREE);
  });

  for (const ids of [['h1'], THREE])
    it(`keeps the backup after a crash between the two groups, with ${ids.length} initial members`, async () => {
      await using hosts = new Hosts(ids);
      const [members, restore] = await Promise.all([hosts.record(), backup()]);
      const start = hosts.start(['h1'], { initial: 'new', members, restore, prepare: crashBetweenGroups });
      expect(await start.catch(String)).to.equal('Error: crash');
      await hosts.stop('h1');
      await hosts.start(ids.slice(1), { initial: 'existing', members });
      await hosts.start(['h1'], { initial: 'existing' });
      expect(await hosts.get('a')).to.equal('restored');
      await hosts.split('m', ids);
    });

  it('succeeds if its members were first started to join, while one of them was about to bootstrap', async () => {
    await using hosts = new Hosts(['h1', 'h2']);
    const requested = new Set<string>();
    const prepare = (host: RaftHost): void => void host.events.on('groupMissing', ({ group }) => requested.add(group));
    await hosts.start(['h2'], { initial: 'existing', prepare });
    await hosts.start(['h1'], { initial: 'new' });
    await hosts.until(() => requested.size === 2, 'h1 has asked for both groups');
    await hosts.stop('h2');
    await hosts.start(['h2'], { initial: 'new' });
    await hosts.put('a', 'new');
  });

  it('is not repeated by an empty host, whether its members have stores or not', async () => {
    await using hosts = new Hosts(['h1']);
    const members = await hosts.record();
    await hosts.start(['h1'], { initial: 'new', members });
    await hosts.put('a', 'lost');
    await hosts.wipe('h1');
    await hosts.start(['h1'], { initial: 'existing' });
    for (const group of ['main', 'directory']) expect(hosts.replica('h1', group), group).to.equal(undefined);
    await hosts.stop('h1');
    await hosts.start(['h1'], { initial: 'new', members });
    for (const group of ['main', 'directory']) expect(isBlank(hosts.replica('h1', group)!), group).to.equal(true);
  });
});

import { RaftClient } from '@lolraft/raft-client';
import { AppError, nodeId, type RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardAdmin, type ShardMap, type ShardPolicy } from '../../src/index.js';
import { Hosts, RELEASED } from '../support/hosts.js';

const THREE = ['h1', 'h2', 'h3'];
const MANUAL = { policy: { automatic: false } };
const on = ({ groups }: ShardMap, host: string): string[] =>
  Object.keys(groups).filter((id) => groups[id]?.hosts.includes(host));
const failureOf = (call: Promise<unknown>): Promise<RaftError> =>
  call.then(
    () => expect.fail('it succeeded'),
    (error: unknown) => error as RaftError,
  );

/** Three hosts with two shards, of which each has a key, and more hosts without replicas. */
async function started(policy: Partial<ShardPolicy>, spare: readonly string[] = []): Promise<Hosts> {
  const hosts = new Hosts(THREE, { policy, cuts: () => ['m'] });
  await hosts.start(THREE);
  await hosts.untilHealthy(3, ({ map }) => map.shards.length === 2);
  await hosts.start(spare);
  await Promise.all([hosts.put('a', 'first'), hosts.put('z', 'second')]);
  await hosts.untilHealthy(3, (health) => health.hosts.length === 3 + spare.length);
  return hosts;
}

async function expectKeys(hosts: Hosts): Promise<void> {
  expect(await Promise.all([hosts.get('a'), hosts.get('z')])).to.deep.equal(['first', 'second']);
}

describe('an automatic service', function () {
  this.timeout(120_000);

  it('rebuilds the replicas of a dead host on another one, and then survives the next failure', async () => {
    await using hosts = await started({ replaceAfter: 300 }, ['h4']);
    await hosts.stop('h3');
    await hosts.untilHealthy(3, ({ map }) => on(map, 'h3').length === 0);
    await hosts.stop('h1');
    await expectKeys(hosts);
  });

  for (const initial of ['existing', 'new'] as const)
    it(`gives its replicas back to a host with an empty directory that starts as ${initial}`, async () => {
      await using hosts = await started({});
      await hosts.wipe('h3');
      await hosts.start(['h3'], { initial });
      await hosts.untilHealthy();
      await hosts.stop('h1');
      await expectKeys(hosts);
    });

  it('gives a new host its share, also of groups that have been there before', async () => {
    await using hosts = await started({ balanceAfter: 100 }, ['h4']);
    await hosts.untilHealthy(3, ({ map }) => on(map, 'h4').length === 2);
    await hosts.admin.drain('h4');
    await hosts.untilHealthy(3, ({ map }) => on(map, 'h4').length === 0);
    await hosts.until(() => hosts.host('h4')?.listGroups().length === 0, 'h4 has deleted its replicas');
    await hosts.stop('h1');
    await expectKeys(hosts);
  });

  it('splits a large shard, and merges the parts again when they are small, but no other shards', async () => {
    await using hosts = await started({ splitBytes: 20_000, mergeAfter: 100 });
    const keys = Array.from({ length: 30 }, (_, i) => `x${100 + i}`);
    await Promise.all(keys.map((key) => hosts.put(key, 'v'.repeat(1_000))));
    const { map } = await hosts.untilHealthy(3, (health) => health.map.shards.length === 3);
    expect(keys.slice(8, 22)).to.include(map.shards[2]?.from);
    await Promise.all(keys.map((key) => hosts.put(key, 'v')));
    const merged = await hosts.untilHealthy(3, (health) => health.map.shards.length === 2);
    expect(merged.map.shards[1]?.from).to.equal('m');
    expect(merged.map.automaticSplits).to.deep.equal([]);
    await expectKeys(hosts);
  });
});

describe('a service that is not automatic', function () {
  this.timeout(120_000);

  it('shows a lost disk, and repairs it by one call, before or after the start of the host', async () => {
    await using hosts = await started(MANUAL.policy);
    await hosts.wipe('h3');
    await hosts.start(['h3'], { initial: 'existing' });
    await hosts.until(
      async () => (await hosts.admin.health()).groups.every(({ state }) => state === 'under-replicated'),
      'each group has a leader, and lacks a replica',
    );
    expect(await hosts.admin.obstacles()).to.include('main has no working replica on h3');
    expect(await hosts.admin.renew('h3')).to.equal(true);
    expect(await hosts.admin.renew('h3')).to.equal(false);
    await hosts.wipe('h2');
    const renewal = hosts.admin.renew('h2');
    await hosts.until(
      () => hosts.replica('h1', 'main')?.consensusState.configuration.voters.length === 2,
      'h2 has no vote',
    );
    await hosts.start(['h2'], { initial: 'existing' });
    await renewal;
    await hosts.stop('h1');
    await expectKeys(hosts);
  });

  it('drains a host after a rebalancing, by returning groups to hosts that they have left', async () => {
    await using hosts = await started(MANUAL.policy, ['h4']);
    await hosts.admin.apply(await hosts.admin.plan());
    await hosts.admin.drain('h4');
    await hosts.admin.apply(await hosts.admin.plan());
    expect(await hosts.admin.obstacles()).to.deep.equal([]);
    await hosts.stop('h4');
    await hosts.admin.forget('h4');
    for (const id of THREE) {
      await hosts.stop(id);
      await expectKeys(hosts);
      await hosts.start([id]);
      await hosts.untilHealthy();
    }
  });

  it('returns a group to a host while another member is down', async () => {
    await using hosts = await started(MANUAL.policy, ['h4']);
    await hosts.stop('h3');
    await hosts.place('main', ['h2', 'h3', 'h4']);
    await hosts.place('main', ['h1', 'h3', 'h4']);
    await hosts.stop('h2');
    expect(await hosts.get('a')).to.equal('first');
  });

  it('plans nothing for a host that is down, and cancels a placement on it when it is drained', async () => {
    await using hosts = await started(MANUAL.policy, ['h4']);
    const planned = await hosts.admin.plan();
    await hosts.stop('h4');
    expect(await hosts.admin.plan()).to.deep.equal([]);
    const applying = failureOf(hosts.admin.apply(planned));
    await hosts.untilMap('has the placement', ({ groups }) => Object.values(groups).some(({ wanted }) => wanted));
    await hosts.admin.drain('h4');
    expect((await applying).message).to.include('was cancelled');
    await hosts.admin.forget('h4');
    await hosts.until(
      () =>
        [...(hosts.host('h1')?.groups.values() ?? [])].every(
          ({ consensusState }) => consensusState.configuration.learners.length === 0,
        ),
      'no group has h4 as a learner',
    );
  });

  it('cancels a move to dead hosts by its source alone, which can then move again', async () => {
    await using hosts = await started(MANUAL.policy, ['h4', 'h5']);
    await hosts.stop('h4', 'h5');
    const splitting = failureOf(hosts.admin.split('t', { hosts: ['h1', 'h4', 'h5'] }));
    const { moves } = await hosts.untilMap('has the move', (map) => map.moves.length === 1);
    await hosts.admin.cancel(moves[0]?.id ?? 0);
    expect(await splitting)
      .to.be.instanceOf(AppError)
      .and.include({ appCode: 'SHARD_MOVE_CANCELLED' });
    const { groups, shards } = await hosts.admin.split('t');
    expect(groups[shards[2]?.group ?? '']?.hosts).to.deep.equal(THREE);
    await expectKeys(hosts);
  });

  it('takes over a change of members that an administrator has made', async () => {
    await using hosts = await started(MANUAL.policy);
    await using client = new RaftClient(hosts.connection('h1', 'h2'));
    await client.changeMembership([{ type: 'remove', id: nodeId('h3') }]);
    await hosts.untilMap('has the change', ({ groups }) => groups['main']?.left.includes('h3') === true);
    expect(await hosts.admin.plan()).to.deep.include({
      group: 'main',
      from: undefined,
      to: 'h3',
      hosts: THREE,
      reason: 'replica is missing',
    });
  });

  it('names the shards that are not served, through a host without a majority of any group', async () => {
    await using hosts = await started(MANUAL.policy);
    await hosts.stop('h1', 'h2');
    const { unserved, groups, hosts: all } = await hosts.admin.health();
    expect(unserved.map(({ from }) => from)).to.deep.equal(['', 'm']);
    expect(groups.map(({ state, live }) => [state, live])).to.deep.equal(Array(3).fill(['unavailable', ['h3']]));
    expect(all.filter(({ problem }) => problem !== undefined).map(({ id }) => id)).to.have.members(['h1', 'h2']);
  });
});

describe('a host', function () {
  this.timeout(120_000);

  it('keeps its shards if the hosts of the directory lose their disks, and bootstrap a second map', async () => {
    await using hosts = await started(MANUAL.policy, ['h4']);
    const shard = await hosts.split('t', ['h4']);
    await hosts.stop('h4');
    for (const id of THREE) await hosts.wipe(id);
    await hosts.start(THREE, { cuts: () => ['b', 'c', 'd'], withoutRecovery: true });
    await using admin = new ShardAdmin(hosts.connection('h1'));
    await hosts.until(
      async () => `shard-${(await admin.map()).epoch}`.localeCompare(shard, 'en', { numeric: true }) > 0,
      'the second map is past the shard',
    );
    const errors: unknown[] = [];
    await hosts.start(['h4'], { onTrouble: (_, error) => errors.push(String(error)) });
    await hosts.until(() => errors.length > 1, 'h4 has read the map twice');
    expect(errors[0]).to.include('belongs to another map');
    expect(hosts.replica('h4', shard)?.consensusState.log.lastIndex).to.be.above(0);
    expect((await admin.map()).hosts).not.to.have.property('h4');
  });

  it('finds its service through stored addresses, if its configured hosts are gone', async () => {
    await using hosts = await started(MANUAL.policy, ['h4']);
    await hosts.stop('h4');
    await hosts.start(['h4'], { endpoints: ['mem:gone'], zone: 'moved' });
    await hosts.untilMap('has its new zone', (map) => map.hosts['h4']?.zone === 'moved');
  });
});

describe('a service of a released build', function () {
  this.timeout(120_000);

  it('gets an id by its upgrade, and is automatic only once that is switched on', async () => {
    await using hosts = new Hosts(THREE);
    await hosts.start(THREE, { build: RELEASED });
    await hosts.admin.founded();
    await hosts.stop(...THREE);
    await hosts.start(THREE);
    await hosts.untilMap('has an id', ({ id }) => id !== undefined);
    await hosts.start(['h4']);
    // The hosts follow the map several times during a split.
    await hosts.split('m', ['h2', 'h3', 'h4']);
    expect((await hosts.admin.map()).policy).to.equal(undefined);
    await hosts.admin.configure({ automatic: true, balanceAfter: 50, replicas: 4 });
    await hosts.untilHealthy(4);
  });
});

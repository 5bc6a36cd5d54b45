import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, InvalidArgumentError, type RaftGroup, UnavailableError } from '@lolraft/raft-core';
import { RESTORE_TERM_GAP } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { DirectoryClient, ShardAdmin } from '../../src/index.js';
import { EMPTY_MAP } from '../../src/directory/shard-map.js';
import { encodeOrder } from '../../src/group/orders.js';
import { assignRanges } from '../../src/recovery/assign-ranges.js';
import type { Hosts } from '../support/hosts.js';
import { refusalOf, started, THREE, untilExcluded } from '../support/recovery.js';

async function openSession(hosts: Hosts, ...replicas: readonly (RaftGroup | undefined)[]): Promise<number> {
  const leader = await hosts.until(() => replicas.find((each) => each?.consensusState.role === 'leader'), 'one leads');
  return (await leader.session('open', 0)).session;
}

const keysOf = (hosts: Hosts): Promise<unknown[]> => Promise.all([hosts.get('a'), hosts.get('z')]);

describe('assignRanges', () => {
  it('gives a range that two recovered groups claim to the one with the later move', () => {
    const statuses = new Map([
      ['main', { last: 0, held: [{ from: '' }], isUnswept: false, halted: {} }],
      ['shard-4', { last: 4, held: [{ from: 'm' }], isUnswept: false, halted: {} }],
    ]);
    expect(assignRanges(EMPTY_MAP, statuses, false).shards.map(({ group }) => group)).to.deep.equal([
      'main',
      'shard-4',
    ]);
  });
});

describe('ShardAdmin.recover', function () {
  this.timeout(120_000);

  it('refuses hosts that are not lost, and hosts that are not accounted for', async () => {
    const [service] = await started(['h3', 'h4', 'h5']);
    await using hosts = service;
    expect(await refusalOf(hosts.admin.recover({ hosts: ['n9'] }))).to.include('the map has no host n9');
    expect(await refusalOf(hosts.admin.recover({ hosts: ['h4', 'h5'] }))).to.include('h4 responds with its data');
    await hosts.stop('h4', 'h5');
    expect(await refusalOf(hosts.admin.recover({ hosts: ['h4'] }))).to.include('no response from h5');
    expect(await refusalOf(hosts.admin.recover({ hosts: ['h3', 'h4', 'h5'] }))).to.include('h3 is not lost');
    expect(await refusalOf(hosts.admin.recover({ hosts: ['h4', 'h5'], group: 'main' }))).to.include('has a majority');
  });

  it('recovers one shard, and removes its old members when they come back', async () => {
    const [service, group] = await started(['h3', 'h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    const { recovered, unavailable } = await hosts.admin.recover({ hosts: ['h4', 'h5'] });
    expect([recovered.map((each) => [each.group, each.host]), unavailable]).to.deep.equal([[[group, 'h3']], []]);
    expect(hosts.replica('h3', group)?.status().term).to.be.above(RESTORE_TERM_GAP);
    expect(await keysOf(hosts)).to.deep.equal(['first', 'second']);
    await hosts.put('z', 'third');
    await hosts.admin.configure({ automatic: true });
    await hosts.untilHealthy();
    await hosts.admin.configure({ automatic: false });
    await hosts.start(['h4', 'h5']);
    await hosts.until(() => ['h4', 'h5'].every((id) => hosts.host(id)?.listGroups().length === 0), 'they are deleted');
    await hosts.stop('h3');
    expect(await keysOf(hosts)).to.deep.equal(['first', 'third']);
  });

  it('recovers all groups from one host, while the others run again with empty directories', async () => {
    const [service] = await started(THREE, []);
    await using hosts = service;
    const before = await hosts.admin.map();
    for (const id of ['h2', 'h3']) await hosts.wipe(id);
    await hosts.stop('h1');
    await hosts.start(THREE, { initial: 'existing' });
    const { recovered, map } = await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    expect(recovered).to.have.length(3);
    expect([map?.id, map?.shards]).to.deep.equal([before.id, before.shards]);
    await hosts.admin.configure({ automatic: true, balanceAfter: 50 });
    await hosts.untilHealthy();
    await hosts.stop('h1');
    expect(await keysOf(hosts)).to.deep.equal(['first', 'second']);
  });

  it('names a shard without a survivor, and serves its range again only if that is allowed', async () => {
    const [service, group] = await started(['h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    const { unavailable } = await hosts.admin.recover({ hosts: ['h4', 'h5'] });
    expect(unavailable).to.deep.equal([{ group, hasSurvivor: false }]);
    const { missing } = await hosts.admin.recover({ hosts: ['h4', 'h5'], allowEmpty: true });
    expect(missing).to.deep.equal([{ from: 'm', to: undefined, group }]);
    await hosts.put('y', 'new');
    expect([await hosts.get('a'), await hosts.get('y'), (await hosts.get('z')) ?? null]).to.deep.equal([
      'first',
      'new',
      null,
    ]);
  });

  it('makes the directory from the groups, after its hosts have begun a second map', async () => {
    const [service, group] = await started(['h4', 'h5']);
    await using hosts = service;
    await hosts.place('main', ['h4', 'h5']);
    const before = await hosts.admin.map();
    await hosts.stop('h4', 'h5');
    for (const id of THREE) await hosts.wipe(id);
    await hosts.start(THREE);
    await hosts.until(
      () => THREE.every((id) => hosts.host(id)?.note?.includes('"map"') === true),
      'there is a second map',
    );
    await hosts.start(['h4', 'h5']);
    expect(await refusalOf(hosts.admin.recover({ hosts: THREE }))).to.include('follow another map');
    for (const id of THREE) await hosts.wipe(id);
    const { map } = await hosts.admin.recover({ hosts: THREE });
    expect([map?.id, map?.shards]).to.deep.equal([before.id, before.shards]);
    expect(map?.groups[group]?.hosts).to.deep.equal(['h4', 'h5']);
    expect(map?.epoch).to.be.above(before.epoch);
    await hosts.start(['h1'], { initial: 'existing' });
    await hosts.admin.configure({ automatic: true, balanceAfter: 50 });
    await hosts.untilHealthy();
    expect(await keysOf(hosts)).to.deep.equal(['first', 'second']);
  });

  it('takes from a stale survivor the range that its group has given away', async () => {
    const [service, group] = await started(['h3', 'h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h3');
    const lostSession = await openSession(hosts, hosts.replica('h4', group), hosts.replica('h5', group));
    await hosts.admin.move({ from: 'x' }, 'main');
    await hosts.put('z', 'third');
    await hosts.stop('h4', 'h5');
    await hosts.start(['h3']);
    const { map } = await hosts.admin.recover({ hosts: ['h4', 'h5'] });
    expect(map?.shards.map((shard) => shard.group)).to.deep.equal(['main', group, 'main']);
    const survivor = hosts.replica('h3', group);
    // The log passes the index of the lost session again.
    const sessions = await Promise.all(Array.from({ length: 5 }, () => openSession(hosts, survivor)));
    expect(Math.min(...sessions)).to.be.above(lostSession + 2 ** 40);
    for (const session of sessions) await survivor?.session('keep', session);
    await hosts.admin.merge('m');
    expect(await keysOf(hosts)).to.deep.equal(['first', 'third']);
  });

  it('stops old members that come back as a majority, and reach only a host without their groups', async () => {
    const [service] = await started(THREE, ['h4']);
    await using hosts = service;
    await hosts.until(
      () => THREE.every((id) => hosts.host(id)?.note?.includes('mem:h4') === true),
      'the notes have h4',
    );
    await hosts.stop('h2', 'h3');
    await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    await hosts.stop('h1');
    await hosts.start(['h2', 'h3']);
    const statesOf = (id: string): string[] =>
      hosts
        .host(id)
        ?.listGroups()
        .map(({ state }) => state) ?? [];
    await hosts.until(
      () => ['h2', 'h3'].every((id) => statesOf(id).join() === 'stopped,stopped,stopped'),
      'all are stopped',
    );
    await hosts.start(['h1']);
    expect(await keysOf(hosts)).to.deep.equal(['first', 'second']);
    for (const id of ['h2', 'h3']) await untilExcluded(hosts, id);
  });

  it('goes on from the newest survivor, and ends its work when it is repeated after any step', async () => {
    const all = [...THREE, 'h4', 'h5'];
    const [service, group] = await started(all);
    await using hosts = service;
    await hosts.stop('h1');
    await hosts.put('z', 'third');
    await hosts.until(
      () => new Set(all.slice(1).map((id) => hosts.replica(id, group)?.status().lastIndex)).size === 1,
      'h4 has it',
    );
    await hosts.stop('h2', 'h3', 'h5');
    await hosts.start(['h1']);
    const recovered: { group: string; host: string; lastIndex: number }[] = [];
    for (const id of ['h1', 'h4']) {
      const host = hosts.host(id) ?? expect.fail();
      const recoverGroup = host.recoverGroup.bind(host);
      host.recoverGroup = async (...args) => {
        await recoverGroup(...args);
        recovered.push({ group: args[0], host: id, lastIndex: args[1].lastIndex });
        throw new UnavailableError('the response is lost', 'unknown');
      };
    }
    const lost = { hosts: ['h2', 'h3', 'h5'] };
    while (recovered.length < 3) expect(await refusalOf(hosts.admin.recover(lost))).to.include('response is lost');
    const result = await hosts.admin.recover(lost);
    expect(result.map?.groups[group]?.hosts).to.deep.equal(['h4']);
    expect(result.recovered).to.have.deep.members(recovered);
    const again = await refusalOf(hosts.admin.recover(lost));
    for (const each of recovered) expect(again).to.include(`writes of ${each.group} after entry ${each.lastIndex}`);
    await hosts.admin.merge('m');
    expect(await keysOf(hosts)).to.deep.equal(['first', 'third']);
  });

  it('reports the groups that an interrupted run has ended, and none of an earlier recovery', async () => {
    const [service, earlier] = await started(['h4', 'h5']);
    await using hosts = service;
    const second = await hosts.split('f', THREE);
    await hosts.until(
      () =>
        ['main', 'directory', second].every(
          (group) => new Set(THREE.map((id) => hosts.replica(id, group)?.status().lastIndex)).size === 1,
        ),
      'h1 has the split',
    );
    await hosts.stop('h5');
    expect((await hosts.admin.recover({ hosts: ['h5'] })).recovered.map(({ group }) => group)).to.deep.equal([earlier]);
    await hosts.stop('h2', 'h3');
    const inner = hosts.network.client();
    let settles = 0;
    const transport: ClientTransport = {
      async connect(...dial) {
        const connection = await inner.connect(...dial);
        const call = connection.call.bind(connection);
        connection.call = (request, options) =>
          request.type === 'write' && Buffer.from(request.payload).includes('"settle"') && ++settles > 1
            ? Promise.reject(new InvalidArgumentError('interrupted'))
            : call(request, options);
        return connection;
      },
    };
    await using interrupted = new ShardAdmin({ ...hosts.connection('h1'), transport });
    const lost = { hosts: ['h2', 'h3'] };
    expect(await refusalOf(interrupted.recover(lost))).to.include('interrupted');
    const { recovered } = await hosts.admin.recover(lost);
    expect(recovered.map(({ group }) => group)).to.have.members(['main', second, 'directory']);
  });

  it('gives a released range back to its source if the target is lost', async () => {
    const [service, group] = await started(['h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    await refusalOf(hosts.admin.move({ from: '', to: 'c' }, group, { timeout: 1 }));
    const { id: move, range } = (await hosts.admin.map()).moves[0] ?? expect.fail();
    const connection = hosts.connection('h1');
    await using directory = new DirectoryClient(connection);
    await using source = new RaftClient({ ...connection, group: 'main' });
    await source.write(encodeOrder({ type: 'leave', move, range }));
    await directory.change({ type: 'step', move, phase: 'switch' });
    await source.write(encodeOrder({ type: 'round', move, round: 1, isLast: true }));
    const { map } = await hosts.admin.recover({ hosts: ['h4', 'h5'], allowEmpty: true });
    expect([map?.moves, map?.shards.map(({ from }) => from)]).to.deep.equal([[], ['', 'm']]);
    expect(await hosts.get('a')).to.equal('first');
  });

  it('lets a follower tell the old members that they are removed', async () => {
    const [service, group] = await started(['h3', 'h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    await hosts.admin.recover({ hosts: ['h4', 'h5'] });
    await hosts.place(group, ['h1', 'h3']);
    await hosts.until(() => hosts.replica('h3', group)?.status().membership.committed, 'h3 knows the commit');
    // Without other hosts and their maps, only the replica on h3 can notify the old members of their removal.
    await hosts.stop('h1', 'h2', 'h3');
    await hosts.start(['h3']);
    await hosts.start(['h4']);
    await hosts.until(() => hosts.replica('h4', group)?.failure?.code === 'REMOVED', 'h4 is notified');
  });

  it('ends a split whose new group has no data yet, without permission to lose keys', async () => {
    const [service] = await started(THREE);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    await hosts.directory('h1').change({ type: 'move', range: { from: 'x' }, to: ['h3', 'h4', 'h5'] });
    const { unavailable, waiting, missing, map } = await hosts.admin.recover({ hosts: ['h4', 'h5'] });
    expect([unavailable, waiting, missing, map?.moves]).to.deep.equal([[], [], [], []]);
    await hosts.admin.merge('m');
    expect(await keysOf(hosts)).to.deep.equal(['first', 'second']);
  });

  it('drains a lost host that a group still has, until it joins with an empty directory', async () => {
    const [service] = await started(['h3', 'h4']);
    await using hosts = service;
    await hosts.wipe('h3');
    const { map } = await hosts.admin.recover({ hosts: ['h3'] });
    expect(map?.hosts['h3']).to.include({ isLeaving: true, isLost: true });
    await hosts.start(['h3'], { initial: 'existing' });
    const store = await hosts.storeOf('h3');
    const joined = await hosts.untilMap('has the new store', (each) => each.hosts['h3']?.store === store);
    expect(joined.hosts['h3']).to.deep.equal({ address: 'mem:h3', isLeaving: false, store });
  });

  it('ends a move whose source is lost', async () => {
    const [service] = await started(['h3', 'h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    await refusalOf(hosts.admin.move({ from: 'x' }, 'main', { timeout: 1 }));
    expect((await hosts.admin.recover({ hosts: ['h4', 'h5'] })).map?.moves).to.deep.equal([]);
    await hosts.admin.merge('m');
    expect(await keysOf(hosts)).to.deep.equal(['first', 'second']);
  });
});

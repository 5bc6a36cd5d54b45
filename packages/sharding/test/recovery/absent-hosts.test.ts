import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardAdmin } from '../../src/index.js';
import { type Hosts, until } from '../support/hosts.js';
import { mapApp } from '../support/map-app.js';
import { refusalOf, started, THREE } from '../support/recovery.js';

const ALL = { hosts: [...THREE, 'h5'] };

/** The directory is lost, and h4 has restarted, so no host has a map. Only h5, which is down, has the key "n". */
async function withoutMap(hasSnapshot = false): Promise<[Hosts, string]> {
  const [hosts, group] = await started(['h5']);
  await hosts.split('t', ['h4']);
  await hosts.put('n', 'only on h5');
  await until('the move has ended on h5', async () => (await hosts.admin.map()).moves.length === 0);
  if (hasSnapshot) await hosts.replica('h5', group)?.takeSnapshot();
  await hosts.stop('h4', 'h5');
  await Promise.all(THREE.map((id) => hosts.wipe(id)));
  await hosts.start(['h4']);
  return [hosts, group];
}

describe('a host that is down during a recovery of the directory', function () {
  this.timeout(120_000);

  it('must be declared, even if only the note of another host names it', async () => {
    const [service] = await withoutMap();
    await using hosts = service;
    expect(await refusalOf(hosts.admin.recover({ hosts: THREE }))).to.include('no response from h5,');
  });

  it('gives the next recovery a range that is missing', async () => {
    const [service, group] = await withoutMap();
    await using hosts = service;
    expect((await hosts.admin.recover(ALL)).missing.map(({ from, to }) => [from, to])).to.deep.equal([['', 't']]);
    await hosts.start(['h5']);
    await hosts.untilMap('has h5', (map) => 'h5' in map.hosts);
    const { map, missing } = await hosts.admin.recover({ hosts: [], allowEmpty: true });
    expect(missing.map(({ from, to }) => [from, to])).to.deep.equal([['', 'm']]);
    expect(map?.shards.find(({ from }) => from === 'm')?.group).to.equal(group);
    expect([await hosts.get('n'), await hosts.get('z')]).to.deep.equal(['only on h5', 'second']);
  });

  it('stops and keeps its replica if another group serves the range by then, also in the next recovery', async () => {
    const [service, group] = await withoutMap();
    await using hosts = service;
    await hosts.admin.recover({ ...ALL, allowEmpty: true });
    await hosts.start(['h5']);
    const state = () =>
      hosts
        .host('h5')
        ?.listGroups()
        .find(({ id }) => id === group)?.state;
    await until('h5 warns', () => hosts.warnings.some((line) => line.includes('which a recovery has not seen')));
    expect(await refusalOf(hosts.admin.recover({ hosts: THREE }))).to.include('nothing to recover');
    expect(state()).to.equal('stopped');
    await hosts.untilMap('has h5', (map) => 'h5' in map.hosts);
    expect((await hosts.admin.health()).hosts.find(({ id }) => id === 'h5')?.unrecovered).to.deep.equal([group]);

    // After a restart without the directory, the replica neither serves nor takes part in a recovery.
    await hosts.stop('h5');
    await hosts.wipe('h4');
    await hosts.start(['h5']);
    expect(state()).to.equal('stopped');
    expect((await hosts.admin.recover({ hosts: ['h4'] })).kept).to.deep.equal([{ group, host: 'h5' }]);
    expect(state()).to.equal('stopped');
  });

  it('gives the next recovery its range while it still loads its snapshot', async () => {
    const [service] = await withoutMap(true);
    await using hosts = service;
    await hosts.admin.recover(ALL);
    let isReleased = false;
    const app = () => {
      const inner = mapApp();
      const install = inner.install.bind(inner);
      inner.install = (snapshot) => until('the snapshot may load', () => isReleased).then(() => install(snapshot));
      return inner;
    };
    await hosts.start(['h5'], { app });
    await hosts.untilMap('has h5', (map) => 'h5' in map.hosts);
    // Without the group's response, the recovery must fail, and must not serve the range empty.
    await refusalOf(hosts.admin.recover({ hosts: [], allowEmpty: true, timeout: 1_000 }));
    isReleased = true;
    await hosts.admin.recover({ hosts: [], allowEmpty: true });
    expect(await hosts.get('n')).to.equal('only on h5');
  });
});

describe('hosts that no survivor knows', function () {
  this.timeout(120_000);

  it('give their map to a host that was away, so that no recovery leaves them out while they run', async () => {
    const [service] = await started(THREE, []);
    await using hosts = service;
    await hosts.stop('h1');
    await hosts.start(['h4', 'h5']);
    for (const group of Object.keys((await hosts.admin.map()).groups)) await hosts.place(group, ['h2', 'h4', 'h5']);
    for (const id of ['h2', 'h3']) await hosts.wipe(id);
    await hosts.start(['h1']);
    await until('h1 knows h4', () => hosts.directory('h1').known.hosts['h4']);
    await using admin = new ShardAdmin({ transport: hosts.network.client(), endpoints: ['mem:h1'] });
    expect(await refusalOf(admin.recover({ hosts: ['h2', 'h3'] }))).to.include('nothing to recover');
  });

  for (const moved of [['main'], ['main', 'directory']])
    it(`stop and keep their replicas, if they return as the majority of ${moved.join(' and ')}`, async () => {
      const [service] = await started(THREE, []);
      await using hosts = service;
      await hosts.stop('h1');
      await hosts.start(['h4', 'h5']);
      for (const group of moved) await hosts.place(group, ['h2', 'h4', 'h5']);
      await hosts.stop('h4', 'h5');
      for (const id of ['h2', 'h3']) await hosts.wipe(id);
      await hosts.start(['h1']);
      await hosts.admin.recover({ hosts: ['h2', 'h3'] });
      await hosts.put('b', 'after the recovery');

      await hosts.start(['h4', 'h5']);
      const statesOn = (id: string): unknown[] =>
        hosts
          .host(id)
          ?.listGroups()
          .map(({ state }) => state) ?? [];
      for (const id of ['h4', 'h5']) {
        await until(`${id} has stopped its groups`, () => statesOn(id).every((state) => state === 'stopped'));
        expect(statesOn(id)).to.have.length(moved.length);
        expect(hosts.duties(id)?.problem).to.include(`recovered without knowing ${id}`);
      }
      expect(Object.keys((await hosts.admin.map()).hosts)).to.deep.equal(['h1']);
      expect(await refusalOf(hosts.admin.recover({ hosts: ['h2', 'h3'] }))).to.include('nothing to recover');

      for (const id of ['h4', 'h5']) await hosts.wipe(id);
      await hosts.start(['h4', 'h5']);
      await hosts.admin.configure({ automatic: true });
      await hosts.untilHealthy();
      await hosts.stop('h4');
      await hosts.start(['h4']);
      await hosts.untilHealthy();
      expect(await hosts.get('b')).to.equal('after the recovery');
    });
});

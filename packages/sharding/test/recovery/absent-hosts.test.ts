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

describe('a declared host that returns', function () {
  this.timeout(120_000);

  it('gives up its old directory, even if that has a majority, a higher term and unknown member ids', async () => {
    const [service] = await started(['h4']);
    await using hosts = service;
    await Promise.all(THREE.map((id) => hosts.wipe(id)));
    await hosts.admin.recover({ hosts: THREE, allowEmpty: true });
    await hosts.place('main', ['h5']);
    for (const id of ['h4', 'h5']) await hosts.place('directory', [id]);
    await hosts.put('a', 'only on h5');
    await until('h4 has one replica', () => hosts.host('h4')?.listGroups().length === 1);
    await hosts.stop('h4', 'h5');
    await hosts.start(['h4']);
    await hosts.admin.recover({ hosts: ['h5'] });

    await hosts.start(['h5']);
    await until('h5 has deleted it', () =>
      hosts
        .host('h5')
        ?.listGroups()
        .every(({ id }) => id !== 'directory'),
    );
    expect((await hosts.admin.recover({ hosts: [] })).missing).to.deep.equal([]);
    expect(await hosts.get('a')).to.equal('only on h5');
  });

  it('keeps an unseen replica of which only some keys are missing', async () => {
    const [service, group] = await started(['h5']);
    await using hosts = service;
    const stale = await hosts.split('t', ['h2', 'h3', 'h4']);
    const lastIndex = Math.max(...['h2', 'h3'].map((id) => hosts.replica(id, stale)?.status().lastIndex ?? 0));
    await until('h4 has the range', () => (hosts.replica('h4', stale)?.status().appliedIndex ?? 0) >= lastIndex);
    await hosts.stop('h4');
    await hosts.admin.move({ from: 't', to: 'w' }, group);
    await hosts.stop('h5');
    await Promise.all(THREE.map((id) => hosts.wipe(id)));
    await hosts.start(['h4']);
    await hosts.admin.recover(ALL);
    await hosts.start(['h5']);
    await until('h5 warns', () => hosts.warnings.some((line) => line.includes('which a recovery has not seen')));
    await hosts.untilMap('has h5', (map) => 'h5' in map.hosts);
    const { kept, map } = await hosts.admin.recover({ hosts: [] });
    expect(kept).to.deep.equal([{ group, host: 'h5' }]);
    expect(map?.groups).not.to.have.property(group);
  });
});

describe('a recovery that waits for a dead host', function () {
  this.timeout(120_000);

  it('leaves a group alone that a split creates meanwhile', async () => {
    const [service, group] = await started(['h5']);
    await using hosts = service;
    await hosts.put('g', 'healthy');
    await hosts.wipe('h5');
    const inner = hosts.network.client();
    let split: Promise<string> | undefined;
    const connect: typeof inner.connect = async (address, options) => {
      if (address === 'mem:h5') await (split ??= hosts.split('f', THREE));
      return inner.connect(address, options);
    };
    await using admin = new ShardAdmin({ transport: { connect }, endpoints: ['mem:h1'] });
    const { recovered } = await admin.recover({ hosts: ['h5'], allowEmpty: true });
    await split;
    expect(recovered.map((each) => each.group)).to.deep.equal([group]);
    expect(await hosts.get('g')).to.equal('healthy');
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

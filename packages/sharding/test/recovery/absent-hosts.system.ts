import { RaftClient } from '@lolraft/raft-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardAdmin } from '../../src/index.js';
import { callRecovery } from '../../src/recovery/recovery-service.js';
import type { Hosts } from '../support/hosts.js';
import { refusalOf, started, THREE, untilExcluded } from '../support/recovery.js';

const ALL = { hosts: [...THREE, 'h5'] };

/** The directory is lost, and h4 has restarted, so no host has a map. Only h5, which is down, has the key "n". */
async function withoutMap(): Promise<[Hosts, string]> {
  const [hosts, group] = await started(['h5']);
  await hosts.split('t', ['h4']);
  await hosts.put('n', 'only on h5');
  await hosts.until(async () => (await hosts.admin.map()).moves.length === 0, 'the move has ended on h5');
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

  for (const allowEmpty of [false, true])
    it(`is excluded when it returns, and keeps a replica whose range is ${allowEmpty ? 'served' : 'missing'}`, async () => {
      const [service, group] = await withoutMap();
      await using hosts = service;
      const { missing } = await hosts.admin.recover({ ...ALL, allowEmpty });
      expect(missing.map(({ from, to }) => [from, to])).to.deep.equal([['', 't']]);
      await hosts.start(['h5']);
      await untilExcluded(hosts, 'h5');

      await hosts.stop('h4', 'h5');
      await hosts.start(['h5']);
      expect(
        hosts
          .host('h5')
          ?.listGroups()
          .map(({ id, state }) => [id, state]),
      ).to.deep.equal([[group, 'stopped']]);
      await hosts.start(['h4']);
      if (!allowEmpty)
        expect((await hosts.admin.recover({ hosts: [], allowEmpty: true })).excluded).to.deep.equal(['h5']);
      expect([await hosts.get('n'), await hosts.get('z')]).to.deep.equal([null, 'second']);
      expect(hosts.host('h5')?.listGroups()).to.have.length(1);
    });

  it('is excluded by another excluded host, even after an interrupted recovery has inspected it', async () => {
    const [service] = await started(THREE, []);
    await using hosts = service;
    await hosts.stop('h2', 'h3');
    const { generation = 0 } = (await hosts.admin.recover({ hosts: ['h2', 'h3'] })).map ?? {};
    expect(hosts.host('h1')?.note).to.include(`"generation":${generation}`);
    await hosts.start(['h2']);
    await untilExcluded(hosts, 'h2');
    await hosts.stop('h1', 'h2');
    await hosts.start(['h3']);
    await using client = new RaftClient(hosts.connection('h3'));
    await callRecovery(client, 'mem:h3', 'EnterGeneration', generation + 1, 10_000);
    await hosts.start(['h2']);
    await untilExcluded(hosts, 'h3');
  });

  it('is excluded by a survivor that has restarted without a map, which does not follow the old directory', async () => {
    const [service] = await started(['h4'], ['h4']);
    await using hosts = service;
    await hosts.stop('h2', 'h3');
    const { map } = await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    await hosts.until(() => JSON.parse(hosts.host('h4')?.note ?? '{}').epoch >= map!.epoch, 'h4 follows the map');
    await hosts.stop('h1', 'h4');
    await hosts.start(['h2', 'h3']);
    await hosts.directory('h2').read();
    await hosts.start(['h4']);
    for (const id of ['h2', 'h3']) await untilExcluded(hosts, id);
    expect(hosts.directory('h4').known.epoch).to.equal(0);
    await hosts.start(['h1']);
    expect([await hosts.get('a'), await hosts.get('z')]).to.deep.equal(['first', 'second']);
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
    await using admin = new ShardAdmin({ ...hosts.connection('h1'), transport: { connect } });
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
    await hosts.until(() => hosts.directory('h1').known.hosts['h4'], 'h1 knows h4');
    await using admin = new ShardAdmin(hosts.connection('h1'));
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
        await hosts.until(() => statesOn(id).every((state) => state === 'stopped'), `${id} has stopped its groups`);
        expect(statesOn(id)).to.have.length(moved.length);
        expect(hosts.duties(id)?.problem).to.include(`recovered without ${id}`);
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

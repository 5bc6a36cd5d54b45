import { RaftClient } from '@lolraft/raft-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { callRecovery } from '../../src/recovery/recovery-service.js';
import type { Hosts } from '../support/hosts.js';
import { started, THREE } from '../support/recovery.js';

const GROUPS = ['main', 'directory'];

const failuresOf = (hosts: Hosts, ids: readonly string[]): (string | undefined)[] =>
  ids.flatMap((id) => GROUPS.map((group) => hosts.replica(id, group)?.failure?.message));

const untilStopped = (hosts: Hosts, ids: readonly string[]): Promise<boolean> =>
  hosts.until(
    () => failuresOf(hosts, ids).every((failure) => failure?.includes('has bootstrapped a second cluster')),
    'the second map has stopped',
  );

/** The keys from "m" on are on h4 and h5, which are down. The initial members have bootstrapped a second map. */
async function withSecondMap(): Promise<Hosts> {
  const [hosts] = await started(['h4', 'h5']);
  await hosts.stop('h4', 'h5');
  await Promise.all(THREE.map((id) => hosts.wipe(id)));
  await hosts.start(THREE);
  await hosts.until(() => THREE.every((id) => hosts.host(id)?.note?.includes('"map"')), 'there is a second map');
  return hosts;
}

describe('initial members that lose their disks together', function () {
  this.timeout(120_000);

  for (const [how, shard] of [
    ['shares a shard with them', ['h1', 'h2', 'h4']],
    ['shares no group with them', ['h4', 'h5']],
  ] as const)
    it(`stay empty while a host runs that ${how}, and rejoin after a recovery`, async () => {
      const [service] = await started(shard);
      await using hosts = service;
      await Promise.all(THREE.map((id) => hosts.wipe(id)));
      // The hosts listen for longer than the test may take, so only the other hosts end their bootstrap.
      await hosts.start(THREE, { redialTime: 600_000 });
      await hosts.until(
        () => THREE.every((id) => GROUPS.every((group) => hosts.replica(id, group)?.consensusState.late)),
        'none can bootstrap',
      );
      expect(hosts.warnings.join('\n')).to.include('bootstraps nothing');

      await hosts.admin.recover({ hosts: THREE, allowEmpty: true });
      await hosts.admin.configure({ automatic: true, balanceAfter: 50 });
      await hosts.untilHealthy();
      expect(await hosts.get('z')).to.equal('second');
    });

  it('stop their second map as soon as an older host is back, also after a restart', async () => {
    await using hosts = await withSecondMap();
    await hosts.start(['h4']);
    await untilStopped(hosts, THREE);
    expect(hosts.warnings.join('\n')).to.include('h4 knows this address from an older map');
    await hosts.stop('h4', ...THREE);
    await hosts.start(THREE);
    await untilStopped(hosts, THREE);

    await Promise.all(THREE.map((id) => hosts.wipe(id)));
    await hosts.start(['h4', 'h5']);
    await hosts.admin.recover({ hosts: THREE, allowEmpty: true });
    await hosts.start(THREE, { initial: 'existing' });
    await hosts.admin.configure({ automatic: true, balanceAfter: 50 });
    await hosts.untilHealthy();
    expect(await hosts.get('z')).to.equal('second');
  });

  it('begin no second map while one of them is down, and none later once an older host has called', async () => {
    const [service] = await started(['h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    await Promise.all(THREE.map((id) => hosts.wipe(id)));
    const running = ['h1', 'h2'];
    await hosts.start(running);
    const states = () => running.flatMap((id) => GROUPS.map((group) => hosts.replica(id, group)?.consensusState));
    const silentUntil = (states()[0]?.now ?? 0) + 5_000;
    await hosts.until(() => states().every((state) => (state?.now ?? 0) > silentUntil), 'many elections were due');
    await hosts.start(['h4']);
    await hosts.until(() => states().every((state) => state?.late), 'neither can bootstrap');
    expect(states().map((state) => state?.log.lastIndex)).to.deep.equal([0, 0, 0, 0]);
  });
});

describe('a host that receives a map claim', function () {
  this.timeout(120_000);

  it('goes on if the map is its own, or has no id, or if the sender is of another cluster or of its map', async () => {
    const [service] = await started(['h4', 'h5']);
    await using hosts = service;
    await using client = new RaftClient(hosts.connection('h1'));
    const claim = { host: 'h9', cluster: hosts.host('h1')?.clusterId ?? '', map: 'f'.repeat(32) };
    const { id } = await hosts.admin.map();
    for (const change of [{ map: id }, { map: undefined }, { cluster: '0'.repeat(32) }, { host: 'h2' }]) {
      await callRecovery(client, 'mem:h1', 'CompareMaps', { ...claim, ...change }, 30_000);
      expect(hosts.warnings, JSON.stringify(change)).to.deep.equal([]);
    }
    await callRecovery(client, 'mem:h1', 'CompareMaps', claim, 30_000);
    await untilStopped(hosts, ['h1']);
  });

  it('goes on if its directory has been recovered', async () => {
    const [service] = await started(['h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h2', 'h3');
    await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    await using client = new RaftClient(hosts.connection('h1'));
    const claim = { host: 'h9', cluster: hosts.host('h1')?.clusterId ?? '', map: 'f'.repeat(32) };
    await callRecovery(client, 'mem:h1', 'CompareMaps', claim, 30_000);
    expect(hosts.warnings.join('\n')).not.to.include('second map');
    expect(await hosts.get('a')).to.equal('first');
  });
});

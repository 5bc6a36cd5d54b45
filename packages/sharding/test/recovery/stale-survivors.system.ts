import { RaftClient } from '@lolraft/raft-client';
import { UnavailableError } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { NOT_HERE } from '../../src/group/not-here.js';
import type { Hosts } from '../support/hosts.js';
import { mapCodec } from '../support/map-app.js';
import { refusalOf, started, THREE } from '../support/recovery.js';

const LOST = { hosts: ['h2', 'h3'] };

function untilReplicated(hosts: Hosts, group: string, on: readonly string[]): Promise<boolean> {
  return hosts.until(
    () => new Set(on.map((id) => hosts.replica(id, group)?.status().lastIndex)).size === 1,
    'all have the log',
  );
}

/** The replica on h1 has missed a split at "x". The new group's replica on h4 has a later write. */
async function withMissedSplit(): Promise<{ hosts: Hosts; source: string; target: string }> {
  const [hosts, source] = await started(THREE, ['h4']);
  await hosts.stop('h1');
  const target = await hosts.split('x', ['h2', 'h3', 'h4']);
  await hosts.put('z', 'third');
  await untilReplicated(hosts, target, ['h2', 'h3', 'h4']);
  await hosts.stop('h2', 'h3');
  await hosts.start(['h1']);
  return { hosts, source, target };
}

/** Runs `then` once, after the host has forced the group and before it responds. */
function afterForcing(hosts: Hosts, id: string, group: string, then: () => Promise<void>): void {
  const host = hosts.host(id) ?? expect.fail();
  const recoverGroup = host.recoverGroup.bind(host);
  host.recoverGroup = async (...args) => {
    await recoverGroup(...args);
    if (args[0] !== group) return;
    host.recoverGroup = recoverGroup;
    await then();
  };
}

describe('ShardAdmin.recover with stale survivors', function () {
  this.timeout(120_000);

  it('serves no key of an interrupted recovery, and keeps the newer data when it is repeated', async () => {
    const { hosts: service, source } = await withMissedSplit();
    await using hosts = service;
    afterForcing(hosts, 'h1', source, () => Promise.reject(new UnavailableError('the response is lost', 'unknown')));
    expect(await refusalOf(hosts.admin.recover(LOST))).to.include('response is lost');
    await using stale = new RaftClient({ ...hosts.connection('h1'), group: source });
    const { value } = await stale.write(mapCodec.command.encode({ op: 'put', key: 'y', value: 'lost' }));
    expect(() => unwrapResponse(value))
      .to.throw()
      .with.property('appCode', NOT_HERE);
    expect((await hosts.admin.recover(LOST)).waiting).to.deep.equal([]);
    expect([await hosts.get('a'), await hosts.get('z')]).to.deep.equal(['first', 'third']);
  });

  it('refuses one group alone, and a silent host, while a survivor may have newer data', async () => {
    const { hosts: service, source, target } = await withMissedSplit();
    await using hosts = service;
    await hosts.stop('h4');
    expect(await refusalOf(hosts.admin.recover(LOST))).to.include('no response from h4');
    // After a restart without a majority, the replica on h4 has not applied its moves.
    await hosts.start(['h4']);
    for (const group of ['directory', source, target])
      expect(await refusalOf(hosts.admin.recover({ ...LOST, group }))).to.include('cannot be recovered alone');
    expect((await hosts.admin.recover(LOST)).recovered).to.have.length(4);
    expect(await hosts.get('z')).to.equal('third');
  });

  it('includes a survivor that appears during the recovery', async () => {
    const { hosts: service, source, target } = await withMissedSplit();
    await using hosts = service;
    await hosts.host('h4')?.stopGroup(target);
    afterForcing(hosts, 'h1', source, async () => {
      await hosts.stop('h4');
      await hosts.start(['h4']);
    });
    await hosts.admin.recover(LOST);
    expect(await hosts.get('z')).to.equal('third');
  });

  it('names a recovered group that waits for a shard without a survivor', async () => {
    const [service, source] = await started(['h3', 'h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h3');
    const target = await hosts.split('x', ['h4', 'h5']);
    await hosts.stop('h4', 'h5');
    await hosts.start(['h3']);
    const { unavailable, waiting } = await hosts.admin.recover({ hosts: ['h4', 'h5'] });
    expect([unavailable, waiting]).to.deep.equal([[{ group: target, hasSurvivor: false }], [source]]);
    const { unserved } = await hosts.until(async () => {
      const health = await hosts.admin.health();
      return health.groups.some(({ id, state }) => id === source && state !== 'unavailable') && health;
    }, 'it has a leader');
    expect(unserved.map(({ group }) => group)).to.deep.equal([source, target]);
    expect((await hosts.admin.recover({ hosts: ['h4', 'h5'], allowEmpty: true })).waiting).to.deep.equal([]);
    expect(await hosts.get('z')).to.equal('second');
  });

  it('does not force a former replica while hosts of the map are silent', async () => {
    const [service, group] = await started(['h2', 'h3', 'h4'], ['h4', 'h5', 'h6']);
    await using hosts = service;
    await hosts.stop('h3');
    await hosts.place(group, ['h4', 'h5', 'h6']);
    await hosts.until(() => hosts.replica('h2', group) === undefined, 'h2 has deleted its replica');
    await hosts.stop('h4', 'h5', 'h6');
    await hosts.start(['h3']);
    expect(await refusalOf(hosts.admin.recover({ hosts: ['h4'] }))).to.include('no response from h5, h6');
  });
});

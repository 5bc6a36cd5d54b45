import type { RestoreSource } from '@lolraft/raft-core';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import type { AppWithHooks } from '../../src/backup/app-hooks.js';
import { shardComposition } from '../../src/host/shard-composition.js';
import { Hosts } from '../support/hosts.js';
import { LARGE_KEYS, largeValue, saveLargeBackup, stalledApp } from '../support/large-backup.js';
import { mapApp } from '../support/map-app.js';
import { THREE } from '../support/recovery.js';

/** The check by which `raftctl init --from` waits. Released builds look only at its kind. */
function restoreCheck(hosts: Hosts, id: string): string | undefined {
  const runtime = hosts.duties(id) ?? expect.fail(`${id} is down`);
  const { readiness } = shardComposition(runtime, 'text');
  return readiness.find(({ name, kind }) => name === 'restore' && kind === 'migrating')?.problem();
}

describe('a recovery or restart while a backup is restored shard by shard', function () {
  this.timeout(180_000);
  let restore: RestoreSource;

  before('take the backup', async () => {
    restore = await saveLargeBackup();
  });

  /** Restores the first of three shards, and writes to it. The second one cannot leave the backup until `resume`. */
  async function startStalled(hosts: Hosts): Promise<{ readonly resume: () => void }> {
    const stall = stalledApp(() => hosts.running.some(({ runtime }) => runtime.directory?.known.moves.length));
    await hosts.start(THREE, { app: stall.app, restore, members: await hosts.record() });
    await hosts.until(stall.isHeld, 'the second shard is held');
    await hosts.put('b', 'new');
    const { shards } = await hosts.admin.map();
    const appliedOf = (group: string) => new Set(THREE.map((id) => hosts.replica(id, group)?.status().appliedIndex));
    await hosts.until(() => shards.every(({ group }) => appliedOf(group).size === 1), 'all replicas are current');
    return stall;
  }

  async function expectAllKeys(hosts: Hosts, host: string): Promise<void> {
    await hosts.until(() => restoreCheck(hosts, host) === undefined, 'the restore has ended');
    const { shards } = await hosts.admin.map();
    expect(shards.map(({ from }) => from)).to.deep.equal(['', 'm', 't']);
    for (const key of LARGE_KEYS) expect((await hosts.get(key)) === largeValue(key), key).to.equal(true);
    expect(await hosts.get('b')).to.equal('new');
  }

  it('continues the restore from one host', async () => {
    await using hosts = new Hosts(THREE);
    const { resume } = await startStalled(hosts);
    await hosts.stop('h2', 'h3');
    const { missing, waiting, unavailable } = await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    expect([missing, waiting, unavailable]).to.deep.equal([[], [], []]);
    expect(restoreCheck(hosts, 'h1')).to.include('1 of 3 shards are restored');
    resume();
    await expectAllKeys(hosts, 'h1');
  });

  it('holds a scheduled backup, and fails the readiness, until the last shard is restored', async () => {
    await using hosts = new Hosts(THREE);
    const { resume } = await startStalled(hosts);
    const runtime = hosts.duties('h1') ?? expect.fail('h1 is down');
    expect(shardComposition(runtime, 'text').readiness[0]).to.include({ name: 'restore', severity: 'error' });
    await hosts.until(() => restoreCheck(hosts, 'h1') !== undefined, 'h1 knows of the restore');
    const atBackup = runtime.untilRestored(new AbortController().signal).then(() => restoreCheck(hosts, 'h1'));
    await hosts.put('b', 'new');
    resume();
    await expectAllKeys(hosts, 'h1');
    expect(await atBackup).to.equal(undefined);
  });

  it('names a full quota as what it waits for', async () => {
    await using hosts = new Hosts(['h1']);
    const quota = () => ({ limit: 1, used: 2, isFull: true });
    await hosts.start(['h1'], { restore, quota });
    await hosts.until(() => restoreCheck(hosts, 'h1')?.includes('raise the quotas'), 'h1 names its quota');
  });

  it('keeps the tasks of a restarted host waiting, although it cannot read the map', async () => {
    await using hosts = new Hosts(THREE);
    await startStalled(hosts);
    await hosts.stop(...THREE);
    const reported: boolean[] = [];
    const app: AppWithHooks = Object.assign(() => mapApp(), { onRestoring: (is: boolean) => void reported.push(is) });
    await hosts.start(['h1'], { app });
    expect(reported).to.deep.equal([true]);
  });

  it('continues the restore from a snapshot of a restarted host, which still counts all shards', async () => {
    await using hosts = new Hosts(THREE);
    const { resume } = await startStalled(hosts);
    await hosts.replica('h1', 'main')?.takeSnapshot();
    await hosts.stop(...THREE);
    resume();
    await hosts.start(['h1']);
    await hosts.until(() => restoreCheck(hosts, 'h1')?.includes('1 of 3 shards'), 'h1 reports the progress');
    await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    await expectAllKeys(hosts, 'h1');
  });
});

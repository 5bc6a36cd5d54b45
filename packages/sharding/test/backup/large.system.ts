import type { DurableState, RestoreSource, SnapshotSource } from '@lolraft/raft-core';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { hostShardedApp } from '../../src/declared/index.js';
import { ShardAdmin, type ShardMap } from '../../src/index.js';
import { saveBackup } from '../../src/backup/save-backup.js';
import { rejection, sharded1 } from '../declared/support/bank.js';
import { LARGE_KEYS, largeValue, saveLargeBackup, stalledApp } from '../support/large-backup.js';
import { type MapApp, mapApp, mapCodec } from '../support/map-app.js';
import { MapService } from '../support/service.js';

const HOSTS = ['h1', 'h2', 'h3'];

function isRestored({ epoch, isRestoring, moves }: ShardMap): boolean {
  return epoch > 0 && isRestoring === undefined && moves.length === 0;
}

describe('a large backup of shards', function () {
  this.timeout(120_000);
  let restore: RestoreSource;

  before('take the backup while keys move', async () => {
    restore = await saveLargeBackup();
  });

  async function expectAllKeys(service: MapService): Promise<ShardMap> {
    const map = await service.untilMap('it is restored', isRestored);
    for (const key of LARGE_KEYS) expect((await service.get(key)) === largeValue(key), key).to.equal(true);
    return map;
  }

  /** Begins a restore in which the shard from `m` on cannot leave the backup until `resume`. */
  async function startStalled(
    service: MapService,
    newApp?: (group: string) => MapApp,
  ): Promise<{ resume: () => void }> {
    const stall = stalledApp(() => service.running.some(({ directory }) => directory.known.moves.length > 0), newApp);
    await service.start(HOSTS, { app: stall.app, restore });
    await service.until(() => service.errors.some((line) => line.includes('the test holds it')), 'a load fails');
    return stall;
  }

  it('is restored with its boundaries, and no app has more than one shard', async () => {
    const apps: MapApp[] = [];
    const app = (): MapApp => apps[apps.push(mapApp()) - 1] as MapApp;
    await using service = await new MapService().start(HOSTS, { app, restore, replicas: 1 });
    const { shards, groups } = await expectAllKeys(service);
    expect(shards.map(({ from }) => from)).to.deep.equal(['', 'm', 't']);
    expect(shards.flatMap(({ group }) => groups[group]?.hosts)).to.have.members(HOSTS);
    expect(Math.max(...apps.map(({ state }) => state.size))).to.equal(12);
  });

  it('leaves the first group, which commands use by default, and which leaves a drained host', async () => {
    await using service = await new MapService().start(HOSTS, { restore, replicas: 1 });
    await using admin = new ShardAdmin(service.connection());
    await expectAllKeys(service);
    const { shards } = await admin.map();
    await admin.merge('t');
    const merged = shards.at(-1)?.group ?? '';
    const { groups } = await service.untilMap('an empty group is removed', (map) => !(merged in map.groups));
    expect(groups).to.have.property('main');
    const [host = ''] = groups['main']?.hosts ?? [];
    await admin.drain(host);
    await admin.apply(await admin.plan());
    await service.untilMap('main has left', (map) => map.groups['main']?.hosts.includes(host) === false);
  });

  it('serves, moves and saves no key that is still in the backup', async () => {
    await using service = new MapService();
    await using admin = new ShardAdmin(service.connection());
    const { resume } = await startStalled(service);
    const { moves } = await service.client.map();
    expect(await service.get('a0')).to.include('a0');
    const main = service.running[0]?.host.group('main');
    const read = main?.read(mapCodec.query.encode({ key: 't0' })) ?? Promise.resolve();
    expect((await rejection(read)).appCode).to.equal('SHARD_NOT_HERE');
    expect((await admin.health()).unserved.map(({ from }) => from)).to.deep.equal(['m']);
    const saving = async (): Promise<void> => {
      for await (const _ of saveBackup(service.client, { timeout: 60_000, signal: AbortSignal.timeout(2_000) }));
    };
    expect((await rejection(saving())).code).to.equal('ABORTED');
    const { directory } = service.node('h1');
    const move = directory.change({ type: 'move', range: { from: 'u' }, to: HOSTS });
    expect((await rejection(move)).message).to.include('restores a backup');
    await directory.change({ type: 'step', move: moves[0]?.id ?? 0, phase: 'cancel' });
    resume();
    await expectAllKeys(service);
  });

  it('continues from the snapshots of the first group after all hosts have stopped, without the file', async () => {
    await using service = new MapService();
    const { resume } = await startStalled(service);
    for (const { host } of service.running) await host.group('main').takeSnapshot();
    for (const id of HOSTS) await service.stop(id);
    resume();
    await service.start(HOSTS);
    await expectAllKeys(service);
  });

  it('is in no checkpoint of the first group, which would lose it', async () => {
    const app = (group: string): MapApp => {
      const made = mapApp();
      const durableState: DurableState = {
        checkpoint: () => ({ ...(made.snapshot?.() as SnapshotSource), sync: () => undefined }),
        open: (checkpoint) => made.install(checkpoint),
      };
      return group === 'restore' ? made : { ...made, durableState };
    };
    await using service = new MapService();
    const { resume } = await startStalled(service, app);
    for (const { host } of service.running) await host.group('main').takeSnapshot();
    for (const id of HOSTS) await service.stop(id);
    resume();
    await service.start(HOSTS, { app });
    await expectAllKeys(service);
  });

  it('restores the shards of `restoredLast` last', async () => {
    const app = (): MapApp => Object.assign(mapApp(), { restoredLast: { from: 'b', to: 'c' } });
    await using service = await new MapService(['h1']).start(['h1'], { app, restore });
    const { shards } = await expectAllKeys(service);
    const inOrderOfCreation = shards.toSorted((a, b) => a.group.localeCompare(b.group, 'en', { numeric: true }));
    expect(inOrderOfCreation.map(({ from }) => from)).to.deep.equal(['m', 't', '']);
  });

  it('continues without the host that has led the first group', async () => {
    await using service = new MapService();
    const { resume } = await startStalled(service);
    await service.stop(await service.client.inGroup('main', async (client) => (await client.status()).leader ?? ''));
    resume();
    await expectAllKeys(service);
  });

  it('is refused by another app before anything is stored', async () => {
    await using service = new MapService();
    const other = service.start(['h1'], { restore, app: hostShardedApp(sharded1) });
    expect((await rejection(other)).message).to.include('this app cannot read the keys from ""');
    await service.start(HOSTS, { restore });
    await expectAllKeys(service);
  });
});

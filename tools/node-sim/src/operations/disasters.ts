// Lost disks, and the runbooks for them.
import { Cluster } from '../world/cluster.js';
import { insist, raftctl, statusOf } from '../world/raftctl.js';
import { followAdvice, create, endsOf, isArchived, type RestoreMethod, restore } from '../world/runbooks.js';
import { MINUTE, Violation } from '../world/world.js';
import { FAULTS } from './faults.js';
import { StagingFaults } from './staging-faults.js';
import type { Action, Production } from './production.js';

/** The member returns with its usual options. Only `restore` is removed, as the manual says. */
export function loseDisk({ cluster }: Production, id: string): void {
  cluster.machine(id).wipe();
  cluster.settings = { ...cluster.settings, restore: undefined };
}

async function renew(production: Production, id: string): Promise<void> {
  const { cluster, world, service } = production;
  await production.awaitHealth();
  loseDisk(production, id);
  // A member that is renewed by hand starts after the command, or the leader would renew it first.
  const byHand = cluster.settings.bootstrap === 'auto' && !service.hasShards;
  const boot = world.sleep(byHand ? 5_000 : 0).then(() => cluster.boot());
  await Promise.all([boot, byHand && insist(cluster, 'renew', id, '--yes')]);
  await world.sleep(world.random.between(0, 2_000));
  if (world.random.chance(0.3))
    await FAULTS[world.random.pick(['crash', 'cut'] as const)](production, world.random.pick(cluster.ids));
  await production.awaitHealth();
}

/** Loses all machines, and restores on new ones. */
async function restoreProduction(production: Production, method: RestoreMethod): Promise<void> {
  const { world, service, writes, cluster: lost } = production;
  production.stopLoad();
  lost.destroy();
  world.bucket.fault = undefined;
  await world.sleep(2_000);
  const { launch, mayDiffer } = service;
  const history = world.bucket.historyOf(lost.label);
  const faults = new StagingFaults(production);
  const plan = { settings: lost.settings, launch, method, history, mayDiffer };
  const { cluster, hasConsent } = await restore(world, { ...plan, onCluster: (each) => faults.aimAt(each) });
  production.cluster = cluster;
  await faults.finish();
  const contents = await production.read();
  writes.check('the restored cluster', contents, production.archivedAt, hasConsent);
  writes.continueWith(contents, world.now);
  production.archivedAt = -1;
}

function restoreBy(method: RestoreMethod): Action {
  return async (production) => {
    const { world } = production;
    if (production.archivedAt < 0 || world.random.chance(0.5)) await production.settle();
    if (world.random.chance(0.5)) {
      world.bucket.fault = 'outage';
      await production.writeSome(8, 800);
    }
    await restoreProduction(production, method);
    await production.writeSome(4);
  };
}

/** Continues from one survivor. It must keep the writes up to `time`. After a refusal, the archive is restored. */
export async function recover(production: Production, survivor: string, time: number, isStale: boolean): Promise<void> {
  const { cluster, world, writes } = production;
  const lost = cluster.ids.filter((id) => id !== survivor);
  production.stopLoad();
  for (const id of lost) loseDisk(production, id);
  await cluster.start(survivor);
  await world.sleep(3_000);
  const words = ['recover', '--host', lost.join(), '--yes-i-know'];
  const { ok, notes } = await raftctl(cluster, ...words);
  if (!ok && !isStale) throw new Violation(`no recovery: ${notes}`);
  if (!ok) return restoreProduction(production, 'init');
  const contents = await production.read();
  writes.check('the recovered cluster', contents, time);
  writes.continueWith(contents, world.now);
  production.archivedAt = -1;
  production.startLoad();
  for (const id of lost) {
    cluster.boot([id]);
    await insist(cluster, 'add', id, cluster.machine(id).address);
  }
  await production.awaitHealth();
}

export const DISASTERS = {
  renew,
  restore: restoreBy('option'),
  initFrom: restoreBy('init'),
  restoreIfEmpty: restoreBy('ifEmpty'),

  /** All members get new machines, which cannot reach the archive at first. */
  async move(production) {
    await production.settle();
    production.world.bucket.fault = 'outage';
    await production.writeSome(2);
    for (const id of production.cluster.ids) await renew(production, id);
    await production.settle();
  },

  async recover(production, id) {
    await production.settle();
    await recover(production, id, production.archivedAt, false);
  },

  /** The archive has writes that the survivor lacks. */
  async recoverStale(production, id) {
    const { cluster, world } = production;
    await production.settle();
    cluster.crash(id);
    await production.writeSome(4);
    const { now } = world;
    await world.sleep(3_000);
    await world.until('the archive gets all writes', () => isArchived(cluster, now));
    production.archivedAt = now;
    await recover(production, id, now, true);
  },

  /** All members return with empty disks, and must wait for a restore. */
  async emptyReturn(production) {
    const { world, service, cluster: lost } = production;
    await production.settle();
    lost.destroy();
    const { backup } = lost.settings;
    const empty = new Cluster(
      world,
      { ...lost.settings, restore: undefined, backup: backup && { every: backup.every } },
      service.launch,
    );
    empty.boot();
    await world.sleep(5_000);
    if ((await raftctl(empty, 'init', '--timeout', '3000')).ok || empty.nodes.size > 0)
      throw new Violation('empty cluster: it has begun beside its own archive');
    empty.destroy();
    await restoreProduction(production, 'init');
  },

  /** A cluster of another name has used the same archive last. */
  async staging(production) {
    const { world, service, writes } = production;
    await production.settle();
    const { backup } = production.cluster.settings;
    const name = `staging${world.clusters}`;
    const staging = new Cluster(
      world,
      { name, size: 1, bootstrap: 'manual', backup: backup && { every: backup.every, keep: 1 } },
      service.launch,
    );
    await create(staging);
    await production.withClient((client) => client.write(writes.foreign()), staging);
    await followAdvice(staging);
    staging.destroy();
  },

  /** A copy for tests continues the history, while production writes. Then its backups are moved away. */
  async fork(production) {
    const { world, service, writes, cluster } = production;
    const { bucket } = world;
    await production.settle();
    const settings = { ...cluster.settings, size: 1, domain: undefined };
    const { launch, mayDiffer } = service;
    const { cluster: copy } = await restore(world, {
      settings,
      launch,
      mayDiffer,
      method: 'init',
      history: bucket.historyOf(cluster.label),
    });
    await production.withClient((client) => client.write(writes.foreign()), copy);
    await world.until('the copy has a backup', () => bucket.historyOf(copy.label) !== undefined);
    await world.sleep(3_000);
    copy.destroy();
    await production.writeSome(2);
    await world.until('production is an end', async () =>
      (await endsOf(world)).includes(bucket.historyOf(cluster.label) ?? ''),
    );
    const { contents, hasConsent } = await production.readArchive();
    writes.check('the restore at a fork', contents, production.archivedAt, hasConsent);
    await world.skip(10 * MINUTE);
    await world.until(
      'production reports the fork',
      async () => (await statusOf(cluster))?.problems.some(({ kind }) => kind === 'history') === true,
    );
    bucket.moveAway(String(bucket.historyOf(copy.label)));
  },
} satisfies Record<string, Action>;

/** A member leaves, and returns under its name. */
export const rejoin: Action = async (production, id) => {
  const { cluster } = production;
  await production.awaitHealth();
  await insist(cluster, 'remove', id, '--yes');
  loseDisk(production, id);
  cluster.boot();
  await insist(cluster, 'add', id, cluster.machine(id).address);
};

// Situations in which empty members could take silence for emptiness, each with the operator's way out.
import { recover } from '../operations/disasters.js';
import { ARCHIVE_URL } from '../world/bucket.js';
import { insist } from '../world/raftctl.js';
import { type Run, SKIP_ARCHIVE } from './run.js';

const BLOCKED_ADVICE = 'delete the empty data directory of this node';

/** A member of a new cluster is absent, or its archive cannot be read. */
async function firstStart(run: Run): Promise<void> {
  const { world, cluster, lineage, production } = run;
  const lacksArchive = run.hasArchive && world.random.chance(0.7);
  if (lacksArchive) run.breakArchive(['outage']);
  if (!lacksArchive || world.random.chance(0.5)) {
    const present = world.random.shuffled(cluster.ids).slice(1);
    cluster.boot(present);
    await run.expectNoBootstrap(present);
  }
  if (run.isAutomatic && !lacksArchive) lineage.allowCluster();
  cluster.boot();
  if (lacksArchive) await run.expectNoBootstrap(cluster.ids, false);
  if (lacksArchive && world.random.chance(0.4)) {
    world.count('skipped archive');
    lineage.allowCluster();
    await insist(cluster, 'init', SKIP_ARCHIVE);
  } else if (run.isAutomatic) {
    if (lacksArchive) lineage.allowCluster();
    world.bucket.fault = undefined;
  } else {
    world.bucket.fault = undefined;
    // By default, no cluster begins without `raftctl init`.
    await world.sleep(10_000);
    lineage.allowCluster();
    await insist(cluster, 'init');
  }
  await production.writeSome(1);
}

/** One or two members lose their disks, while the others are silent. */
async function someDisks(run: Run): Promise<void> {
  const { world, cluster, production } = run;
  await run.begin();
  const others = world.random.shuffled(cluster.ids);
  const lost = others.splice(0, world.random.pick([1, 2, 2]));
  const survivor = others.length === 1 ? others[0] : undefined;
  world.count(`${lost.length} lost`);
  // A recovery keeps only the writes of its survivor, so that must have time to get them all.
  if (survivor === undefined) production.startLoad();
  await world.sleep(world.random.between(2_000, 4_000));
  if (world.random.chance(0.5)) run.breakArchive();
  run.silence(others);
  for (const id of lost) cluster.machine(id).wipe();
  cluster.boot(lost);
  await run.expectNoBootstrap(lost);
  if (world.random.chance(0.5)) world.bucket.fault = undefined;
  await run.endSilence();
  if (survivor === undefined) {
    await emptyBlockedMembers(run, lost);
    return;
  }
  await run.expectNoBootstrap(lost);
  world.bucket.fault = undefined;
  await recover(production, survivor, Infinity, false);
}

/** All members return with empty disks. Only a backup has the data. */
async function allDisks(run: Run): Promise<void> {
  const { world, cluster, production } = run;
  await run.begin();
  const source = run.hasArchive ? ARCHIVE_URL : await run.saveBackup();
  if (run.hasArchive) await production.settle();
  const savedAt = world.now;
  const isUnreadable = run.hasArchive && world.random.chance(0.8);
  if (isUnreadable) run.breakArchive();
  await production.writeSome(1);
  cluster.destroy();
  // While a member is absent, not even the flag begins a cluster.
  const present = world.random.shuffled(cluster.ids).slice(1);
  if (world.random.chance(0.5)) {
    cluster.boot(present);
    await run.expectNoBootstrap(present);
  }
  cluster.boot();
  if (isUnreadable) await run.expectNoBootstrap(cluster.ids, false);
  world.bucket.fault = undefined;
  // Without an archive, `raftctl init` would be the operator's consent to an empty cluster.
  await (run.hasArchive ? run.expectNoBootstrap(cluster.ids) : world.sleep(15_000));
  run.lineage.allowCluster();
  await insist(cluster, 'init', '--from', source);
  const contents = await production.read();
  production.writes.check('the restored cluster', contents, savedAt);
  production.writes.continueWith(contents, world.now);
}

/** The list of members grows from one to three, while the only member is silent. */
async function longerList(run: Run): Promise<void> {
  const { world, cluster, production } = run;
  const added = cluster.ids.slice(1);
  run.configure({ size: 1 });
  await run.begin();
  if (world.random.chance(0.5)) run.breakArchive();
  run.silence(['n1']);
  run.configure({ size: 3 });
  cluster.boot(added);
  await run.expectNoBootstrap(added);
  await run.endSilence();
  await emptyBlockedMembers(run, added);
  world.bucket.fault = undefined;
  const first = { world, endpoints: run.endpointsOf(['n1']) };
  for (const id of added) await insist(first, 'add', id, cluster.machine(id).address);
  await production.awaitHealth();
}

/** All disks are lost, and only the member that starts last has the backup. */
async function lateBackup(run: Run): Promise<void> {
  const { world, cluster, production } = run;
  await run.begin();
  const restore = await run.saveBackup();
  cluster.destroy();
  const early = world.random.shuffled(cluster.ids);
  const late = early.splice(0, 1);
  cluster.boot(early);
  await run.expectNoBootstrap(early);
  run.configure({ restore });
  cluster.boot(late);
  if (run.isAutomatic) {
    // The members disagree, so none begins. The automatic bootstrap needs the same backup on each.
    await world.sleep(15_000);
    cluster.destroy();
    run.lineage.allowCluster();
    cluster.boot();
  } else {
    run.lineage.allowCluster();
    await insist({ world, endpoints: run.endpointsOf(late) }, 'init');
  }
  await production.awaitHealth();
}

/**
 * An empty member of the automatic bootstrap prepares the cluster that its list describes. If the silent members turn
 * out to have another one, it says so, and joins them once it starts with an empty directory.
 */
async function emptyBlockedMembers({ world, cluster, isAutomatic }: Run, ids: readonly string[]): Promise<void> {
  if (!isAutomatic) return;
  await world.sleep(10_000);
  for (const id of ids) {
    if (cluster.machine(id).process?.lines.some((line) => line.includes(BLOCKED_ADVICE)) !== true) continue;
    world.count('blocked member');
    cluster.machine(id).wipe();
    cluster.boot([id]);
  }
}

export const FAULTS = { firstStart, someDisks, allDisks, longerList, lateBackup };

/*
 * Machines are cloned with their options, so the clones write to the archive of the original. What must hold:
 *
 * - A restore gives a state that one of the two once had, or demands a choice.
 * - Each choice that `archive verify` names can be restored, and so can the last common point.
 * - Neither deletes a backup that the other has taken since, in the history to which that one still writes.
 * - If both run on, each gets a history with all of its writes, which the other leaves alone. Elections add no more.
 */
import { chooseService } from '../services/choose.js';
import type { Contents, Service } from '../services/service.js';
import { ARCHIVE_URL } from '../world/bucket.js';
import { Cluster, type RestorePoint } from '../world/cluster.js';
import { execute, insist, raftctl } from '../world/raftctl.js';
import { create, isArchived, tryRestore } from '../world/runbooks.js';
import { attempt, DAY, Violation, type World, WorldProcess } from '../world/world.js';
import { Side } from './side.js';

/** Milliseconds. A leader checks its history once a minute, and two may part at their second check. */
const SETTLE_TIME = 130_000;

interface Verified {
  readonly id: string;
  readonly fork?: { readonly common?: { readonly index: number }; readonly branches: readonly { name: string }[] };
}

export async function simulateClones(world: World): Promise<void> {
  const service = chooseService(world, ['kvs', 'kvs-shards']);
  const cloned = world.choose('cloned', ['node', 'node', 'cluster', 'cluster', 'member']);
  const idle = world.choose('idle', ['none', 'none', 'original', 'clone']);
  const isCompacted = world.choose('compacted', ['no', 'no', 'yes']) === 'yes' && cloned !== 'member';
  const isLost = world.choose('end', ['lost', 'settled']) === 'lost';
  // The archive of shards gets writes only with a backup.
  const backup = { every: world.random.pick([8_000, service.hasShards ? 45_000 : DAY]), keep: 2 };
  const settings = { name: 'shop', size: cloned === 'node' ? 1 : 3, bootstrap: 'manual', backup } as const;
  const ids: number[] = [];
  const original = new Side(new Cluster(world, settings, service.launch), service, ids);
  await create(original.cluster);
  await original.write(3, 1_000);
  await world.until('the first backup', () => isArchived(original.cluster, 0));
  await original.write(world.random.int(3));
  world.count(`cloned ${cloned}`);

  const clone = new Side(new Cluster(world, settings, service.launch), service, ids, original.written);
  // One member of three cannot lead, but it stores what it has when it stops.
  const copied = cloned === 'member' ? [world.random.pick(original.cluster.ids)] : original.cluster.ids;
  for (const address of original.cluster.endpoints) clone.cuts.add(address);
  for (const id of copied) {
    clone.cluster.machine(id).copyFrom(original.cluster.machine(id));
    for (const address of clone.cuts) clone.cluster.machine(id).cuts.add(address);
  }
  world.bucket.beforeClone = new Set(world.bucket.objects.keys());
  world.bucket.clonedHistory = world.bucket.historyOf(original.cluster.label);
  if (isCompacted) await compactAlone(clone, idle === 'clone' ? 0 : 5);
  clone.cluster.boot(copied);

  const sides = cloned === 'member' ? [original] : [original, clone];
  const busy = sides.filter((side) => idle !== (side === original ? 'original' : 'clone'));
  const work = (): Promise<unknown> =>
    Promise.all(
      busy.map(async (side) => {
        await world.sleep(world.random.between(0, 4_000));
        await side.write(2 + world.random.int(6), 700);
      }),
    );
  await work();
  if (cloned === 'member') await clone.cluster.stop(copied[0] as string);
  if (isLost) await world.sleep(world.random.between(0, 3_000));
  else await settle(world, sides, work);
  for (const { cluster } of [original, clone]) cluster.destroy();
  await world.sleep(1_000);

  const states = await restoreAll(world, service, ids, sides);
  if (!isLost && !sides.every((side) => states.some((contents) => side.has(contents))))
    throw new Violation('lost write: no choice restores all writes of one of the clusters');
}

/** The clone gets ahead without the archive, and keeps none of the log that they share. */
async function compactAlone(side: Side, writes: number): Promise<void> {
  const { cluster } = side;
  const { settings, world } = cluster;
  cluster.settings = { ...settings, backup: undefined };
  cluster.boot();
  await side.write(writes);
  await world.until('the clone leads', () => cluster.findLeader(side.archivingGroup) !== undefined);
  await world.sleep(2_000);
  for (const [id, { host }] of cluster.nodes)
    await cluster
      .machine(id)
      .process?.run(() => Promise.all([...host.groups.values()].map((group) => group.compact())));
  for (const id of cluster.ids) cluster.crash(id);
  cluster.settings = settings;
  world.count('compacted clone');
}

/** Runs both sides until their histories have separated, and then gives them new leaders. */
async function settle(world: World, sides: readonly Side[], work: () => Promise<unknown>): Promise<void> {
  const histories = (): number => new Set(world.bucket.names('backups/').map((name) => name.split('/')[1])).size;
  await world.sleep(SETTLE_TIME);
  const before = histories();
  if (sides.length === 1 && before > 1)
    throw new Violation('false fork: a cluster without a rival has left its history');
  for (const { cluster, archivingGroup } of world.random.shuffled(sides)) {
    const leader = cluster.findLeader(archivingGroup);
    const id = cluster.ids.find((each) => cluster.nodes.get(each) === leader) ?? 'n1';
    if (world.random.chance(0.5)) await cluster.stop(id);
    else cluster.crash(id);
    await cluster.start(id);
  }
  await work();
  await world.sleep(SETTLE_TIME);
  // Two idle clusters may have had the same log until now.
  if (histories() > (before === 1 ? 3 : before))
    throw new Violation(`restless histories: ${before} have become ${histories()} after an election`);
  if (new Set(sides.map(({ cluster }) => world.bucket.historyOf(cluster.label))).size < sides.length)
    throw new Violation('shared history: both clusters have their last backup in one');
  world.count('new history', histories() - 1);
}

/** Restores without a choice, and then with each. Returns the states. */
async function restoreAll(world: World, service: Service, ids: number[], sides: readonly Side[]): Promise<Contents[]> {
  const offline = { world, endpoints: [] };
  const { ok, output } = await raftctl<{ clusters: Verified[] }>(offline, 'archive', 'verify', ARCHIVE_URL);
  for (const { name } of output?.clusters.flatMap(({ fork }) => fork?.branches ?? []) ?? []) {
    if (ok) throw new Violation('hidden fork: archive verify has passed');
    const { code, notes } = await execute(offline, ['archive', 'log', ARCHIVE_URL, '--cluster', name]);
    if (code !== 0) throw new Violation(`no log: of ${name}: ${notes}`);
  }
  const points = (output?.clusters ?? []).flatMap(({ id, fork }): RestorePoint[] => {
    if (fork === undefined) return [{ cluster: id }];
    world.count('fork');
    const common = fork.common === undefined ? [] : [{ cluster: id, before: fork.common.index + 1 }];
    return [...common, ...fork.branches.map(({ name }) => ({ cluster: name }))];
  });
  const states: Contents[] = [];
  for (const point of [{}, ...points]) {
    const cluster = new Cluster(world, { name: 'shop', size: 1, bootstrap: 'manual' }, service.launch);
    const refusal = await tryRestore(cluster, 'init', point);
    if (refusal === undefined) {
      const contents = await read(cluster, service, ids);
      if (!sides.some((side) => side.hasHad(contents)))
        throw new Violation(`mixed logs: ${JSON.stringify(point)} restores the writes ${[...contents.keys()].join()}`);
      states.push(contents);
    } else if (points.includes(point) || !refusal.includes('--cluster'))
      throw new Violation(`no restore: ${JSON.stringify(point)}: ${refusal}`);
    else world.count('demanded choice');
    cluster.destroy();
  }
  return states;
}

async function read(cluster: Cluster, service: Service, ids: readonly number[]): Promise<Contents> {
  await insist(cluster, 'status');
  const process = new WorldProcess(cluster.world);
  const contents = await process.run(() => attempt(service.connect(cluster).read(ids))).finally(() => process.kill());
  if (contents === undefined) throw new Violation('no restore: the restored cluster serves no read');
  return contents;
}

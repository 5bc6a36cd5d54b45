// The procedures of an operator, with the checks of what the commands say.
import { errorMessage } from '@lolraft/raft-core/internal';
import { RaftError } from '@lolraft/raft-core';
import { ARCHIVE_URL } from './bucket.js';
import { Cluster, type ClusterSettings, type Launch, type RestorePoint, type RunningNode } from './cluster.js';
import { insist, raftctl, type Status, statusOf, type Target } from './raftctl.js';
import { MINUTE, Violation, type World } from './world.js';

/** The time that `followAdvice` skips. It is longer than any notice lasts, and than any pause before a retry. */
const NOTICE_TIME = 16 * MINUTE;
/** The rounds of `followAdvice` that may skip time. Not all do, because a skip makes the backups of shards overdue. */
const SKIP_ROUNDS: readonly number[] = [2, 5, 8];

export async function create(cluster: Cluster): Promise<void> {
  cluster.boot();
  if (cluster.settings.bootstrap !== 'auto') await insist(cluster, 'init');
  await cluster.world.until('all members start', () => cluster.nodes.size === cluster.ids.length);
}

/** The time up to which the archive has all writes, by a status that was requested at `askedAt`. */
function archivedUntil(status: Status | undefined, askedAt: number): number {
  // A backup of shards has the date of its end. A result is compared some time after its write.
  return status?.backup.state === 'ok' ? askedAt - (status.backup.age ?? Infinity) - 1_500 : -Infinity;
}

/** Whether `status` says that the archive has the writes up to this time. */
export async function isArchived(target: Target, time: number): Promise<boolean> {
  const { now } = target.world;
  return archivedUntil(await statusOf(target), now) > time;
}

/**
 * Follows the advice of `status` until it has no problem, and the archive has all writes so far. All faults must have
 * ended.
 */
export async function followAdvice(target: Target): Promise<void> {
  const { world } = target;
  let time = world.now;
  for (let round = 1; ; round++) {
    await world.sleep(3_600);
    const { now } = world;
    const status = await statusOf(target);
    if (status?.problems.length === 0 && archivedUntil(status, now) > time) return;
    if (round === 40)
      throw new Violation(
        `lasting problem: ${status?.problems[0]?.text ?? `the backup is ${JSON.stringify(status?.backup)}`}`,
      );
    // A write whose client has given up may be applied only now.
    if (status?.healthy !== true) time = world.now;
    // With all records, each cluster knows its chain of histories, so this advice would be a false alarm.
    const other = /move backups\/(\S+) out/.exec(status?.problems.map(({ text }) => text).join() ?? '')?.[1];
    if (other !== undefined && world.bucket.mayLackRecords) world.bucket.moveAway(other);
    const command = status?.problems.find((problem) => problem.command?.startsWith('raftctl '))?.command;
    if (round % 3 === 0 && typeof command === 'string') await raftctl(target, ...command.split(' ').slice(1));
    if (SKIP_ROUNDS.includes(round) && status?.healthy === true && status.problems.length > 0)
      await world.skip(NOTICE_TIME);
  }
}

export type RestoreMethod = 'option' | 'init' | 'ifEmpty';

export interface RestorePlan<N extends RunningNode> {
  readonly settings: ClusterSettings;
  readonly launch: Launch<N>;
  readonly method: RestoreMethod;
  readonly at?: string | undefined;
  readonly before?: number | undefined;
  /** The history that the operator names, if the archive has several ends. */
  readonly history: string | undefined;
  /** Whether the code may give other results than it did. Only then does the operator accept differences. */
  readonly mayDiffer: boolean;
  /** Gets the machines of each attempt, before they start. */
  readonly onCluster?: (cluster: Cluster<N>) => void;
}

export interface Restored<N extends RunningNode> {
  readonly cluster: Cluster<N>;
  readonly hasConsent: boolean;
}

/** The histories that no other continues. */
export async function endsOf(world: World): Promise<string[]> {
  type Listing = { readonly clusters: readonly { readonly id: string; readonly isEnd?: boolean }[] };
  const { output } = await raftctl<Listing>({ world, endpoints: [] }, 'archive', 'ls', ARCHIVE_URL);
  return (output?.clusters ?? []).flatMap(({ id, isEnd }) => (isEnd === false ? [] : id));
}

/** Restores from the archive, with no more options than the refusals call for. */
export async function restore<N extends RunningNode>(world: World, plan: RestorePlan<N>): Promise<Restored<N>> {
  const { at, before, history, mayDiffer } = plan;
  const refusals: string[] = [];
  let point: RestorePoint = at === undefined ? {} : { at, migrate: true };
  if (before !== undefined) point = { before, migrate: true };
  for (let { method } = plan; ; method = method === 'init' ? method : 'option') {
    const cluster = new Cluster(world, settingsFor(plan.settings, method, point), plan.launch);
    plan.onCluster?.(cluster);
    const refusal = await tryRestore(cluster, method, point);
    if (refusal === undefined) return { cluster, hasConsent: point.acceptDifferences === true };
    world.log(`the restore is refused: ${refusal}`);
    refusals.push(refusal);
    cluster.destroy();
    if (point.cluster === undefined && history !== undefined && (await endsOf(world)).length > 1)
      point = { ...point, cluster: history };
    else if (mayDiffer && point.acceptDifferences !== true) point = { ...point, acceptDifferences: true };
    else throw new Violation(`no restore: ${refusals.join('; then: ')}`);
  }
}

function settingsFor(settings: ClusterSettings, method: RestoreMethod, point: RestorePoint): ClusterSettings {
  const { backup } = settings;
  const hasSetting = method === 'ifEmpty' || backup?.restoreIfEmpty !== undefined;
  return {
    ...settings,
    bootstrap: method === 'init' ? 'manual' : settings.bootstrap,
    restore: method === 'option' ? point : undefined,
    backup: backup && hasSetting ? { ...backup, restoreIfEmpty: method === 'ifEmpty' } : backup,
  };
}

function flagsOf({ cluster, at, before, acceptDifferences, migrate }: RestorePoint): string[] {
  return [
    ...(cluster === undefined ? [] : ['--cluster', cluster]),
    ...(at === undefined ? [] : ['--at', at]),
    ...(before === undefined ? [] : ['--before', String(before)]),
    ...(acceptDifferences === true ? ['--accept-differences'] : []),
    ...(migrate === true ? ['--migrate'] : []),
  ];
}

/** Attempts a restore, and returns the refusal, if any. */
export async function tryRestore(
  cluster: Cluster,
  method: RestoreMethod,
  point: RestorePoint,
): Promise<string | undefined> {
  const { world, settings } = cluster;
  const started = Promise.all(cluster.ids.map((id) => cluster.start(id))).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof RaftError) return errorMessage(error);
      throw error;
    },
  );
  if (settings.bootstrap !== 'auto' && method !== 'ifEmpty') {
    const refusal = await Promise.race([started, world.sleep(1_000)]);
    if (refusal !== undefined) return refusal;
    const { ok, notes } = await raftctl(
      cluster,
      'init',
      ...(method === 'init' ? ['--from', ARCHIVE_URL, ...flagsOf(point)] : []),
    );
    cluster.lines.push(notes);
    if (ok && method === 'init' && notes === '' && cluster.staging.isActive)
      throw new Violation('early end: init --from has ended without a warning while shards are staged');
    // A point after several interrupted attempts counts as a failed migration until the next one. The operator keeps
    // the directories, as `init` says. The scenario still requires the cluster to serve.
    const isCreated = ok || (await hasFailedMigration(cluster));
    if (!isCreated)
      return await Promise.race([started.then((failure) => failure ?? notes), world.sleep(1).then(() => notes)]);
    cluster.settings = { ...settings, restore: undefined };
  }
  return await Promise.race([started, world.sleep(MINUTE).then(() => 'the members wait')]);
}

export interface DrillPlan<N extends RunningNode>
  extends Pick<RestorePlan<N>, 'launch' | 'mayDiffer' | 'at' | 'before'> {
  /** Whether the timers and effects of the copy run. */
  readonly runsWork: boolean;
}

/** Restores the archive of a running cluster on one other machine. The caller destroys the copy. */
export function drill<N extends RunningNode>(source: Cluster, plan: DrillPlan<N>): Promise<Restored<N>> {
  const { world, label, settings } = source;
  return restore(world, {
    ...plan,
    settings: { name: settings.name, size: 1, bootstrap: 'manual', drill: !plan.runsWork },
    method: world.random.pick(['option', 'init']),
    history: world.bucket.historyOf(label),
  });
}

/** Checks that no archived object is damaged. A gap is possible, if the log was compacted during an outage. */
export async function verifyArchive(target: Target): Promise<void> {
  type Report = { readonly clusters: readonly { readonly damaged: readonly string[] }[] };
  const { output, notes } = await raftctl<Report>(target, 'archive', 'verify', ARCHIVE_URL);
  const [damage] = output?.clusters.flatMap(({ damaged }) => damaged) ?? [notes];
  if (damage !== undefined) throw new Violation(`damaged archive: ${damage}`);
}

async function hasFailedMigration(cluster: Cluster): Promise<boolean> {
  if (cluster.nodes.size === 0) return false;
  return (await statusOf(cluster))?.problems.some(({ kind }) => kind === 'migration') === true;
}

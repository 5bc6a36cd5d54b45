import { until } from '@lolraft/tool-process-kit';
import type { ChaosCluster } from './chaos-cluster.js';
import type { ShardLocation } from './shard-location.js';
import type { StoredReport } from './stored-reports.js';

/** For each group, the highest index that one of its nodes had applied at some moment. */
export type Baseline = ReadonlyMap<ShardLocation, number>;

/** Milliseconds to wait for the reports of the last writes, before a restart asks for new ones. */
const REPORT_WAIT = 3_000;

export async function takeBaseline(cluster: ChaosCluster): Promise<Baseline> {
  const baseline = new Map<ShardLocation, number>();
  for (const shard of cluster.shards) baseline.set(shard, Math.max(...(await appliedIndexes(cluster, shard))));
  return baseline;
}

/**
 * Proves that the replicas are compared, and that they agree: the absence of alarms alone would also hold with the
 * comparison switched off. If the logs do not prove it, or if versions are mixed, all nodes restart. Then each checks
 * the replay of its log, and asks for a comparison of the state, whatever its size.
 * @param baseline taken before a write to each group.
 * @throws if a node has reported a divergence, or if a group has no comparison within `bound` milliseconds.
 */
export async function checkComparisons(cluster: ChaosCluster, bound: number, baseline?: Baseline): Promise<void> {
  cluster.checkNoDivergence();
  if (baseline !== undefined && !cluster.isMixed && (await hasProof(cluster, baseline))) return;
  if (cluster.hasReleased) {
    await compareAfterRestart(cluster, bound);
    cluster.dropReleased();
  }
  await compareAfterRestart(cluster, bound);
}

/** Whether a majority has agreed in each group since the baseline, and on a state at any time. */
async function hasProof(cluster: ChaosCluster, baseline: Baseline): Promise<boolean> {
  const open = new Map(baseline);
  const end = performance.now() + REPORT_WAIT;
  const isDone = async (): Promise<boolean> =>
    (await removeCompared(cluster, open, ({ hasMajority }) => hasMajority)) || performance.now() > end;
  await until(isDone, 'the logs are read');
  return open.size === 0 && cluster.hasComparedState;
}

type Counts = (report: StoredReport) => boolean;

async function compareAfterRestart(cluster: ChaosCluster, bound: number): Promise<void> {
  const open = new Map(await takeBaseline(cluster));
  await cluster.restartAll();
  const isDone = (): Promise<boolean> => removeCompared(cluster, open, ({ state }) => state === 'majority');
  const what = (): string =>
    'the replicas of each group have compared their state. Missing: ' +
    [...open].map(([{ group, nodes }, index]) => `${group} on ${nodes.join(' ')} after entry ${index}`).join(', ');
  await until(isDone, what, bound);
}

/** Removes the groups in which every node has applied a report after the baseline. Returns whether none is left. */
async function removeCompared(
  cluster: ChaosCluster,
  open: Map<ShardLocation, number>,
  counts: Counts,
): Promise<boolean> {
  cluster.check();
  const logs = new Map<string, StoredReport[]>();
  const applied = new Map<ShardLocation, number>();
  // An entry that was applied before the log is read is committed, so every node has applied that same entry.
  for (const shard of open.keys()) applied.set(shard, Math.min(...(await appliedIndexes(cluster, shard))));
  for (const [location, baseline] of open) {
    const last = applied.get(location) ?? 0;
    const id = location.nodes.at(-1);
    if (id === undefined || last <= baseline) continue;
    const reports = logs.get(id) ?? (await cluster.readReports(id));
    logs.set(id, reports);
    const later = reports.filter((each) => each.group === location.group && each.mark > baseline && each.index <= last);
    if (later.some(counts)) open.delete(location);
  }
  cluster.checkNoDivergence();
  return open.size === 0;
}

/**
 * The applied index of each node of the group, or 0 if it does not respond.
 * @throws if a node's status reports a divergence.
 */
function appliedIndexes(cluster: ChaosCluster, { group, nodes }: ShardLocation): Promise<number[]> {
  return Promise.all(
    nodes.map(async (id) => {
      const status = await cluster.status(id, group);
      if (status?.divergence !== undefined)
        throw new Error(`${id} reports that replicas differ: ${status.divergence.message}`);
      return status?.appliedIndex ?? 0;
    }),
  );
}

import type { Clock, RaftHost } from '@lolraft/raft-core';
import { BUILD_VERSIONS, waitFor } from '@lolraft/raft-core/internal';
import { isRefusedBlank } from '@lolraft/raft-client/internal';
import type { AppWithHooks } from '../backup/app-hooks.js';
import type { ShardApp } from '../group/shard-app.js';
import { type HostQuota, type HostReport, type ReplicaReport, replicaReport, type ReplicaProblem } from './reports.js';
import type { ShardSizes } from './shard-sizes.js';
import { collectProblems } from './replica-problems.js';

/** How many replicas are reported in one turn of the event loop. */
const SLICE = 256;

export interface ReportSources {
  readonly host: RaftHost;
  readonly clock: Clock;
  /** The app of a group. Undefined for the directory. */
  readonly appOf: (group: string) => ShardApp | undefined;
  readonly hooks: Pick<AppWithHooks, 'describeBuild' | 'describeLog'>;
  readonly sizes: ShardSizes;
  readonly quota: HostQuota | undefined;
  readonly problem: string | undefined;
  readonly mapId: string | undefined;
  readonly isExcluded: boolean;
}

/** Builds the report from local state only, so that no group at rest is woken. */
export async function hostReport(sources: ReportSources): Promise<HostReport> {
  const { host, clock, appOf, hooks, sizes, quota, problem, mapId, isExcluded } = sources;
  const replicas: ReplicaReport[] = [];
  const replicaProblems: ReplicaProblem[] = [];
  const { problems: failedChecks = [] } = host.condition();
  for (const group of [...host.groups.values()]) {
    const status = group.status();
    const report = replicaReport(status);
    // A blank replica that was refused is no problem, because the host renews it by itself.
    if (!isRefusedBlank(group)) collectProblems(replicaProblems, host.id, { ...status, problems: failedChecks });
    const app = appOf(group.id);
    const bytes = app === undefined ? report.bytes : sizes.of(app, report.appliedIndex);
    const lastIndex = group.isBlank ? 0 : report.lastIndex;
    const [standing, log] = [app?.holdings.standing(), hooks.describeLog?.(group.id)];
    replicas.push({ ...report, lastIndex, bytes, calls: app?.calls.count ?? 0, standing, log });
    if (replicas.length % SLICE === 0) await waitFor(clock, 0);
  }
  const { id, storeId: store, address, diskFull: isDiskFull } = host;
  const { backup, date } = host.condition();
  return {
    id,
    store,
    address,
    versions: BUILD_VERSIONS,
    app: hooks.describeBuild?.(),
    problem,
    mapId,
    isExcluded,
    isDiskFull,
    quota,
    failedChecks,
    replicas,
    replicaProblems,
    backup,
    date,
  };
}

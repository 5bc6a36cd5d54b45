// What a host knows of its declared app, from all its groups.
import type { AppStatus, DeclaredApp } from '@lolraft/app';
import {
  type AppReport,
  combineReports,
  combineStatus,
  hashEncoded,
  type ShardReplica,
  versionOf,
} from '@lolraft/app/internal';
import type { AppBuild } from '../survey/reports.js';

/** The replicas that have a state, by group. A new group has none until its first piece, which is no problem. */
export type Shards = readonly (readonly [group: string, shard: ShardReplica])[];

function emptyStatus({ name, version }: DeclaredApp): AppStatus {
  return { name, version, upgradeError: undefined, timers: 0, effects: 0, failures: 0 };
}

export function statusOf(app: DeclaredApp, shards: Shards): AppStatus {
  const statuses = shards.map(([, { replica }]) => replica.requests.status());
  return statuses.length === 0 ? emptyStatus(app) : statuses.reduce(combineStatus);
}

/**
 * A host is ready only if its build fits all its groups. So a migration that fails in one of them halts the rollout.
 * @param settled the groups that count for readiness. A replica that arrives replays old states, which fit no build.
 */
export function reportOf(app: DeclaredApp, shards: Shards, settled: readonly string[] | undefined): AppReport {
  const reports = shards.map(([group, { replica }]) => ({ group, ...replica.report() }));
  const unfit = reports.filter(
    ({ group, buildProblem }) => buildProblem !== undefined && (settled?.includes(group) ?? true),
  );
  const worst = unfit.find(({ isMigrating }) => isMigrating !== true) ?? unfit[0];
  return {
    ...combineReports(reports.length === 0 ? [{ ...emptyStatus(app), tasks: [], members: {} }] : reports),
    ...(worst && { buildProblem: `group ${worst.group}: ${worst.buildProblem}` }),
    ...(worst?.isMigrating && { isMigrating: true }),
  };
}

export function buildOf(app: DeclaredApp): Omit<AppBuild, 'obstacles'> {
  const { manifest, keepsCalls } = versionOf(app);
  const id = String(hashEncoded(JSON.stringify([manifest, Object.keys(app.queries).sort()]), 0));
  return { id, version: app.version, endsCalls: keepsCalls !== true };
}

/** See `AppBuild.obstacles`. The backup of all shards takes snapshots, so any group's obstacle must delay it. */
export function obstaclesOf(shards: Shards): string[] {
  return [...new Set(shards.flatMap(([, { replica }]) => replica.switchObstacles()))];
}

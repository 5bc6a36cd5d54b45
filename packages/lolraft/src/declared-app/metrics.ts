import type { DeclaredApp } from '@lolraft/app';
import { limitStatuses, type LocalReport } from '@lolraft/app/internal';
import type { MetricSource, ValueDescription, ValueSeries } from '@lolraft/raft-metrics';
import type { LocalApp } from './local-app.js';

interface Values {
  readonly app: DeclaredApp;
  readonly report: LocalReport;
}

interface AppMetric
  extends Pick<ValueDescription, 'name' | 'help'>,
    Partial<Pick<ValueDescription, 'type' | 'labels'>> {
  readonly unit?: string;
  readonly read: (values: Values) => number | ValueSeries[];
}

function byName<Row extends { readonly kind: string; readonly name: string }>(
  rows: readonly Row[],
  valueOf: (row: Row) => number,
): ValueSeries[] {
  return rows.map((row) => ({ labels: { kind: row.kind, name: row.name }, value: valueOf(row) }));
}

const METRICS: readonly AppMetric[] = [
  {
    name: 'lol_app_info',
    help: "Always 1. The labels have the name of the app, and the version of this node's code.",
    labels: ['name', 'version'],
    read: ({ app }) => [{ labels: { name: app.name, version: String(app.version) }, value: 1 }],
  },
  { name: 'lol_app_version', help: 'The version of the app that is in force.', read: ({ report }) => report.version },
  {
    name: 'lol_app_migrations',
    help: 'Applied migrations of the app. Its version does not change with a deploy.',
    read: ({ report }) => report.migrations?.length ?? 0,
  },
  {
    name: 'lol_app_migrations_pending',
    help: "Named migrations of this node's code that are not applied. A failed one stays pending.",
    read: ({ report }) => report.build?.pending ?? 0,
  },
  {
    name: 'lol_app_upgrade_failed',
    help: "1 if the last migration has failed, or if a member's migrations conflict with the applied ones.",
    read: ({ report }) => Number(report.upgradeError !== undefined),
  },
  { name: 'lol_app_timers', help: 'Timers that have not fired.', read: ({ report }) => report.timers },
  { name: 'lol_app_effects', help: 'Effects that are not done.', read: ({ report }) => report.effects },
  {
    name: 'lol_app_failures',
    help: 'Timers, effects and cron runs that have failed for good.',
    read: ({ report }) => report.failures,
  },
  {
    name: 'lol_app_calls_total',
    help: 'Calls of the kind command, query or timer, and attempts of an effect or cron job. One node counts each.',
    type: 'counter',
    labels: ['kind', 'name'],
    read: ({ report }) => byName(report.calls, (row) => row.calls),
  },
  {
    name: 'lol_app_call_failures_total',
    help: 'Those calls and attempts that have failed, including refusals by an AppError or a schema.',
    type: 'counter',
    labels: ['kind', 'name'],
    read: ({ report }) => byName(report.calls, (row) => row.failures),
  },
  {
    name: 'lol_app_tasks_pending',
    help: 'Tasks of the kind timer, effect or cron that wait or run.',
    labels: ['kind', 'name'],
    read: ({ report }) => byName(report.tasks, (row) => row.pending),
  },
  {
    name: 'lol_app_tasks_failed',
    help: 'Tasks that have failed for good.',
    labels: ['kind', 'name'],
    read: ({ report }) => byName(report.tasks, (row) => row.failed),
  },
  {
    name: 'lol_app_task_lag_seconds',
    help: 'For how long the oldest due task has been due; 0 if none is.',
    unit: 'seconds',
    labels: ['kind', 'name'],
    read: ({ report }) => byName(report.tasks, (row) => row.lag / 1_000),
  },
  {
    name: 'lol_app_idempotency_bytes',
    help: 'The results of idempotency keys in the fullest group, as idempotency.maxBytes counts them.',
    unit: 'bytes',
    read: ({ report }) => report.idempotencyBytes ?? 0,
  },
  {
    name: 'lol_app_memory_bytes',
    help: 'An estimate of the heap that rows, fields, tasks and idempotency keys take on this node.',
    unit: 'bytes',
    read: ({ report }) => report.memory?.used ?? 0,
  },
  {
    name: 'lol_app_memory_limit_bytes',
    help: 'What they can safely take. From there on, the app refuses to grow.',
    unit: 'bytes',
    read: ({ report }) => report.memory?.limit ?? [],
  },
  {
    name: 'lol_app_limit_used_ratio',
    help: 'The used part of each limit that an app reaches by growing. A node warns from 0.8 on.',
    labels: ['limit'],
    read: ({ report }) =>
      limitStatuses(report).map(({ name, used, limit }) => ({ labels: { limit: name }, value: used / limit })),
  },
  {
    name: 'lol_app_clock_wrong',
    help: '1 if the clock of this node disagrees with the majority, or if no majority of the clocks agrees.',
    read: ({ report }) => Number(report.clockProblem !== undefined),
  },
];

/** The metrics of a declared app, as far as this node has applied its log. */
export function appMetrics(app: DeclaredApp, local: LocalApp): MetricSource {
  const described = METRICS.map(({ name, help, type = 'gauge', unit, labels = [], read }) => {
    const metric: ValueDescription = { type, name, help, unit, labels };
    return { metric, read };
  });
  return {
    metrics: described.map(({ metric }) => metric),
    read: () => {
      const values = { app, report: local.localReport() };
      return described.map(({ metric, read }) => {
        const value = read(values);
        return { type: metric.type, metric, series: typeof value === 'number' ? [{ labels: {}, value }] : value };
      });
    },
  };
}

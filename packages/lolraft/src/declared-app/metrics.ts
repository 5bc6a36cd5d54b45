import type { AppStatus } from '@lolraft/app';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';

const GAUGES: readonly [name: string, help: string, read: (status: AppStatus) => number][] = [
  ['lol_app_version', 'The version of the app that is in force.', ({ version }) => version],
  [
    'lol_app_upgrade_failed',
    '1 if the last migration has failed.',
    (status) => Number(status.upgradeError !== undefined),
  ],
  ['lol_app_timers', 'Timers that have not fired.', ({ timers }) => timers],
  ['lol_app_effects', 'Effects that are not done.', ({ effects }) => effects],
  ['lol_app_failures', 'Timers, effects and cron runs that have failed for good.', ({ failures }) => failures],
];

/** The status of a declared app as gauges, as far as this node has applied its log. */
export function appMetrics(statusOf: () => AppStatus): MetricSource {
  const gauges = GAUGES.map(([name, help, read]) => {
    const metric: ValueDescription = { type: 'gauge', name, help, unit: undefined, labels: [] };
    return { metric, read };
  });
  return {
    metrics: gauges.map(({ metric }) => metric),
    read: () => {
      const status = statusOf();
      return gauges.map(({ metric, read }) => ({
        type: 'gauge',
        metric,
        series: [{ labels: {}, value: read(status) }],
      }));
    },
  };
}

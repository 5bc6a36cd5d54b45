import type { Composition } from '@lolraft/cli/serve';
import { availableBytes, isFull, quotaProblem, type QuotaUse } from '../machine/quota-use.js';

type MetricSource = ReturnType<NonNullable<Composition['metrics']>>[number];

export interface QuotaGauge {
  readonly name: string;
  readonly help: string;
  readonly value: (use: QuotaUse) => number;
}

export const QUOTA_GAUGES: readonly QuotaGauge[] = [
  { name: 'lol_kvs_quota_bytes', help: 'The quota of this node.', value: ({ quota }) => quota },
  { name: 'lol_kvs_quota_used_bytes', help: 'Bytes of keys, values, leases and history.', value: ({ used }) => used },
  {
    name: 'lol_kvs_quota_available_bytes',
    help: 'Bytes available for puts, including history that would be compacted for them.',
    value: availableBytes,
  },
  { name: 'lol_kvs_quota_full', help: '1 while the store is full, else 0.', value: (use) => Number(isFull(use)) },
];

export function quotaMetrics(gauges: readonly QuotaGauge[], use: () => QuotaUse): MetricSource {
  const described = gauges.map(({ name, help, value }) => {
    const unit = name.endsWith('_bytes') ? 'bytes' : undefined;
    return { value, metric: { type: 'gauge', name, help, unit, labels: [] } as const };
  });
  return {
    metrics: described.map(({ metric }) => metric),
    read() {
      const now = use();
      return described.map(({ metric, value }) => ({
        type: 'gauge',
        metric,
        series: [{ labels: {}, value: value(now) }],
      }));
    },
  };
}

/** How a node shows the use of its quota: in its status, its health and its metrics. */
export function quotaReport(use: () => QuotaUse): Pick<Composition, 'notes' | 'metrics'> {
  return {
    notes: [
      {
        name: 'quota',
        kind: 'quota',
        get severity() {
          return isFull(use()) ? 'error' : 'warning';
        },
        problem: () => quotaProblem(use()),
      },
    ],
    metrics: () => [quotaMetrics(QUOTA_GAUGES, use)],
  };
}

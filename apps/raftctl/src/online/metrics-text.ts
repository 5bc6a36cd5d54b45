import type { HistogramFamily, HistogramSeries, MetricFamily, MetricsSample } from '@lolraft/raft-metrics/client';

/** The previous sample, from which rates are computed. */
export type PreviousSample = Pick<MetricsSample, 'elapsed' | 'families'>;

export const METRICS_HEADER = ['NODE', 'NAME', 'LABELS', 'VALUE'];
/** The header of the extra column of --watch. */
export const RATE_HEADER = 'PER SECOND';

const DIGITS = 6;

function formatNumber(value: number): string {
  return String(Number.isInteger(value) ? value : Number(value.toPrecision(DIGITS)));
}

const total = (counts: readonly number[]): number => counts.reduce((all, one) => all + one, 0);

function labelsText(labels: Readonly<Record<string, string>>): string {
  return Object.entries(labels)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}

/** The upper bound of the bucket that contains the quantile. */
function quantileBound({ metric: { buckets } }: HistogramFamily, counts: readonly number[], quantile: number): string {
  const wanted = total(counts) * quantile;
  let below = 0;
  const at = counts.findIndex((count) => (below += count) >= wanted);
  const bound = buckets[at];
  return bound === undefined ? `> ${buckets.at(-1) ?? 0}` : `<= ${bound}`;
}

function histogramText(family: HistogramFamily, { counts, sum }: HistogramSeries): string {
  const count = total(counts);
  if (count === 0) return '0';
  const [p50, p99] = [0.5, 0.99].map((quantile) => quantileBound(family, counts, quantile));
  return `${count}, mean ${formatNumber(sum / count)}, 50% ${p50}, 99% ${p99}`;
}

/** The values of counters and the counts of histograms, by series. */
function cumulativeValues(families: readonly MetricFamily[]): ReadonlyMap<string, number> {
  const values = new Map<string, number>();
  for (const family of families) {
    const keyOf = ({ labels }: { readonly labels: Readonly<Record<string, string>> }): string =>
      JSON.stringify([family.metric.name, labels]);
    if (family.type === 'counter') for (const one of family.series) values.set(keyOf(one), one.value);
    if (family.type === 'histogram') for (const one of family.series) values.set(keyOf(one), total(one.counts));
  }
  return values;
}

/**
 * One row for each series.
 * @param earlier If set, each row ends with the rate per second since that sample.
 */
export function metricRows({ node, elapsed, families }: MetricsSample, earlier?: PreviousSample): string[][] {
  const [now, before] = [cumulativeValues(families), cumulativeValues(earlier?.families ?? [])];
  const seconds = (elapsed - (earlier?.elapsed ?? elapsed)) / 1_000;
  const rateOf = (name: string, labels: Readonly<Record<string, string>>): string[] => {
    if (earlier === undefined) return [];
    const key = JSON.stringify([name, labels]);
    const [from, to] = [before.get(key), now.get(key)];
    return [
      from === undefined || to === undefined || to < from || seconds <= 0 ? '' : formatNumber((to - from) / seconds),
    ];
  };
  return families.flatMap((family) => {
    const { name } = family.metric;
    if (family.type === 'histogram')
      return family.series.map((one) => [
        ...[node, name, labelsText(one.labels), histogramText(family, one)],
        ...rateOf(name, one.labels),
      ]);
    return family.series.map(({ labels, value }) => [
      ...[node, name, labelsText(labels), formatNumber(value)],
      ...rateOf(name, labels),
    ]);
  });
}

/** The sample as --json prints it. */
export function plainSample({ node, elapsed, families }: MetricsSample): object {
  return {
    node,
    elapsed,
    metrics: families.map((family) => {
      const { name, type, unit, help } = family.metric;
      if (family.type !== 'histogram') return { name, type, unit, help, series: family.series };
      const series = family.series.map(({ labels, sum, counts }) => ({ labels, count: total(counts), sum, counts }));
      return { name, type, unit, help, bounds: family.metric.buckets, series };
    }),
  };
}

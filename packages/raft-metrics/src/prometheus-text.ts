import { cumulative } from './bucket-counts.js';
import type { MetricFamily, MetricSource } from './family.js';

type LabelValues = Readonly<Record<string, string | number | undefined>>;

/**
 * The present metrics in the text format of Prometheus, version 0.0.4. It needs no client library, which with its
 * dependencies is too large for the default install of `lolraft`.
 */
export function prometheusText(source: MetricSource): string {
  return source
    .read()
    .flatMap((family) => {
      const { name, help } = family.metric;
      return [`# HELP ${name} ${escaped(help)}\n`, `# TYPE ${name} ${family.type}\n`, ...samplesOf(family)];
    })
    .join('');
}

function samplesOf(family: MetricFamily): string[] {
  const { name } = family.metric;
  if (family.type !== 'histogram') return family.series.map(({ labels, value }) => sample(name, labels, value));
  return family.series.flatMap(({ labels, sum, counts }) => {
    const buckets = [...cumulative(family.metric.buckets, counts)];
    return [
      ...buckets.map(({ le, count }) => sample(`${name}_bucket`, { le, ...labels }, count)),
      sample(`${name}_sum`, labels, sum),
      sample(`${name}_count`, labels, buckets.at(-1)?.count ?? 0),
    ];
  });
}

function sample(name: string, labels: LabelValues, value: number): string {
  const pairs = Object.entries(labels).map(([key, text]) => `${key}="${escaped(String(text)).replaceAll('"', '\\"')}"`);
  const number = value === Infinity ? '+Inf' : value === -Infinity ? '-Inf' : String(value);
  return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${number}\n`;
}

function escaped(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
}

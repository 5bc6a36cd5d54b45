import { decodeMessage } from '@lolraft/proto-kit';
import { ProtocolError } from '@lolraft/raft-core';
import type {
  HistogramDescription,
  HistogramSeries,
  MetricDescription,
  MetricFamily,
  ValueDescription,
  ValueSeries,
} from '../family.js';
import type { Labels } from '../series.js';
import { proto } from './generated.js';

/** A node's metrics at one moment. */
export interface MetricsSample {
  /** Id of the node. */
  readonly node: string;
  /** Monotonic milliseconds since the node began counting. A lower value than before means that it has restarted. */
  readonly elapsed: number;
  /** All requested metrics, including those without a series yet. */
  readonly catalogue: readonly MetricDescription[];
  /** The metrics that have a series, in catalogue order. */
  readonly families: readonly MetricFamily[];
}

/** Decodes the samples of one response or stream. The first sample carries the catalogue. */
export class SampleDecoder {
  #catalogue: ReadonlyMap<string, MetricDescription | 'unknown'> | undefined;
  #known: readonly MetricDescription[] = [];

  /** @throws {ProtocolError} if the bytes are not a sample, or do not match the catalogue. */
  decode(bytes: Uint8Array): MetricsSample {
    const { node, elapsed, catalogue, families } = decodeMessage('a sample of metrics', proto.Sample, bytes);
    if (this.#catalogue === undefined || catalogue.length > 0) this.#learn(catalogue);
    const decoded: MetricFamily[] = [];
    for (const { name, series } of families) {
      const metric = this.#catalogue?.get(name ?? '');
      if (metric === undefined) throw new ProtocolError(`metric ${String(name)} is not in the catalogue`);
      // Skip metric types that this build does not know.
      if (metric !== 'unknown') decoded.push(familyOf(metric, series ?? []));
    }
    return { node, elapsed, catalogue: this.#known, families: decoded };
  }

  #learn(catalogue: readonly proto.Metric.$Properties[]): void {
    this.#catalogue = new Map(catalogue.map((metric) => [metric.name ?? '', describe(metric)]));
    this.#known = [...this.#catalogue.values()].filter((metric) => metric !== 'unknown');
  }
}

function describe({ name, type, unit, help, labels, bounds }: proto.Metric.$Properties): MetricDescription | 'unknown' {
  const known = { name: name ?? '', help: help ?? '', labels: labels ?? [], unit: unit ? unit : undefined };
  switch (type) {
    case proto.Type.COUNTER:
      return { ...known, type: 'counter' };
    case proto.Type.GAUGE:
      return { ...known, type: 'gauge' };
    case proto.Type.HISTOGRAM:
      return { ...known, type: 'histogram', buckets: bounds ?? [] };
    default:
      return 'unknown';
  }
}

type Series = proto.Series.$Properties;

function familyOf(metric: MetricDescription, series: readonly Series[]): MetricFamily {
  if (metric.type === 'histogram')
    return { type: metric.type, metric, series: series.map((each) => histogramOf(metric, each)) };
  return { type: metric.type, metric, series: series.map((each) => valueOf(metric, each)) };
}

function valueOf(metric: ValueDescription, series: Series): ValueSeries {
  const value = metric.type === 'counter' ? series.counter : series.gauge;
  if (typeof value !== 'number') throw new ProtocolError(`a series of ${metric.name} has no ${metric.type}`);
  return { labels: labelsOf(metric, series), value };
}

function histogramOf(metric: HistogramDescription, series: Series): HistogramSeries {
  const { sum, buckets } = series.histogram ?? {};
  if (buckets?.length !== metric.buckets.length + 1)
    throw new ProtocolError(`a series of ${metric.name} does not have its ${metric.buckets.length + 1} buckets`);
  return { labels: labelsOf(metric, series), sum: sum ?? 0, counts: buckets };
}

function labelsOf({ name, labels }: MetricDescription, { labels: values = [] }: Series): Labels {
  if (values?.length !== labels.length)
    throw new ProtocolError(`a series of ${name} does not have its ${labels.length} labels`);
  return Object.fromEntries(labels.map((label, at) => [label, values[at] ?? '']));
}

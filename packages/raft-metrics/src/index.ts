// Collects the metrics of a host, and formats them for Prometheus.
export { CountedMetrics } from './counted-metrics.js';
export { HostMetrics } from './host-metrics.js';
export { prometheusText } from './prometheus-text.js';

// Metric definitions.
export { METRICS, ALL_METRICS } from './definition/metrics.js';
export type {
  CounterDefinition,
  GaugeDefinition,
  HistogramDefinition,
  LabelName,
  MetricDefinition,
  Unit,
} from './definition/metric.js';

// Collected values.
export type {
  MetricSource,
  HistogramDescription,
  HistogramFamily,
  HistogramSeries,
  MetricDescription,
  MetricFamily,
  ValueDescription,
  ValueFamily,
  ValueSeries,
} from './family.js';
export { BucketCounts } from './bucket-counts.js';
export type { Distribution } from './recorder.js';
export type { Sample, Samples } from './sample.js';
export type { Labels } from './series.js';

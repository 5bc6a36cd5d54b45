// Reads or watches the metrics of a node.
export {
  readMetrics,
  watchMetrics,
  type MetricsCallOptions,
  type ReadMetricsOptions,
  type ServiceCaller,
  type WatchMetricsOptions,
} from './metrics-calls.js';

// The samples that these calls return.
export type { MetricsSample } from '../protocol/sample-decoder.js';
export type {
  HistogramDescription,
  HistogramFamily,
  HistogramSeries,
  MetricDescription,
  MetricFamily,
  ValueDescription,
  ValueFamily,
  ValueSeries,
} from '../family.js';

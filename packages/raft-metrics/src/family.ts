import type { Labels } from './series.js';

interface Description {
  readonly name: string;
  readonly unit: string | undefined;
  readonly help: string;
  readonly labels: readonly string[];
}

/** Describes a counter or gauge of any build or app. `CounterDefinition` and `GaugeDefinition` satisfy it. */
export interface ValueDescription extends Description {
  readonly type: 'counter' | 'gauge';
}

/** Describes a histogram of any build or app. `HistogramDefinition` satisfies it. */
export interface HistogramDescription extends Description {
  readonly type: 'histogram';
  /** Inclusive upper bounds in ascending order, without the final `+Inf`. */
  readonly buckets: readonly number[];
}

export type MetricDescription = ValueDescription | HistogramDescription;

/** One series of a counter or gauge. */
export interface ValueSeries {
  readonly labels: Labels;
  readonly value: number;
}

/** One series of a histogram. */
export interface HistogramSeries {
  readonly labels: Labels;
  readonly sum: number;
  /** Non-cumulative counts. There is one more count than bounds. */
  readonly counts: readonly number[];
}

export interface ValueFamily {
  readonly type: 'counter' | 'gauge';
  readonly metric: ValueDescription;
  readonly series: readonly ValueSeries[];
}

export interface HistogramFamily {
  readonly type: 'histogram';
  readonly metric: HistogramDescription;
  readonly series: readonly HistogramSeries[];
}

/** A metric with all its series at one moment. */
export type MetricFamily = ValueFamily | HistogramFamily;

/** Supplies exporters with the metrics of a host or an app. */
export interface MetricSource {
  /** All metrics, in export order. Never changes. */
  readonly metrics: readonly MetricDescription[];
  /** The current values. A metric without series may be omitted. Counters are integers from 0 to 2^53 - 1. */
  read(): readonly MetricFamily[];
  /** Resets the counts of a metric, for exporters that support it. Without this method, a reset has no effect. */
  reset?(name: string): void;
}

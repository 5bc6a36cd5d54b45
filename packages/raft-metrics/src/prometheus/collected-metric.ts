import type { MetricDescription } from '../family.js';
import type { Labels } from '../series.js';

/** One line of a scrape. */
export interface ScrapedValue {
  readonly labels: Labels | Readonly<Record<string, string | number>>;
  readonly value: number;
  /** Set if the line's name has a suffix: `_bucket`, `_sum` or `_count`. */
  readonly metricName?: string;
}

/**
 * The minimal metric that a Prometheus client's registry accepts. Unlike the client's own classes, it computes its
 * values at scrape time, and a histogram does not hash its labels for each observation.
 */
export class CollectedMetric {
  /** Mutable, because an OpenMetrics registry strips `_total` from the names of counters. */
  name: string;
  readonly help: string;
  readonly type: MetricDescription['type'];
  /** How an `AggregatorRegistry` combines the same series from several workers of Node's `cluster` module. */
  readonly aggregator = 'sum';
  readonly #values: () => readonly ScrapedValue[];
  readonly #reset: () => void;

  constructor({ name, help, type }: MetricDescription, values: () => readonly ScrapedValue[], reset: () => void) {
    this.name = name;
    this.help = help;
    this.type = type;
    this.#values = values;
    this.#reset = reset;
  }

  async get(): Promise<unknown> {
    const { name, help, type, aggregator } = this;
    return { name, help, type, aggregator, values: this.#values() };
  }

  /** Resets a counter or histogram. Has no effect on a gauge. */
  reset(): void {
    this.#reset();
  }
}

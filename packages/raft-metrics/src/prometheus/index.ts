import type { RaftHost } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { cumulative } from '../bucket-counts.js';
import { CountedMetrics } from '../counted-metrics.js';
import type { HistogramFamily, MetricDescription, MetricFamily, MetricSource } from '../family.js';
import { CollectedMetric, type ScrapedValue } from './collected-metric.js';

/** A `Registry` of `@prometheus-io/client` or `prom-client`. The type names neither, so that one of them suffices. */
interface AnyRegistry {
  registerMetric(metric: object): void;
  removeSingleMetric(name: string): void;
  getSingleMetric(name: string): unknown;
}

export interface PrometheusOptions {
  /** Where the metrics go. One registry has the metrics of one host; `Registry.merge` joins several. */
  readonly registry: AnyRegistry;
}

/** The metrics of one host, or of an app, in the registry of a Prometheus client, from `attach` until `detach`. */
export class PrometheusMetrics implements Disposable {
  readonly #registry: AnyRegistry;
  readonly #source: MetricSource;
  /** Set if this instance created the source, and must dispose of it. */
  readonly #own: CountedMetrics | undefined;
  readonly #registered = new Map<string, CollectedMetric>();
  /** The values of one scrape, by name. A registry requests all its metrics synchronously. */
  #families: ReadonlyMap<string, MetricFamily> | undefined;

  private constructor(source: RaftHost | MetricSource, registry: AnyRegistry) {
    this.#registry = registry;
    if ('read' in source) {
      this.#source = source;
    } else {
      this.#own = new CountedMetrics(source);
      this.#source = this.#own;
    }
  }

  /**
   * Registers every metric. The host may be closed before `detach`, and then has no series.
   * @param source a host to count from now on, or a shared source, which keeps counting after `detach`.
   * @throws {Error} if the registry already has one of the names. Nothing is registered then.
   */
  static attach(source: RaftHost | MetricSource, options: PrometheusOptions): PrometheusMetrics {
    warnOfUnknownOptions('PrometheusMetrics.attach', options, { registry: true });
    const { registry } = options;
    const attached = new PrometheusMetrics(source, registry);
    try {
      for (const metric of attached.#source.metrics) attached.#register(metric);
    } catch (error) {
      attached.detach();
      throw error;
    }
    return attached;
  }

  #register(metric: MetricDescription): void {
    const { name } = metric;
    const collected = new CollectedMetric(
      metric,
      () => valuesOf(this.#read().get(name)),
      () => {
        this.#source.reset?.(name);
        this.#families = undefined;
      },
    );
    this.#registry.registerMetric(collected);
    this.#registered.set(name, collected);
  }

  #read(): ReadonlyMap<string, MetricFamily> {
    if (this.#families === undefined) {
      this.#families = new Map(this.#source.read().map((family) => [family.metric.name, family]));
      queueMicrotask(() => {
        this.#families = undefined;
      });
    }
    return this.#families;
  }

  /** Unregisters the metrics, and stops counting unless the source is shared. Idempotent. */
  detach(): void {
    this.#own?.[Symbol.dispose]();
    for (const [name, collected] of this.#registered)
      if (this.#registry.getSingleMetric(name) === collected) this.#registry.removeSingleMetric(name);
    this.#registered.clear();
  }

  [Symbol.dispose](): void {
    this.detach();
  }
}

function valuesOf(family: MetricFamily | undefined): readonly ScrapedValue[] {
  if (family === undefined) return [];
  return family.type === 'histogram' ? histogram(family) : family.series;
}

function histogram({ metric: { name, buckets }, series }: HistogramFamily): ScrapedValue[] {
  const values: ScrapedValue[] = [];
  for (const { labels, sum, counts } of series) {
    let total = 0;
    for (const { le, count } of cumulative(buckets, counts)) {
      values.push({ metricName: `${name}_bucket`, labels: { le, ...labels }, value: count });
      total = count;
    }
    values.push({ metricName: `${name}_sum`, labels, value: sum });
    values.push({ metricName: `${name}_count`, labels, value: total });
  }
  return values;
}

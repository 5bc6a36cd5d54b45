import type { BatchObservableCallback, Histogram, Meter, Observable } from '@opentelemetry/api';
import type { RaftHost } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { ALL_METRICS } from '../definition/metrics.js';
import type { CounterDefinition, GaugeDefinition, HistogramDefinition } from '../definition/metric.js';
import { HostMetrics } from '../host-metrics.js';
import type { Distribution } from '../recorder.js';
import type { Labels } from '../series.js';
import { nameOf, unitOf } from './names.js';

export interface OpenTelemetryOptions {
  /** A meter from the application's own provider. */
  readonly meter: Meter;
  /** Labels added to every value. They distinguish hosts in one process, which share the meter's instruments. */
  readonly attributes?: Labels;
}

/**
 * Exports the metrics of one host through an OpenTelemetry meter, from `attach` until `detach`. Counters and gauges
 * are observed when the application's reader collects. Durations and sizes are recorded as they occur.
 */
export class OpenTelemetryMetrics implements Disposable {
  readonly #meter: Meter;
  readonly #attributes: Labels;
  readonly #metrics: HostMetrics<Distribution>;
  readonly #observables = new Map<Observable, CounterDefinition | GaugeDefinition>();
  readonly #histograms = new Map<string, Histogram>();
  readonly #observe: BatchObservableCallback = (result) => {
    const samples = this.#metrics.collect();
    for (const [observable, metric] of this.#observables)
      for (const { labels, value } of samples.of(metric))
        result.observe(observable, value, { ...this.#attributes, ...labels });
  };

  private constructor(host: RaftHost, meter: Meter, attributes: Labels) {
    this.#meter = meter;
    this.#attributes = attributes;
    for (const metric of ALL_METRICS) this.#create(metric);
    this.#metrics = new HostMetrics(host, (metric, labels) => this.#recording(metric, labels));
    meter.addBatchObservableCallback(this.#observe, [...this.#observables.keys()]);
  }

  /** Starts counting. The host may be closed before `detach`, and then has no values to observe. */
  static attach(host: RaftHost, options: OpenTelemetryOptions): OpenTelemetryMetrics {
    warnOfUnknownOptions('OpenTelemetryMetrics.attach', options, { meter: true, attributes: true });
    const { meter, attributes = {} } = options;
    return new OpenTelemetryMetrics(host, meter, attributes);
  }

  #create(metric: (typeof ALL_METRICS)[number]): void {
    const meter = this.#meter;
    const name = nameOf(metric);
    const options = { description: metric.help, unit: unitOf(metric) };
    switch (metric.type) {
      case 'counter':
        this.#observables.set(meter.createObservableCounter(name, options), metric);
        break;
      case 'gauge':
        this.#observables.set(meter.createObservableGauge(name, options), metric);
        break;
      case 'histogram': {
        const advice = { explicitBucketBoundaries: [...metric.buckets] };
        this.#histograms.set(metric.name, meter.createHistogram(name, { ...options, advice }));
        break;
      }
    }
  }

  #recording({ name }: HistogramDefinition, labels: Labels): Distribution {
    const histogram = this.#histograms.get(name);
    const attributes = { ...this.#attributes, ...labels };
    return { observe: (value) => histogram?.record(value, attributes) };
  }

  /** Stops observing and recording. The application's reader may keep exporting earlier values. Idempotent. */
  detach(): void {
    this.#metrics[Symbol.dispose]();
    this.#meter.removeBatchObservableCallback(this.#observe, [...this.#observables.keys()]);
  }

  [Symbol.dispose](): void {
    this.detach();
  }
}

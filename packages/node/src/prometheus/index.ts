import type { Route } from '../http/route.js';
import type { RaftHost } from '@lolraft/raft-core';
import type { MetricSource } from '@lolraft/raft-metrics';
import { PrometheusMetrics } from '@lolraft/raft-metrics/prometheus';
import { collectDefaultMetrics, Registry } from '@prometheus-io/client';

/** `/metrics` for Prometheus. Has process metrics from the start, and host metrics once a host is attached. */
export class MetricsPage implements Disposable {
  /** An app may add metrics of its own. */
  readonly registry = new Registry();
  readonly #attached: PrometheusMetrics[] = [];

  constructor() {
    collectDefaultMetrics({ register: this.registry });
  }

  /** @param source A host, or a source of host or app metrics that other exporters may share. */
  attach(source: RaftHost | MetricSource): void {
    this.#attached.push(PrometheusMetrics.attach(source, { registry: this.registry }));
  }

  get route(): Route {
    return {
      method: 'GET',
      path: '/metrics',
      handle: async () => ({
        status: 200,
        type: this.registry.contentType,
        body: await this.registry.metrics(),
      }),
    };
  }

  [Symbol.dispose](): void {
    for (const attached of this.#attached) attached.detach();
    this.registry.clear();
  }
}

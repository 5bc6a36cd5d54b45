import type { MountedService, RaftHost } from '@lolraft/raft-core';
import { CountedMetrics, type MetricSource } from '@lolraft/raft-metrics';
import { MetricsService } from '@lolraft/raft-metrics/service';

/** A node's metrics, collected once for both HTTP and the metrics service on the node's transport. */
export class NodeMetrics implements Disposable {
  #counted: CountedMetrics | undefined;
  #app: readonly MetricSource[] = [];

  /** Starts collecting. @param app The app's additional metrics. */
  mount(host: RaftHost, app: readonly MetricSource[]): MountedService {
    const metrics = new CountedMetrics(host);
    this.#counted = metrics;
    this.#app = app;
    return new MetricsService(host, { metrics, sources: app }).mounted;
  }

  /** The host's metrics, then the app's. Empty before `mount`. */
  get sources(): readonly MetricSource[] {
    return this.#counted === undefined ? [] : [this.#counted, ...this.#app];
  }

  /** Stops collecting. */
  [Symbol.dispose](): void {
    this.#counted?.[Symbol.dispose]();
  }
}

import type { RaftHost } from '@lolraft/raft-core';
import type { HistogramDefinition } from './definition/metric.js';
import { presentGroups, presentPeers } from './present.js';
import { read } from './readings.js';
import { Recorder, type Distribution } from './recorder.js';
import { Samples } from './sample.js';
import type { Labels } from './series.js';

/**
 * The metrics of one host, independent of the exporter. Counts the host's events, and reads its state at collection
 * time. A group's series appear when it starts and disappear when it is stopped.
 */
export class HostMetrics<D extends Distribution> implements Disposable {
  readonly #host: RaftHost;
  readonly #recorder: Recorder<D>;

  /** @param distribution Creates the sink for one histogram series. */
  constructor(host: RaftHost, distribution: (metric: HistogramDefinition, labels: Labels) => D) {
    this.#host = host;
    this.#recorder = new Recorder(host, distribution);
  }

  /** The current values of all counters and gauges. */
  collect(): Samples {
    const samples = new Samples();
    const groups = presentGroups(this.#host);
    if (groups.length === 0 && this.#host.groups.size > 0) {
      // The host is closed, and has no series any more.
      this.#recorder.forget();
      return samples;
    }
    const peers = presentPeers(this.#host, groups);
    this.#recorder.prune(new Set(groups.map(({ id }) => id)), peers);
    this.#recorder.addTo(samples);
    read(samples, this.#host, groups, peers);
    return samples;
  }

  /** The series of a histogram, as `collect` has left them. */
  distributions(metric: HistogramDefinition): Iterable<{ readonly labels: Labels; readonly state: D }> {
    return this.#recorder.distributions(metric);
  }

  /** Resets the counts of a metric. */
  reset(name: string): void {
    this.#recorder.reset(name);
  }

  /** Unsubscribes from the host's events. */
  [Symbol.dispose](): void {
    this.#recorder.stop();
  }
}

import {
  groupStatusSource,
  Health,
  healthRoutes,
  HttpServer,
  isPassed,
  StatusPage,
  type Barrier,
  type StatusCaller,
  type StatusPageOptions,
} from '@lolraft/node';
import { RaftError, type ErrorCode, type MountedService, type RaftHost } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { CountedMetrics, type MetricSource, prometheusText } from '@lolraft/raft-metrics';
import { MetricsService } from '@lolraft/raft-metrics/service';
import { PROBE_QUERY } from '../probe-query.js';

/** The results of a node's `/livez` and `/readyz`. */
export interface NodeHealth {
  /** False if a restart of the process would help. */
  readonly live: boolean;
  /** Whether the node knows a leader, has caught up with it, and is not shutting down. */
  readonly ready: boolean;
  /** The checks that have failed, each as `name: reason`. */
  readonly problems: readonly string[];
}

/** Errors that come from the app, so the read has reached it. */
const FROM_THE_APP: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['APP_FAILED', 'APP_ERROR', 'INVALID_ARGUMENT']);

/** A linearizable read reaches the app only after the node has caught up. It does not matter what the app says. */
const barrier: Barrier = async (group, options) => {
  try {
    await group.read(PROBE_QUERY, options);
  } catch (error) {
    if (!(error instanceof RaftError && FROM_THE_APP.has(error.code)) || group.failure !== undefined) throw error;
  }
};

/** Health and metrics of a node: as calls, as a service for `raftctl metrics`, and over HTTP. */
export class Monitoring {
  readonly #health = new Health();
  #metrics: CountedMetrics | undefined;
  #http: HttpServer | undefined;
  readonly #sources: readonly MetricSource[];
  readonly #page: StatusPage | undefined;

  /**
   * @param sources the metrics of the app.
   * @param page Undefined if the status page is off.
   */
  constructor(sources: readonly MetricSource[], page?: StatusPageOptions) {
    this.#page = page && new StatusPage({ ...page, health: this.#health });
    this.#sources = sources;
  }

  /** @throws {RaftError} if the address is wrong or in use. */
  async listen(address: number | string, log: (line: string) => void): Promise<void> {
    const type = 'text/plain; version=0.0.4; charset=utf-8';
    this.#http = await HttpServer.start({
      listen: String(address),
      routes: [
        ...healthRoutes(this.#health),
        { method: 'GET', path: '/metrics', handle: () => ({ status: 200, type, body: this.metrics() }) },
        ...(this.#page === undefined ? [] : [this.#page.route]),
      ],
      onError: (error) => log(`a request for health or metrics failed: ${errorMessage(error)}`),
    });
  }

  get url(): string | undefined {
    return this.#http?.url;
  }

  /** Begins to count, and returns the service to mount. */
  countMetrics(host: RaftHost): MountedService {
    this.#metrics = new CountedMetrics(host);
    return new MetricsService(host, { metrics: this.#metrics, sources: this.#sources }).mounted;
  }

  /** Call it once the host has started. */
  watchHealth(host: RaftHost, caller: StatusCaller): void {
    this.#health.attach(host, barrier);
    this.#page?.attach(host, groupStatusSource(host, caller));
  }

  health(): NodeHealth {
    const live = this.#health.live();
    const ready = this.#health.ready();
    const problems = [...live, ...ready].flatMap(({ name, problem }) =>
      problem === undefined ? [] : [`${name}: ${problem}`],
    );
    return { live: isPassed(live), ready: isPassed(ready), problems };
  }

  metrics(): string {
    return this.#metrics === undefined ? '' : [this.#metrics, ...this.#sources].map(prometheusText).join('');
  }

  /** Marks the node as not ready. */
  drain(): void {
    this.#health.drain();
  }

  async close(): Promise<void> {
    this.#health[Symbol.dispose]();
    this.#metrics?.[Symbol.dispose]();
    this.#page?.[Symbol.dispose]();
    await this.#http?.close();
  }
}

import { decodeMessage, type MessageType } from '@lolraft/proto-kit';
import {
  type Clock,
  InvalidArgumentError,
  type MethodContext,
  type MountedService,
  OverloadedError,
  RaftError,
  type RaftHost,
  systemClock,
} from '@lolraft/raft-core';
import { errorMessage, warnOfUnknownOptions, waitFor } from '@lolraft/raft-core/internal';
import { CountedMetrics } from '../counted-metrics.js';
import type { MetricDescription, MetricSource } from '../family.js';
import { descriptors } from '../protocol/descriptors.js';
import { encodeSample } from '../protocol/encode-sample.js';
import { proto } from '../protocol/generated.js';
import { DEFAULT_INTERVAL, MAX_INTERVAL, MIN_INTERVAL } from '../protocol/limits.js';
import { METRICS_METHODS, METRICS_SERVICE } from '../protocol/service.js';
import { Selection } from './selection.js';

export interface MetricsServiceOptions {
  /** Shared metrics, which the caller disposes of. By default the service counts its own. */
  readonly metrics?: CountedMetrics;
  /** The app's metrics, listed after the host's. */
  readonly sources?: readonly MetricSource[];
  /** The limit on open streams, over all clients; more are refused as overloaded. By default 32. */
  readonly maxWatchers?: number;
  /** Default: the system clock. */
  readonly clock?: Clock;
}

/** @limit Streams of metrics on a node, unless `maxWatchers` is set. One more gets `OVERLOADED`. */
const DEFAULT_MAX_WATCHERS = 32;
/** The call capacity reserved for `Read`, in addition to the streams. */
const MAX_READS = 64;

/**
 * The service `lol.metrics.v1.Metrics`, which serves clients the same metrics as the host's other exporters. Callers
 * need the role `read`. Mount it with `services: (host) => [new MetricsService(host).mounted]`. To count only once,
 * pass the same `CountedMetrics` as `metrics` here and to `PrometheusMetrics.attach`.
 */
export class MetricsService implements Disposable {
  /** The service to mount on the host. */
  readonly mounted: MountedService;
  readonly #host: RaftHost;
  readonly #counted: CountedMetrics;
  readonly #isOwn: boolean;
  readonly #sources: readonly MetricSource[];
  readonly #catalogue: readonly MetricDescription[];
  readonly #clock: Clock;
  readonly #startedAt: number;
  readonly #maxWatchers: number;
  #watchers = 0;

  /** @throws {InvalidArgumentError} if two metrics have the same name, or `maxWatchers` is invalid. */
  constructor(host: RaftHost, options: MetricsServiceOptions = {}) {
    warnOfUnknownOptions('MetricsService', options, { metrics: true, sources: true, maxWatchers: true, clock: true });
    const { metrics, sources = [], maxWatchers = DEFAULT_MAX_WATCHERS, clock = systemClock() } = options;
    if (!Number.isSafeInteger(maxWatchers) || maxWatchers < 1)
      throw new InvalidArgumentError(`maxWatchers must be an integer above 0, not ${maxWatchers}`);
    this.#host = host;
    this.#isOwn = metrics === undefined;
    this.#counted = metrics ?? new CountedMetrics(host);
    this.#sources = [this.#counted, ...sources];
    this.#catalogue = catalogueOf(this.#sources);
    this.#clock = clock;
    this.#startedAt = clock.now();
    this.#maxWatchers = maxWatchers;
    this.mounted = {
      name: METRICS_SERVICE,
      methods: {
        Read: { ...METRICS_METHODS.Read, handle: async (request) => this.#read(request) },
        Watch: { ...METRICS_METHODS.Watch, handle: (request, context) => this.#watch(request, context) },
      },
      maxCalls: maxWatchers + MAX_READS,
      descriptors,
    };
  }

  /** Streams that are open. */
  get watchers(): number {
    return this.#watchers;
  }

  #read(bytes: Uint8Array): Uint8Array {
    const { filter } = decoded(proto.ReadRequest, bytes);
    return this.#sample(new Selection(this.#host, filter), this.#clock.now(), true);
  }

  /** Samples on demand: nothing is buffered for a slow reader, and its next sample is always current. */
  async *#watch(bytes: Uint8Array, { signal }: MethodContext): AsyncGenerator<Uint8Array, void, undefined> {
    const request = decoded(proto.WatchRequest, bytes);
    const interval = checkedInterval(request.interval);
    const selection = new Selection(this.#host, request.filter);
    if (this.#watchers >= this.#maxWatchers)
      throw new OverloadedError(`${this.#maxWatchers} streams already watch the metrics of this node`);
    this.#watchers++;
    try {
      for (let isFirst = true, due = 0; ; isFirst = false) {
        const wait = due - this.#clock.now();
        if (!isFirst && wait > 0) await waitFor(this.#clock, wait, signal);
        if (signal.aborted) {
          // Report that the node is closing. A caller that has left needs no error.
          if (signal.reason instanceof RaftError) throw signal.reason;
          return;
        }
        const now = this.#clock.now();
        due = now + interval;
        yield this.#sample(selection, now, isFirst);
      }
    } finally {
      this.#watchers--;
    }
  }

  #sample(selection: Selection, now: number, isFirst: boolean): Uint8Array {
    const families = selection.of(this.#sources.flatMap((source) => source.read()));
    return encodeSample({
      node: this.#host.id,
      elapsed: now - this.#startedAt,
      catalogue: isFirst ? this.#catalogue.filter((metric) => selection.hasMetric(metric)) : undefined,
      families,
    });
  }

  /** Stops counting, unless the metrics are shared. Streams end with the host. */
  [Symbol.dispose](): void {
    if (this.#isOwn) this.#counted[Symbol.dispose]();
  }
}

function catalogueOf(sources: readonly MetricSource[]): readonly MetricDescription[] {
  const byName = new Map<string, MetricDescription>();
  for (const metric of sources.flatMap(({ metrics }) => metrics)) {
    if (byName.has(metric.name)) throw new InvalidArgumentError(`there are two metrics named ${metric.name}`);
    byName.set(metric.name, metric);
  }
  return [...byName.values()];
}

function checkedInterval(requested: number): number {
  const interval = requested === 0 ? DEFAULT_INTERVAL : requested;
  if (interval < MIN_INTERVAL || interval > MAX_INTERVAL)
    throw new InvalidArgumentError(
      `the interval must be from ${MIN_INTERVAL} to ${MAX_INTERVAL} milliseconds, not ${interval}`,
    );
  return interval;
}

/** @throws {InvalidArgumentError} if the bytes do not decode. */
function decoded<Q>(type: MessageType<never, Q>, bytes: Uint8Array): Q {
  try {
    return decodeMessage('the request', type, bytes);
  } catch (error) {
    throw new InvalidArgumentError(errorMessage(error));
  }
}

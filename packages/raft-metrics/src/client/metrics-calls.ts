import { encodeMessage } from '@lolraft/proto-kit';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { proto } from '../protocol/generated.js';
import { type MetricsSample, SampleDecoder } from '../protocol/sample-decoder.js';
import { METRICS_SERVICE } from '../protocol/service.js';

/** Where a call goes, and how long it may take: as in `ServiceCallOptions` of raft-client. */
export interface MetricsCallOptions {
  /** The address of the node to call. */
  readonly node?: string;
  /** Without `node`: true (default) calls the leader, and false any node. */
  readonly leader?: boolean;
  readonly signal?: AbortSignal;
  /** Milliseconds. For a stream, it covers the entire stream. */
  readonly timeout?: number;
}

/** The part of `RaftClient` that calls services. */
export interface ServiceCaller {
  call(
    service: string,
    method: string,
    payload: Uint8Array,
    options?: MetricsCallOptions & { readonly idempotent?: boolean },
  ): Promise<Uint8Array>;
  stream(
    service: string,
    method: string,
    payload: Uint8Array,
    options?: MetricsCallOptions & { readonly idempotent?: boolean },
  ): AsyncIterable<Uint8Array>;
}

export interface ReadMetricsOptions extends MetricsCallOptions {
  /** Metrics whose name begins with one of these; by default all. At most 64. */
  readonly prefixes?: readonly string[];
  /** Selects the series of these groups, and series without a group. Default: all. At most 64. */
  readonly groups?: readonly string[];
}

export interface WatchMetricsOptions extends ReadMetricsOptions {
  /** Milliseconds between two samples, 100 to 3,600,000; by default 1,000. */
  readonly interval?: number;
}

function split({ prefixes = [], groups = [], ...call }: ReadMetricsOptions) {
  const filter: proto.Filter.$Properties = { prefixes: [...prefixes], groups: [...groups] };
  // Reading metrics is safe to retry.
  return { filter, call: { ...call, idempotent: true } };
}

const READ_METRICS_OPTIONS = { prefixes: true, groups: true, node: true, leader: true, signal: true, timeout: true };

/** The current metrics of one node. @throws {RaftError} `METHOD_NOT_FOUND` if the node lacks the metrics service. */
export async function readMetrics(client: ServiceCaller, options: ReadMetricsOptions = {}): Promise<MetricsSample> {
  warnOfUnknownOptions('readMetrics', options, READ_METRICS_OPTIONS);
  const { filter, call } = split(options);
  const response = await client.call(METRICS_SERVICE, 'Read', encodeMessage(proto.ReadRequest, { filter }), call);
  return new SampleDecoder().decode(response);
}

/**
 * Streams the metrics of one node, at once and then after each interval. Samples are taken on demand, so a slow reader
 * gets fewer samples instead of stale ones. The stream stays with its node, and fails if that node goes away.
 * @throws {RaftError} from the iteration.
 */
export async function* watchMetrics(
  client: ServiceCaller,
  allOptions: WatchMetricsOptions = {},
): AsyncGenerator<MetricsSample, void, undefined> {
  warnOfUnknownOptions('watchMetrics', allOptions, { ...READ_METRICS_OPTIONS, interval: true });
  const { interval = 0, ...options } = allOptions;
  const { filter, call } = split(options);
  const decoder = new SampleDecoder();
  const request = encodeMessage(proto.WatchRequest, { interval, filter });
  for await (const bytes of client.stream(METRICS_SERVICE, 'Watch', request, call)) yield decoder.decode(bytes);
}

/**
 * No label takes values from commands, keys or clients, so the numbers of groups and members limit the series.
 *
 * - `group`, `peer`: the id of a group of the host, and that of another member.
 * - `role`: `follower`, `preCandidate`, `candidate` or `leader`; for members, `voter`, `incoming`, `outgoing` or
 *   `learner`.
 * - `state`: the leader searches for the last matching entry (`probe`), streams entries (`replicate`), or waits for a
 *   `snapshot`.
 * - `activity`: what the node does with snapshots: `idle`, `taking`, `fetching`, `installing` or `unreadable`.
 * - `operation`: what has failed: `take`, `fetch`, `read`, `serve` or `delete`.
 * - `level`: the consistency of a read: `linearizable`, `lease` or `local`.
 * - `code`: the code of an error.
 * - `outcome`: whether a failed write may have been applied: `not_applied` or `unknown`.
 * - `node`, `cluster`: their ids.
 * - `version`, `commit`: the release, and 8 hex digits or "unknown".
 */
export type LabelName =
  | 'group'
  | 'peer'
  | 'role'
  | 'state'
  | 'activity'
  | 'operation'
  | 'level'
  | 'code'
  | 'outcome'
  | 'node'
  | 'cluster'
  | 'version'
  | 'commit';

/** The unit of a metric's values. `seconds` and `bytes` are also suffixes of the name. The others are counts. */
export type Unit = 'seconds' | 'bytes' | 'entries' | 'messages' | undefined;

interface Definition {
  /** The Prometheus name, which the dashboards and alert rules use. */
  readonly name: string;
  readonly unit: Unit;
  /** A short description. */
  readonly help: string;
  readonly labels: readonly LabelName[];
}

/** A running total since the metrics were attached. It never decreases. */
export interface CounterDefinition extends Definition {
  readonly type: 'counter';
}

/** A current value, read at collection time. */
export interface GaugeDefinition extends Definition {
  readonly type: 'gauge';
}

/** A distribution of sizes or durations. */
export interface HistogramDefinition extends Definition {
  readonly type: 'histogram';
  /** Inclusive upper bounds in ascending order, without the final `+Inf`. */
  readonly buckets: readonly number[];
}

export type MetricDefinition = CounterDefinition | GaugeDefinition | HistogramDefinition;

interface MetricOptions {
  readonly name: string;
  readonly unit?: Unit;
  readonly help: string;
  readonly labels?: readonly LabelName[];
}

const defined = ({ name, unit, help, labels = [] }: MetricOptions): Definition => ({ name, unit, help, labels });

export function counter(options: MetricOptions): CounterDefinition {
  return { type: 'counter', ...defined(options) };
}

export function gauge(options: MetricOptions): GaugeDefinition {
  return { type: 'gauge', ...defined(options) };
}

export function histogram(options: MetricOptions & { readonly buckets: readonly number[] }): HistogramDefinition {
  return { type: 'histogram', ...defined(options), buckets: options.buckets };
}

/** The value of each label of a metric. */
export function labelled(
  { name, labels }: MetricDefinition,
  values: readonly string[],
): Readonly<Record<string, string>> {
  if (values.length !== labels.length) throw new TypeError(`${name} has the labels ${labels.join(', ')}`);
  return Object.fromEntries(labels.map((label, at) => [label, values[at] ?? '']));
}

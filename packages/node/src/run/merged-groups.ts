// Bounds the series of a node with many groups: all but `main` and `directory` then share the label `group="*"`.
// A merged gauge shows the worst group, unless it counts something. A merged counter never falls, also if a group goes.
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { type Labels, METRICS, type MetricFamily, type MetricSource } from '@lolraft/raft-metrics';

/** @limit Groups of a node up to which each has its own series in `/metrics`. */
const MAX_GROUPS_WITH_SERIES = 100;
/** The label of the merged groups. No group can have this name. */
const MERGED = '*';
const NEVER_MERGED: ReadonlySet<string> = new Set([DEFAULT_GROUP, 'directory']);

const namesOf = (...metrics: { readonly name: string }[]): ReadonlySet<string> =>
  new Set(metrics.map(({ name }) => name));
const LOWEST = namesOf(METRICS.hasLeader, METRICS.clusterVersion);
const SUMMED = namesOf(
  METRICS.role,
  METRICS.replicationState,
  METRICS.inflightMessages,
  METRICS.inflightBytes,
  METRICS.pendingWrites,
  METRICS.pendingWriteBytes,
  METRICS.pendingReads,
  METRICS.pendingReadBytes,
);

/** A series of any type: one value, or the sum and the counts of a histogram. */
interface Row {
  readonly labels: Labels;
  readonly values: readonly number[];
}

/** What earlier reads have counted for one counter or histogram. */
interface History {
  /** The merged series, by their other labels. */
  readonly totals: Map<string, Row>;
  /** The values of each group's series at the last read. */
  readonly last: ReadonlyMap<string, readonly number[]>;
}

const isMerged = ({ labels }: { readonly labels: Labels }): boolean =>
  !NEVER_MERGED.has(labels['group'] ?? DEFAULT_GROUP);
const keyOf = (labels: Labels): string => Object.values(labels).join(' ');
const sum = (a: number, b: number): number => a + b;

function addTo(rows: Map<string, Row>, { labels, values }: Row, combine: (a: number, b: number) => number): void {
  const merged = { ...labels, group: MERGED };
  const key = keyOf(merged);
  const before = rows.get(key)?.values;
  rows.set(key, { labels: merged, values: before?.map((value, i) => combine(value, values[i] ?? 0)) ?? values });
}

/** A view of a source in which many groups are merged. */
export class MergedGroups implements MetricSource {
  readonly metrics: MetricSource['metrics'];
  readonly #source: MetricSource;
  readonly #showsAll: () => boolean;
  readonly #histories = new Map<string, History>();

  /** @param showsAll Whether the current read wants the series of each group. */
  constructor(source: MetricSource, showsAll: () => boolean) {
    this.metrics = source.metrics;
    this.#source = source;
    this.#showsAll = showsAll;
  }

  read(): readonly MetricFamily[] {
    const families = this.#source.read();
    if (this.#showsAll()) return families;
    const groups = new Set<string | undefined>();
    for (const { series } of families) for (const each of series) if (isMerged(each)) groups.add(each.labels['group']);
    return groups.size > MAX_GROUPS_WITH_SERIES ? families.map((family) => this.#merge(family)) : families;
  }

  reset(name: string): void {
    this.#histories.delete(name);
    this.#source.reset?.(name);
  }

  #merge(family: MetricFamily): MetricFamily {
    const { name } = family.metric;
    if (family.type === 'histogram') {
      const rows = family.series.filter(isMerged).map((each) => ({ ...each, values: [each.sum, ...each.counts] }));
      const merged = this.#accumulate(name, rows).map(({ labels, values: [total = 0, ...counts] }) => ({
        labels,
        sum: total,
        counts,
      }));
      return { ...family, series: [...family.series.filter((each) => !isMerged(each)), ...merged] };
    }
    const rows = family.series.filter(isMerged).map(({ labels, value }) => ({ labels, values: [value] }));
    const merged = (family.type === 'counter' ? this.#accumulate(name, rows) : mergeGauge(name, rows)).map(
      ({ labels, values: [value = 0] }) => ({ labels, value }),
    );
    return { ...family, series: [...family.series.filter((each) => !isMerged(each)), ...merged] };
  }

  /** Adds what each group has counted since the last read. */
  #accumulate(name: string, rows: readonly Row[]): Row[] {
    const { totals = new Map<string, Row>(), last } = this.#histories.get(name) ?? {};
    const current = new Map<string, readonly number[]>();
    for (const row of rows) {
      // As a sum, one restart of a node would look like a group that keeps changing its leader.
      if (name === METRICS.leaderChanges.name) {
        addTo(totals, row, Math.max);
        continue;
      }
      const key = keyOf(row.labels);
      const growth = row.values.map((value, i) => value - (last?.get(key)?.[i] ?? 0));
      // A group that has started again counts from 0.
      addTo(totals, growth.some((each) => each < 0) ? row : { labels: row.labels, values: growth }, sum);
      current.set(key, row.values);
    }
    this.#histories.set(name, { totals, last: current });
    return [...totals.values()];
  }
}

function mergeGauge(name: string, rows: readonly Row[]): Row[] {
  const merged = new Map<string, Row>();
  const combine = SUMMED.has(name) ? sum : LOWEST.has(name) ? Math.min : Math.max;
  for (const row of rows) addTo(merged, row, combine);
  return [...merged.values()];
}

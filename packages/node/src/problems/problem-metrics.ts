import { type ClusterReport, mayFail, type Problem } from '@lolraft/raft-client/internal';
import type { MetricSource, ValueDescription } from '@lolraft/raft-metrics';

const PROBLEMS: ValueDescription = {
  type: 'gauge',
  name: 'lol_problems',
  help: 'The problems of "raftctl status", as this node sees them. A series with an empty kind is always there, and 0.',
  unit: undefined,
  labels: ['kind', 'severity', 'subject'],
};
const MAY_FAIL: ValueDescription = {
  type: 'gauge',
  name: 'lol_nodes_may_fail',
  help: 'How many more nodes may fail, so that every group of this node still commits. 0 if it cannot know.',
  unit: undefined,
  labels: [],
};

interface Series {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

function seriesOf(problems: readonly Problem[]): Series[] {
  const series = new Map<string, Series>();
  for (const { kind, severity, subject = '' } of problems) {
    const key = `${kind} ${severity} ${subject}`;
    series.set(key, { labels: { kind, severity, subject }, value: 1 + (series.get(key)?.value ?? 0) });
  }
  // Without these, a healthy node would look like one that is not scraped.
  const zeros = ['error', 'warning'].map((severity) => ({ labels: { kind: '', severity, subject: '' }, value: 0 }));
  return [...zeros, ...series.values()];
}

export function problemMetrics(latest: () => ClusterReport): MetricSource {
  return {
    metrics: [PROBLEMS, MAY_FAIL],
    read() {
      const { problems, quorums = [] } = latest();
      return [
        { type: 'gauge', metric: PROBLEMS, series: seriesOf(problems) },
        { type: 'gauge', metric: MAY_FAIL, series: [{ labels: {}, value: mayFail({ problems, quorums }) }] },
      ];
    },
  };
}

import { readFileSync } from 'node:fs';
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import {
  MEMBER_ROLES,
  OUTCOMES,
  READ_LEVELS,
  REPLICATION_STATES,
  ROLES,
  SNAPSHOT_ACTIVITIES,
  SNAPSHOT_OPERATIONS,
} from '../../src/definition/label-values.js';
import { ALL_METRICS, type LabelName, type MetricDefinition } from '../../src/index.js';

/** Labels that the scraper adds. */
const SCRAPE_LABELS = ['instance', 'job', 'namespace', 'app_kubernetes_io_instance'];

const VALUES: Partial<Record<LabelName, readonly string[]>> = {
  role: [...ROLES, ...MEMBER_ROLES],
  state: REPLICATION_STATES,
  activity: SNAPSHOT_ACTIVITIES,
  operation: SNAPSHOT_OPERATIONS,
  level: READ_LEVELS,
  outcome: OUTCOMES,
};

interface Series {
  readonly metric: { readonly name: string; readonly type: MetricDefinition['type'] };
  readonly labels: readonly string[];
}

/** All series names that a query may use. */
const SERIES = new Map<string, Series>();
for (const metric of ALL_METRICS) {
  const labels = [...SCRAPE_LABELS, ...metric.labels];
  if (metric.type !== 'histogram') SERIES.set(metric.name, { metric, labels });
  else {
    SERIES.set(`${metric.name}_bucket`, { metric, labels: [...labels, 'le'] });
    for (const suffix of ['_sum', '_count']) SERIES.set(metric.name + suffix, { metric, labels });
  }
}

// The gauges of other packages, from the page that their sources generate.
const PAGE = readFileSync(new URL('../../../../../docs/reference/generated/metrics.md', import.meta.url), 'utf8');
for (const [name] of PAGE.matchAll(/(?<=^\| `)lol_(?:kvs|shards|archive|nodes)_\w+/gm))
  SERIES.set(name, { metric: { name, type: 'gauge' }, labels: SCRAPE_LABELS });
for (const [name] of PAGE.matchAll(/(?<=^\| `)lol_(?:app|credential)_\w+/gm))
  SERIES.set(name, { metric: { name, type: 'gauge' }, labels: [...SCRAPE_LABELS, 'kind', 'name'] });
for (const [name] of PAGE.matchAll(/(?<=^\| `)lol_problems/gm))
  SERIES.set(name, { metric: { name, type: 'gauge' }, labels: [...SCRAPE_LABELS, 'kind', 'severity', 'subject'] });

export interface Examined {
  /** The names of the metrics that the expression uses. */
  readonly metrics: ReadonlySet<string>;
  /** Descriptions of its errors. */
  readonly problems: readonly string[];
}

/** Parses an expression, including Grafana variables, and checks it against the metric definitions. */
export function examine(expression: string): Examined {
  const text = expression.replaceAll('$__rate_interval', '5m').replaceAll('$__range', '1h');
  const problems: string[] = [];
  const metrics = new Set<string>();
  /** The selectors and their positions. A grouping may name only labels that all selectors in its range have. */
  const selectors: { readonly from: number; readonly to: number; readonly series: Series }[] = [];
  const textOf = ({ from, to }: { from: number; to: number }): string => text.slice(from, to);
  const groupings: SyntaxNode[] = [];
  const rates: SyntaxNode[] = [];

  parser.parse(text).iterate({
    enter: ({ type, node }) => {
      if (type.isError) problems.push(`not PromQL at ${node.from}: ${text}`);
      if (type.name === 'VectorSelector') {
        const name = node.getChild('Identifier');
        const series = name === null ? undefined : SERIES.get(textOf(name));
        if (series === undefined) {
          problems.push(`no metric ${name === null ? textOf(node) : textOf(name)}`);
          return;
        }
        metrics.add(series.metric.name);
        selectors.push({ from: node.from, to: node.to, series });
        for (const matcher of node.getChild('LabelMatchers')?.getChildren('UnquotedLabelMatcher') ?? []) {
          const label = textOf(matcher.getChild('LabelName') as SyntaxNode);
          if (!series.labels.includes(label)) problems.push(`${series.metric.name} has no label ${label}`);
          const value = JSON.parse(textOf(matcher.getChild('StringLiteral') as SyntaxNode)) as string;
          const known = VALUES[label as LabelName];
          if (known !== undefined && !value.startsWith('$') && !known.includes(value))
            problems.push(`${label} is never ${value}`);
        }
      }
      if (type.name === 'AggregateExpr' || type.name === 'MatchingModifierClause') groupings.push(node);
      if (type.name === 'FunctionCall') rates.push(node);
    },
  });
  const within = (node: SyntaxNode) => selectors.filter(({ from, to }) => from >= node.from && to <= node.to);
  for (const node of groupings) {
    const labels = node.getChild('AggregateModifier')?.getChild('GroupingLabels')?.getChildren('LabelName') ?? [];
    for (const label of labels.map(textOf))
      for (const { series } of within(node))
        if (!series.labels.includes(label)) problems.push(`${series.metric.name} has no label ${label} to group by`);
  }
  for (const node of rates) {
    const name = textOf(node.getChild('FunctionIdentifier') as SyntaxNode);
    for (const { series } of within(node)) {
      const { name: metric, type } = series.metric;
      if (['rate', 'increase', 'irate'].includes(name) && type === 'gauge')
        problems.push(`${name} of ${metric}, which is a gauge`);
      if (name === 'histogram_quantile' && !series.labels.includes('le')) problems.push(`a quantile of ${metric}`);
    }
  }
  return { metrics, problems };
}

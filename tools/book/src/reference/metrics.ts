import ts from 'typescript';
import { parse } from 'yaml';
import { evaluate } from './constants.js';
import { code, escapeText, paragraph, table } from './markdown.js';
import type { Sources } from './sources.js';

const SECTIONS = {
  lol_problems: 'Health',
  lol_nodes_: 'Health',
  lol_group_: 'Health',
  lol_app_: 'Declared apps',
  lol_raft_: 'Raft',
  lol_credential_: 'Certificates and tokens',
  lol_archive_: 'Continuous backup',
  lol_shards_: 'Shards',
  lol_kvs_: 'kvs',
  etcd_: "kvs, on the port of etcd's API",
  lol_lock_: 'Lock',
};
const ALERTS = 'packages/raft-metrics/prometheus/alerts.yml';

interface Alerts {
  readonly groups: readonly {
    readonly rules: readonly {
      readonly alert: string;
      readonly labels: { readonly severity: string };
      readonly annotations: { readonly summary: string; readonly description: string };
    }[];
  }[];
}

/**
 * The row of the metric that this name defines, if it does. A definition is an object with `name` and `help`, or a call
 * or tuple that begins with these two. Its type is the name of the called function or the field `type`, or else gauge.
 */
function rowOf({ checker }: Sources, { parent, text }: ts.StringLiteral): string[] | undefined {
  const object = ts.isPropertyAssignment(parent) ? parent.parent : undefined;
  const field = (name: string): ts.Node | undefined => object?.properties.find((each) => each.name?.getText() === name);
  const value = (node: ts.Node | undefined): string | undefined => node && String(evaluate(checker, node));
  const call = [object?.parent ?? parent].find(ts.isCallExpression);
  const list = ts.isArrayLiteralExpression(parent) ? parent.elements : call?.arguments;
  const help = value(field('help') ?? list?.slice(1, 2).find(ts.isStringLiteral));
  if (help?.includes(' ') !== true) return undefined;
  const labels = value(field('labels'))?.match(/\w+/g) ?? [];
  return [code(text), call?.expression.getText() ?? value(field('type')) ?? 'gauge', labels.map(code).join(', '), help];
}

function alertRows({ repository }: Sources): string[][] {
  const withoutTemplates = (text: string): string =>
    escapeText(text.replaceAll(/\{\{ (?:if .*?|end) \}\}/g, '')).replaceAll(
      /\{\{ \$(?:labels\.)?(\w+).*?\}\}/g,
      code('<$1>'),
    );
  return (parse(repository.read(ALERTS)) as Alerts).groups
    .flatMap(({ rules }) => rules)
    .map(({ alert, labels, annotations: { summary, description } }) => [
      code(alert),
      labels.severity,
      withoutTemplates(`${summary}. ${description}`),
    ]);
}

export function metricsPage(sources: Sources): string[] {
  const sections = new Map(Object.values(SECTIONS).map((heading): [string, string[][]] => [heading, []]));
  for (const name of sources.find(/'(lol|etcd)_/, ts.isStringLiteral)) {
    const row = /^(lol|etcd)_\w+$/.test(name.text) ? rowOf(sources, name) : undefined;
    if (row === undefined) continue;
    const heading = Object.entries(SECTIONS).find(([prefix]) => name.text.startsWith(prefix))?.[1] ?? 'Others';
    sections.set(heading, [...(sections.get(heading) ?? []), row]);
  }
  return [
    '# Metrics and alerts',
    paragraph(`[Monitoring](../../metrics.md) shows how to collect the metrics, and which to watch. The alerts are those
      of [alerts.yml](../../../${ALERTS}).`),
    '## Alerts',
    table(['alert', 'severity', 'meaning'], alertRows(sources)),
    ...[...sections].flatMap(([heading, rows]) => [
      `## ${heading}`,
      table(['metric', 'type', 'labels', 'meaning'], rows),
    ]),
    '## Labels',
    sources.describe(sources.declaration('raft-metrics/LabelName')),
  ];
}

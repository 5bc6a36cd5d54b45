import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  MEMBER_ROLES,
  OUTCOMES,
  READ_LEVELS,
  REPLICATION_STATES,
  ROLES,
  SNAPSHOT_ACTIVITIES,
  SNAPSHOT_OPERATIONS,
} from '../src/definition/label-values.js';
import { ALL_METRICS } from '../src/index.js';

const read = (page: string): string => readFileSync(new URL(`../../../../docs/${page}`, import.meta.url), 'utf8');

describe('the docs of the metrics', () => {
  const document = read('reference/generated/metrics.md');

  it('have a row for each metric', () => {
    const rows = ALL_METRICS.map(
      ({ name, type, labels, help }) =>
        `| \`${name}\` | ${type} | ${labels.map((label) => `\`${label}\``).join(', ')} | ${help} |`,
    );
    expect(document.match(/^\| `lol_raft_.*/gm)).to.have.members(rows);
  });

  it('name only existing metrics', () => {
    const names = new Set(ALL_METRICS.flatMap(({ name }) => [name, `${name}_count`, `${name}_sum`, `${name}_bucket`]));
    for (const [name] of (read('metrics.md') + read('reference/server.md')).matchAll(/lol_raft_[a-z_]+[a-z]/g))
      expect(names, name).to.include(name);
  });

  it('list the values of every label', () => {
    const rows = new Map(
      [...document.matchAll(/^- ([^:]+):(.*(?:\n  .*)*)/gm)].flatMap(([, labels, values]) =>
        labels!.match(/\w+/g)!.map((label) => [label, values] as const),
      ),
    );
    for (const label of new Set(ALL_METRICS.flatMap(({ labels }) => labels)))
      expect([...rows.keys()]).to.include(label);
    const known: [string, readonly string[]][] = [
      ['role', [...ROLES, ...MEMBER_ROLES]],
      ['state', REPLICATION_STATES],
      ['activity', SNAPSHOT_ACTIVITIES],
      ['operation', SNAPSHOT_OPERATIONS],
      ['level', READ_LEVELS],
      ['outcome', OUTCOMES],
    ];
    for (const [label, values] of known)
      expect(
        [...(rows.get(label) ?? '').matchAll(/`(\w+)`/g)].map(([, value]) => value),
        label,
      ).to.deep.equal(values);
  });
});

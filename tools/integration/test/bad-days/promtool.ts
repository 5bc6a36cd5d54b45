// Evaluates the shipped alerts with the real promtool.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';

const RULES = fileURLToPath(new URL('../../../../../packages/raft-metrics/prometheus/alerts.yml', import.meta.url));
const HEALTH_ALERTS = 'LolRaft(Unhealthy|Warning|Absent|NoRedundancy)';
/** Longer than any of those alerts waits. */
const MINUTES = 40;

export const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

/** The body of `/metrics`, by instance. */
export type Scrapes = Readonly<Record<string, string>>;

function samplesOf(job: string, scrapes: Scrapes): Map<string, string> {
  const samples = new Map<string, string>();
  for (const [instance, body] of Object.entries(scrapes))
    for (const [, name, labels, value] of body.matchAll(/^(lol_\w+(?<!_bucket))(?:\{(.*)\})? (\S+)$/gm))
      samples.set(`${name}{job="${job}",instance="${instance}",${labels ?? ''}}`, value!);
  return samples;
}

/** The scrapes of a job during its first minutes, and from then on. */
function seriesOf(job: string, first: Scrapes, later: Scrapes): object[] {
  const [before, after] = [samplesOf(job, first), samplesOf(job, later)];
  const repeat = (value: string | undefined, times: number) => Array(times).fill(value ?? '_');
  return [...new Set([...before.keys(), ...after.keys()])].map((series) => ({
    series,
    values: [
      ...repeat(before.get(series), 2),
      after.get(series) ?? 'stale',
      ...repeat(after.get(series), MINUTES),
    ].join(' '),
  }));
}

export interface Recording {
  readonly name: string;
  readonly before: Scrapes;
  readonly after: Scrapes;
  /** The alerts on health that must fire. If there is none, no other alert may fire either. */
  readonly alerts: readonly string[];
  /** Of another job in the same Prometheus, which must hide nothing. */
  readonly other?: Scrapes;
}

export function expectAlerts(file: string, recordings: readonly Recording[]): void {
  const tests = recordings.map(({ name, before, after, alerts, other = {} }) => {
    // An outage may cause warnings too, such as for shards with too few replicas.
    const ignored = alerts.includes('LolRaftUnhealthy') ? 'LolRaftWarning' : '';
    const names = `alertname=~"${alerts.length === 0 ? '.+' : HEALTH_ALERTS}",alertname!="${ignored}"`;
    const firing = `ALERTS{alertstate="firing",${names}}`;
    return {
      name,
      interval: '1m',
      input_series: [...seriesOf('shop', before, after), ...seriesOf('other', other, other)],
      promql_expr_test: [
        {
          expr: `group by (alertname) (${firing})`,
          eval_time: `${MINUTES}m`,
          exp_samples: alerts.map((alert) => ({ labels: `{alertname="${alert}"}`, value: 1 })),
        },
      ],
    };
  });
  writeFileSync(file, JSON.stringify({ rule_files: [RULES], evaluation_interval: '1m', tests }));
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', file], { encoding: 'utf8' });
  expect(status, stdout + stderr).to.equal(0);
}

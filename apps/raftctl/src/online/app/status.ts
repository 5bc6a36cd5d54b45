import {
  type AppDescription,
  type AppReport,
  combineReports,
  type GroupReport,
  wrongClockText,
} from '@lolraft/app/internal';
import { EXIT, table } from '@lolraft/cli';
import { durationText, printable } from '@lolraft/raft-core/internal';
import type { Call } from '../../command.js';
import type { RemoteApp } from './remote-app.js';

export async function status(app: RemoteApp, call: Call): Promise<number> {
  const parts: GroupReport[] = [];
  for (const group of await app.groups()) parts.push(await app.inGroup('Report', { group }));
  const report = combineReports(parts.map((part) => part.report));
  const tables = new Map<string, number>();
  for (const [name, rows] of parts.flatMap((part) => part.tables)) tables.set(name, (tables.get(name) ?? 0) + rows);
  const { description } = app;
  const { isSharded, ...rest } = description;
  const shardGroups = isSharded ? parts.length : undefined;
  call.show(
    () => [
      table(summary(description, report, parts.length)),
      ...section(
        ['TABLE', 'ROWS'],
        [...tables].map(([name, rows]) => [name, String(rows)]),
      ),
      ...section(
        ['KIND', 'NAME', 'PENDING', 'FAILED', 'LAG'],
        report.tasks.map(({ kind, name, pending, failed, lag }) => [
          kind,
          name,
          `${pending}`,
          `${failed}`,
          durationText(lag),
        ]),
      ),
      ...warnings(report).map((line) => `warning: ${printable(line)}`),
    ],
    () => ({ ...rest, shardGroups, ...report, tables: Object.fromEntries(tables) }),
  );
  return EXIT.ok;
}

function summary(app: AppDescription, report: AppReport, groups: number): string[][] {
  const members = Object.entries(report.members).map(([id, version]) => `${id} has version ${version}`);
  const storage = app.storage === 'sqlite' ? 'SQLite' : 'memory';
  return [
    ['app', app.name],
    ['version in force', report.version === 0 ? 'none yet: the class app runs' : String(report.version)],
    ['members that respond', members.sort().join(', ') || '-'],
    ['state', app.isSharded ? `${storage}, on shards in ${groups} ${groups === 1 ? 'group' : 'groups'}` : storage],
    ['commands', app.commands.join(', ')],
    ['queries', app.queries.join(', ') || '-'],
  ];
}

function section(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return rows.length === 0 ? [] : ['', table([header, ...rows])];
}

function warnings({ upgradeError, wrongClocks = {}, clockProblem }: AppReport): string[] {
  const wrong = Object.entries(wrongClocks).map(([id, ahead]) => wrongClockText(id, ahead));
  return [
    ...(upgradeError === undefined ? [] : [`the last migration has failed: ${upgradeError}`]),
    ...(clockProblem === undefined ? wrong : [clockProblem]),
  ];
}

import {
  type AppDescription,
  type AppReport,
  combineReports,
  type GroupReport,
  wrongClockText,
} from '@lolraft/app/internal';
import { EXIT } from '@lolraft/cli';
import { table } from '@lolraft/cli/internal';
import { groupsText } from '@lolraft/raft-client/internal';
import { durationText, printable } from '@lolraft/raft-core/internal';
import type { Call } from '../../command.js';
import type { RemoteApp } from './remote-app.js';

/** How many of the newest migrations the text names. The JSON has all. */
const MAX_MIGRATIONS = 5;

type Part = GroupReport & { readonly group: string };

export async function status(app: RemoteApp, call: Call): Promise<number> {
  const parts: Part[] = [];
  for (const group of await app.groups()) parts.push({ group, ...(await app.inGroup('Report', { group })) });
  const report = combineReports(parts.map((part) => part.report));
  const tables = new Map<string, number>();
  for (const [name, rows] of parts.flatMap((part) => part.tables)) tables.set(name, (tables.get(name) ?? 0) + rows);
  const { description } = app;
  const { isSharded, ...rest } = description;
  const shardGroups = isSharded ? parts.length : undefined;
  const partial = partialMigrations(parts);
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
      ...[...warnings(description, report), ...Object.entries(partial).map(partialText)].map(
        (line) => `warning: ${printable(line)}`,
      ),
    ],
    () => ({
      ...rest,
      shardGroups,
      ...report,
      ...(isSharded && { partialMigrations: partial }),
      tables: Object.fromEntries(tables),
    }),
  );
  return EXIT.ok;
}

/** By migration that only some shards have: the groups that lack it. */
function partialMigrations(parts: readonly Part[]): Record<string, string[]> {
  const names = new Set(parts.flatMap(({ report }) => report.migrations ?? []));
  const lacking = (name: string): string[] =>
    parts.flatMap(({ group, report }) => (report.migrations?.includes(name) === true ? [] : group));
  return Object.fromEntries(
    [...names].map((name) => [name, lacking(name)] as const).filter(([, { length }]) => length > 0),
  );
}

function partialText([name, groups]: readonly [string, string[]]): string {
  return `the migration ${name} has not run in ${groupsText(groups)}: finish the deploy`;
}

function summary(app: AppDescription, report: AppReport, groups: number): string[][] {
  const storage = app.storage === 'sqlite' ? 'SQLite' : 'memory';
  return [
    ['app', app.name],
    ...(app.replicate === 'changes' ? migrationRows(report) : versionRows(report)),
    ['state', app.isSharded ? `${storage}, on shards in ${groups} ${groups === 1 ? 'group' : 'groups'}` : storage],
    ['commands', app.commands.join(', ')],
    ['queries', app.queries.join(', ') || '-'],
  ];
}

function versionRows(report: AppReport): string[][] {
  const members = Object.entries(report.members).map(([id, version]) => `${id} has version ${version}`);
  return [
    ['version in force', report.version === 0 ? 'none yet: the class app runs' : String(report.version)],
    ['members that respond', members.sort().join(', ') || '-'],
  ];
}

function migrationRows({ migrations = [], members }: AppReport): string[][] {
  const earlier = migrations.length > MAX_MIGRATIONS ? [`${migrations.length - MAX_MIGRATIONS} earlier`] : [];
  return [
    ['applied migrations', printable([...earlier, ...migrations.slice(-MAX_MIGRATIONS)].join(', ')) || 'none'],
    ['members that respond', Object.keys(members).sort().join(', ') || '-'],
  ];
}

function section(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return rows.length === 0 ? [] : ['', table([header, ...rows])];
}

function warnings({ replicate }: AppDescription, report: AppReport): string[] {
  const { upgradeError, waitingTasks = [], wrongClocks = {}, clockProblem } = report;
  const failure = replicate === 'changes' ? 'a node is not ready' : 'the last migration has failed';
  const wrong = Object.entries(wrongClocks).map(([id, ahead]) => wrongClockText(id, ahead));
  return [
    ...(upgradeError === undefined ? [] : [`${failure}: ${upgradeError}`]),
    ...(report.switchWaitsFor?.length === 0 ? ['the log of calls from before 0.5.0 has not ended yet'] : []),
    ...(report.switchWaitsFor ?? []).map((reason) => `the log of calls from before 0.5.0 waits for ${reason}`),
    ...Object.entries(report.lackedMigrations ?? {}).map(
      ([id, count]) => `the build of ${id} lacks ${count} of the applied migrations`,
    ),
    ...waitingTasks.map((task) => `a due ${task} waits, because the leader's code lacks its name or refuses its input`),
    ...(clockProblem === undefined ? wrong : [clockProblem]),
  ];
}

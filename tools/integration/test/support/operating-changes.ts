import { rejects } from 'node:assert/strict';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { asReleased } from '@lolraft/app/internal';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import { connectionOf } from '@lolraft/cli';
import { processTerminal } from '@lolraft/cli/internal';
import { run } from '@lolraft/raftctl';
import { freePort, LocalCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredApp, defineApp, start, Table } from 'lolraft';
import { afterEach, it } from 'mocha';

export type State = { rows: Table<number, number> } | Database;
type Notes = ReturnType<typeof notes>;

export interface Listed {
  readonly index: number;
  readonly name?: string;
  readonly input?: number;
  readonly error?: string;
  readonly migrations?: string[];
  readonly hasNoEffect?: true;
}

const SCHEMA =
  'CREATE TABLE rows (key INTEGER PRIMARY KEY, value, parent REFERENCES rows DEFERRABLE INITIALLY DEFERRED)';
/** On SQLite, this row breaks a foreign key at its commit. */
export const ORPHAN = 99;

/** Each migration doubles the values, except that `bad` fails. */
export function notes(kind: string, migrations: string[], more: object = {}) {
  const each = <T>(make: (name: string) => T) => Object.fromEntries(migrations.map((name) => [name, make(name)]));
  const tableOf = (name: string): string => (name === 'bad' ? 'missing' : 'rows');
  // The SQL contains the migration's name, because equal SQL under another name counts as a rename.
  const update = (name: string): string => `UPDATE ${tableOf(name)} SET value = 2 * value WHERE '${name}' IS NOT NULL`;
  const options: object = {
    ...(kind === 'SQLite'
      ? { state: sqlite({ schema: SCHEMA, ...each(update) }) }
      : { migrations: each((name) => ({ rows: { [tableOf(name)]: (value: number) => 2 * value } })) }),
    ...more,
  };
  return defineApp({
    privateInputs: false,
    name: 'notes',
    state: (): State => ({ rows: new Table() }),
    commands: {
      add(state, n: number) {
        if ('rows' in state) state.rows.set(n, n);
        else state.prepare('INSERT INTO rows VALUES (?, ?, ?)').run(n, n, n === ORPHAN ? -1 : null);
      },
    },
    queries: {
      all: (state): unknown[] =>
        'rows' in state
          ? [...state.rows.values()]
          : state
              .prepare('SELECT value FROM rows')
              .all()
              .flatMap((row) => Object.values(row as Record<string, unknown>)),
    },
    ...options,
  });
}

export function select(file: string, sql: string): unknown[][] {
  type Open = new (file: string) => { prepare(sql: string): { all(): Record<string, unknown>[] }; close(): void };
  const binding = createRequire(import.meta.url)(SQLITE_BINDING) as Open & { DatabaseSync?: Open };
  const database = new (binding.DatabaseSync ?? binding)(file);
  try {
    return database
      .prepare(sql)
      .all()
      .map((row) => Object.values(row));
  } finally {
    database.close();
  }
}

export const cluster: LocalCluster = new LocalCluster();
export const archive = (): string => cluster.path('archive');
let count = 0;

export async function listen(...ids: string[]): Promise<void> {
  cluster.members = {};
  for (const id of ids) cluster.members[id] = `ws://127.0.0.1:${await freePort()}`;
}

/** Returns the standard output. @throws with all output, if the command fails. */
export async function raftctl(...args: (string | number)[]): Promise<string> {
  const [out, notices]: [string[], string[]] = [[], []];
  const terminal = {
    ...processTerminal,
    print: (line: string) => void out.push(line),
    note: (line: string) => void notices.push(line),
    progress: () => undefined,
  };
  const endpoints = Object.values(cluster.members).join();
  const code = await run([...args.map(String), '--endpoints', endpoints], { terminal, connect: connectionOf });
  if (code !== 0) throw new Error([...out, ...notices].join('\n'));
  return out.join('\n');
}

export const jsonLines = async <T = Listed>(...args: string[]): Promise<T[]> =>
  (await raftctl(...args, '--json')).split('\n').map((line) => JSON.parse(line) as T);
export const archivedLog = (): Promise<Listed[]> => jsonLines('archive', 'log', archive());
export const recentLog = async (...args: string[]): Promise<Listed[]> =>
  (JSON.parse(await raftctl('app', 'log', '--json', ...args)) as { commands: Listed[] }).commands;

export function backups(): string[] {
  const folder = cluster.path('archive', 'backups');
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return names
    .filter((name) => /[/\\]\d{16}-[\w-]+$/.test(name))
    .map((name) => `${folder}/${name}`)
    .sort()
    .reverse();
}

/** Whether a backup has a log of changes. The name of one with a log of calls has the version of the app. */
export const isOfChanges = (backup: string): boolean => /-0-\d+$/.test(backup);

export async function deploy<A extends DeclaredApp>(app: A, id = 'n1', options: object = {}) {
  await cluster.stop(id);
  const common = {
    sqlite: SQLITE_BINDING,
    backup: { to: archive(), logInterval: 20 },
    consensus: { checkInterval: 20 },
  };
  const node = cluster.adopt(await start({ ...cluster.options(id), ...common, ...options, app }));
  await until(() => backups().length > 0, 'the first backup');
  return node;
}

/** Stops the node once the archive has the log of its last command. */
export async function stopArchived(): Promise<void> {
  const last = new RegExp(`^${(await recentLog()).at(-1)!.index} `, 'm');
  await until(async () => last.test(await raftctl('archive', 'log', archive())), 'the last command is archived');
  await cluster.stop('n1');
}

/** The values of a restored cluster, after it has added a 0. A refused restore must leave no cluster behind. */
export async function restored(app: Notes, target: object = {}): Promise<unknown[]> {
  const options = { ...cluster.options('drill'), members: { drill: 'ws://127.0.0.1:0' }, sqlite: SQLITE_BINDING };
  const node = await start({ ...options, app, drill: true, restore: { from: archive(), ...target } });
  try {
    await node.commands.add(0);
    return await node.queries.all();
  } finally {
    await node.close();
    rmSync(options.folder, { recursive: true });
  }
}

export async function exportFile(...args: (string | number)[]): Promise<string> {
  const file = cluster.path(`${count++}.db`);
  await raftctl('app', 'export', file, '--sqlite', SQLITE_BINDING, ...args).finally(() =>
    expect(readdirSync(cluster.folder).filter((name) => name.includes('.partial'))).to.deep.equal([]),
  );
  return file;
}

/** The values of an export of the archive, in the order of their keys and not of their commands. */
export const exported = async (...args: (string | number)[]): Promise<number[]> =>
  select(await exportFile('--from', archive(), ...args), 'SELECT value FROM rows ORDER BY key')
    .flat()
    .map(Number);

/** Stops the cluster after each test. Call it in each suite. */
export function useCluster(): void {
  afterEach(() => cluster[Symbol.asyncDispose]());
}

/** The tests that both kinds of state must pass. */
export function itRestoresAnyPoint(kind: 'memory' | 'SQLite'): void {
  it(`exports and restores the points around a migration, in ${kind}`, async () => {
    await listen('n1');
    await (await deploy(notes(kind, []))).commands.add(1);
    const at = new Date().toISOString();
    const next = notes(kind, ['double']);
    await (await deploy(next)).commands.add(5);
    const { index } = (await recentLog('--name', '(migration)')).at(-1)!;
    await stopArchived();
    // With only the first backup left, an export or a restore must replay the migration.
    for (const file of backups().slice(1)) rmSync(file);
    expect(await raftctl('archive', 'log', archive()))
      .to.match(new RegExp(`^${index} .* \\(migration\\) double$`, 'm'))
      .and.not.match(/beginMigration|"fragment"/);
    expect(await exported()).to.deep.equal([2, 5]);
    expect(await exported('--before', index + 1)).to.deep.equal([2]);
    expect(await exported('--before', index)).to.deep.equal([1]);
    expect(await exported('--at', at)).to.deep.equal([1]);

    await rejects(restored(next, { before: index }), /runs the migration double on the restored state.*--migrate/);
    await rejects(restored(notes(kind, ['other'])), /does not fit the backup: .* other, but lacks the applied double/);
    expect(await restored(notes(kind, []), { before: index })).to.deep.equal([0, 1]);
    expect(await restored(next, { before: index, migrate: true })).to.deep.equal([0, 2]);
    expect(await restored(notes(kind, ['double', 'again']))).to.deep.equal([0, 4, 10]);
    expect(cluster.output).to.include('runs the migration again on the restored state');
  });

  it(`restores the points around the end of a log of calls, in ${kind}`, async () => {
    await listen('n1');
    const app = notes(kind, [], { version: 4 });
    await (await deploy(asReleased(app))).commands.add(1);
    const node = await deploy(app);
    await cluster.logged('logs changes from now on');
    await node.commands.add(2);
    await until(() => backups().some(isOfChanges), 'the backup of the switch');
    await stopArchived();
    const log = await archivedLog();
    const switched = { before: log.findLast((entry) => JSON.stringify(entry).includes('"beginChanges"'))!.index + 1 };
    const calls = { before: log.find(({ input }) => input === 1)!.index + 1 };
    for (const file of backups().slice(1)) if (!isOfChanges(file)) rmSync(file);
    expect(await exported('--before', switched.before)).to.deep.equal([1]);
    expect(await restored(app, switched)).to.deep.equal([0, 1]);
    await rejects(restored(notes(kind, ['double'], { version: 4 }), switched), /runs the migration double/);
    await rejects(exported('--before', calls.before), /needs a log of calls from entry \d+ on/);
    expect(await restored(app, calls)).to.deep.equal([0, 1]);

    const later = notes(kind, [], { version: 5 });
    await rejects(restored(later, calls), /pass the declaration of version 4 as previous/);
    await rejects(restored(later), /does not fit the backup: the data has version 4 for good/);
    expect(await restored(app)).to.deep.equal([0, 1, 2]);
  });
}

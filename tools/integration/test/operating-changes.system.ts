import { rejects } from 'node:assert/strict';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import { connectionOf, processTerminal } from '@lolraft/cli';
import { run } from '@lolraft/raftctl';
import { shardApp } from '@lolraft/sharding/declared';
import { freePort, LocalCluster, prepareSqlite, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredApp, defineApp, start, Table } from 'lolraft';
import { afterEach, before, describe, it } from 'mocha';

type State = { rows: Table<number, number> } | Database;
type Notes = ReturnType<typeof notes>;

interface Listed {
  readonly index: number;
  readonly name?: string;
  readonly input?: number;
  readonly error?: string;
  readonly migrations?: string[];
  readonly hasNoEffect?: true;
}

const SCHEMA = `CREATE TABLE rows (key INTEGER PRIMARY KEY, value, parent REFERENCES rows DEFERRABLE INITIALLY DEFERRED)`;
/** On SQLite, this row breaks a foreign key at its commit. */
const ORPHAN = 99;

/** Without `migrations`, it logs calls. Each migration doubles the values, except that `bad` fails. */
function notes(kind: string, migrations?: string[], more: object = {}) {
  const each = <T>(make: (name: string) => T) =>
    Object.fromEntries(migrations?.map((name) => [name, make(name)]) ?? []);
  const tableOf = (name: string): string => (name === 'bad' ? 'missing' : 'rows');
  const sql = migrations && { schema: SCHEMA, ...each((name) => `UPDATE ${tableOf(name)} SET value = 2 * value`) };
  const options: object = {
    ...(migrations && { replicate: 'changes' }),
    ...(kind === 'SQLite'
      ? { state: sql ? sqlite(sql) : sqlite(SCHEMA) }
      : { migrations: each((name) => ({ rows: { [tableOf(name)]: (value: number) => 2 * value } })) }),
    ...more,
  };
  return defineApp({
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

function select(file: string, sql: string): unknown[][] {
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

describe('operating an app that replicates changes', function () {
  this.timeout(120_000);
  const cluster = new LocalCluster();
  const archive = (): string => cluster.path('archive');
  let count = 0;
  before(prepareSqlite);
  afterEach(() => cluster[Symbol.asyncDispose]());

  async function listen(...ids: string[]): Promise<void> {
    cluster.members = {};
    for (const id of ids) cluster.members[id] = `ws://127.0.0.1:${await freePort()}`;
  }

  /** Returns the standard output. @throws with all output, if the command fails. */
  async function raftctl(...args: (string | number)[]): Promise<string> {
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

  const jsonLines = async <T = Listed>(...args: string[]): Promise<T[]> =>
    (await raftctl(...args, '--json')).split('\n').map((line) => JSON.parse(line) as T);
  const archivedLog = (): Promise<Listed[]> => jsonLines('archive', 'log', archive());
  const recentLog = async (...args: string[]): Promise<Listed[]> =>
    (JSON.parse(await raftctl('app', 'log', '--json', ...args)) as { commands: Listed[] }).commands;

  function backups(): string[] {
    const folder = cluster.path('archive', 'backups');
    const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
    return names
      .filter((name) => /[/\\]\d{16}-[\w-]+$/.test(name))
      .map((name) => `${folder}/${name}`)
      .sort()
      .reverse();
  }

  async function deploy<A extends DeclaredApp>(app: A, id = 'n1', options: object = {}) {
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
  async function stopArchived(): Promise<void> {
    const last = new RegExp(`^${(await recentLog()).at(-1)!.index} `, 'm');
    await until(async () => last.test(await raftctl('archive', 'log', archive())), 'the last command is archived');
    await cluster.stop('n1');
  }

  /** The values of a restored cluster, after it has added a 0. A refused restore must leave no cluster behind. */
  async function restored(app: Notes, target: object = {}): Promise<unknown[]> {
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

  async function exportFile(...args: (string | number)[]): Promise<string> {
    const file = cluster.path(`${count++}.db`);
    await raftctl('app', 'export', file, '--sqlite', SQLITE_BINDING, ...args).finally(() =>
      expect(readdirSync(cluster.folder).filter((name) => name.includes('.partial'))).to.deep.equal([]),
    );
    return file;
  }

  const exported = async (...args: (string | number)[]): Promise<number[]> =>
    select(await exportFile('--from', archive(), ...args), 'SELECT value FROM rows')
      .flat()
      .map(Number);

  for (const kind of ['memory', 'SQLite']) {
    it(`exports and restores the points around a migration, in ${kind}`, async () => {
      await listen('n1');
      await (await deploy(notes(kind, []))).commands.add(1);
      const at = new Date().toISOString();
      const next = notes(kind, ['double']);
      await (await deploy(next)).commands.add(5);
      const { index } = (await recentLog('--name', '(migration)')).at(-1)!;
      await stopArchived();
      // The migration is replayed then.
      for (const file of backups().slice(1)) rmSync(file);
      expect(await raftctl('archive', 'log', archive())).to.match(
        new RegExp(`^${index} .* \\(migration\\) double$`, 'm'),
      );
      expect(await exported()).to.deep.equal([2, 5]);
      expect(await exported('--before', index + 1)).to.deep.equal([2]);
      expect(await exported('--before', index)).to.deep.equal([1]);
      expect(await exported('--at', at)).to.deep.equal([1]);

      await rejects(restored(next, { before: index }), /runs the migration double on the restored state.*--migrate/);
      await rejects(
        restored(notes(kind, ['other'])),
        /does not fit the backup: .* other, but lacks the applied double/,
      );
      expect(await restored(notes(kind, []), { before: index })).to.deep.equal([0, 1]);
      expect(await restored(next, { before: index, migrate: true })).to.deep.equal([0, 2]);
      expect(await restored(notes(kind, ['double', 'again']))).to.deep.equal([0, 4, 10]);
      expect(cluster.output).to.include('runs the migration again on the restored state');
    });

    it(`needs no old code from the move on, and goes back by a restore, in ${kind}`, async () => {
      await listen('n1');
      const [previous, plain] = [notes(kind, undefined, { version: 4 }), notes(kind, [])];
      await (await deploy(previous)).commands.add(1);
      const node = await deploy(notes(kind, [], { previous }));
      await cluster.logged('replicates changes now');
      await node.commands.add(2);
      await until(() => backups().some((name) => /-0-\d+$/.test(name)), 'the backup of the move');
      await stopArchived();
      const log = await archivedLog();
      const moved = { before: log.findLast((entry) => JSON.stringify(entry).includes('"upgrade"'))!.index + 1 };
      const calls = { before: log.find(({ input }) => input === 1)!.index + 1 };
      for (const file of backups().slice(1)) if (!/-0-\d+$/.test(file)) rmSync(file);
      expect(await exported('--before', moved.before)).to.deep.equal([1]);
      expect(await restored(plain, moved)).to.deep.equal([0, 1]);
      await rejects(restored(notes(kind, ['double']), moved), /runs the migration double/);
      await rejects(exported('--before', calls.before), /needs a log of calls from entry \d+ on/);
      await rejects(restored(plain, calls), /needs version 4 of notes, which logs calls: pass .* as previous/);
      await rejects(restored(notes(kind, [], { previous }), calls), /moves it to a log of changes.*--migrate/);

      const state = kind === 'SQLite' ? sqlite(`${SCHEMA}; CREATE TABLE extra (id)`) : () => ({ extra: 0 });
      await rejects(restored(notes(kind, undefined, { state })), /does not fit the backup: a return .*extra/s);
      expect(await restored(previous)).to.deep.equal([0, 1, 2]);
      expect(cluster.output).to.include('returns it to a log of calls');
    });
  }

  it('restores from a backup that is older than the initial state', async () => {
    await listen('n1');
    let isBroken = false;
    const state = (): State => {
      if (isBroken) throw new Error('no seed data');
      return { rows: new Table() };
    };
    const app = notes('memory', ['double'], { state });
    isBroken = true;
    await deploy(app);
    await cluster.logged('no seed data');
    expect(await raftctl('app', 'status')).to.match(/a node is not ready: n1: .*no seed data/);
    isBroken = false;
    await (await deploy(app)).commands.add(1);
    await stopArchived();
    for (const file of backups().slice(1)) rmSync(file);
    const { index } = (await archivedLog()).find(({ migrations }) => migrations)!;
    expect(await exported()).to.deep.equal([1]);
    await rejects(exported('--before', index), /no entry yet/);
    expect(await restored(app, { before: index })).to.deep.equal([0]);
    expect(await restored(app)).to.deep.equal([0, 1]);
  });

  it('reaches shards only through a cluster that logs calls', async () => {
    await listen('n1');
    const calls = defineApp({
      name: 'notes',
      state: () => ({ rows: new Table<string, number>() }),
      commands: { add: ({ rows }, key: string) => void rows.set(key, 1) },
      queries: { get: ({ rows }, key: string) => rows.get(key) },
    });
    const app = shardApp(calls, { add: (key) => key, get: (key) => key });
    const save = async (name: string): Promise<string> => {
      await raftctl('snapshot', 'save', cluster.path(name));
      await cluster.stop('n1');
      rmSync(cluster.path('n1'), { recursive: true });
      return cluster.path(name);
    };
    await (await deploy(defineApp({ ...calls, replicate: 'changes' }))).commands.add('a');
    const restore = await save('changes');
    await rejects(start({ ...cluster.options('n1'), app, restore }), /first restore it without shards/);
    await (await deploy(calls, 'n1', { restore })).commands.add('z');
    const file = await save('calls');
    const starting = start({ ...cluster.options('n1'), app, bootstrap: 'manual' });
    const [node] = await Promise.all([starting.then((each) => cluster.adopt(each)), raftctl('init', '--from', file)]);
    expect(await node.queries.get('a')).to.equal(1);
    await raftctl('shards', 'split', 'm');
    await rejects(exportFile(), /has shards/);
  });

  it('exports all fields, keys and names of a state in memory', async () => {
    await listen('n1');
    const app = defineApp({
      name: 'odd',
      replicate: 'changes',
      state: () => ({
        since: new Date(0),
        a: new Table<string | number | [string, number], unknown>(),
        A: new Table(),
        _fields: new Table(),
        'sqlite_"': new Table(),
      }),
      commands: {
        fill({ a }) {
          a.set(7, { n: 1n });
          a.set(['x', 1], [null]);
          a.set('7', 'ü');
        },
      },
    });
    await (await deploy(app)).commands.fill();
    const file = await exportFile();
    expect(select(file, 'SELECT name FROM sqlite_schema').join()).to.equal('_fields,a,_A,__fields,_sqlite_"');
    expect(select(file, 'SELECT * FROM _fields')).to.deep.equal([['since', '{"$date":"1970-01-01T00:00:00.000Z"}']]);
    expect(select(file, 'SELECT * FROM a')).to.deep.equal([
      [7, '{"n":{"$bigint":"1"}}'],
      ['["x",1]', '[null]'],
      ['7', '"ü"'],
    ]);
    await rejects(exportFile('--before', 5), /need --from with an archive/);
  });

  it('lists no stale entry of SQLite as a command', async () => {
    await listen('n1');
    const node = await deploy(notes('SQLite', []));
    await node.commands.add(0);
    const expected = ['0'];
    // Only a command in the batch of the failing one becomes stale, and a busy machine may end that batch early.
    await until(async () => {
      const n = ORPHAN + expected.length;
      await Promise.all([rejects(node.commands.add(ORPHAN), { appCode: 'SQLITE_CONSTRAINT' }), node.commands.add(n)]);
      expected.push(`${ORPHAN}SQLITE_CONSTRAINT`, `${n}`);
      return (await raftctl('archive', 'log', archive())).includes('(no effect)');
    }, 'a stale entry');
    const recent = await recentLog('--limit', '1000');
    await stopArchived();
    const dump = await jsonLines<{ app?: Listed }>('log', 'dump', cluster.path('n1'), '--payload');
    for (const log of [recent, await archivedLog(), dump.flatMap(({ app }) => app ?? [])])
      expect(log.filter(({ name }) => name === 'add').map(({ input, error = '' }) => `${input}${error}`)).to.deep.equal(
        expected,
      );
    expect(await exported()).to.deep.equal(expected.map(Number).filter(Number.isInteger));
  });

  it('skips no entry on which later changes depend', async () => {
    await listen('n1');
    const app = notes('memory', []);
    const node = await deploy(app);
    for (const n of [1, 2]) await node.commands.add(n);
    const [first, last] = (await recentLog()).map(({ index }) => index) as [number, number];
    // The node's own `close` would take a snapshot, which covers the entries.
    await node.raft.close();
    await cluster.stop('n1');
    const skip = (index: number): Promise<string> => raftctl('log', 'skip', cluster.path('n1'), index, '--yes');
    await rejects(skip(first), new RegExp(`later changes depend on it \\(1, up to entry ${last}\\)`));
    await skip(last);
    const restarted = await deploy(app);
    await restarted.commands.add(3);
    expect(await restarted.queries.all()).to.deep.equal([1, 3]);
  });

  it('names the node whose migration has failed, and halts the rollout', async () => {
    await listen('n1', 'n2', 'n3');
    await Promise.all(['n1', 'n2', 'n3'].map((id) => deploy(notes('memory', ['double']), id)));
    await raftctl('app', 'command', 'add', 1);
    const app = notes('memory', ['double', 'bad'], { queries: {} });
    const node = await deploy(app, 'n1', { http: '127.0.0.1:0', statusPage: true });
    await cluster.logged('the migration bad has failed');
    await until(() => ['n2', 'n3'].includes(node.raft.status().leader ?? ''), 'the old build leads');
    await until(async () => (await raftctl('app', 'status')).includes('n1: the migration bad has failed'), 'a warning');
    expect(await raftctl('app', 'status'))
      .to.match(/^applied migrations +double$/m)
      .and.not.include('version');
    expect(JSON.parse(await raftctl('app', 'query', 'all'))).to.deep.equal([1]);
    await rejects(raftctl('app', 'query', 'typo'), /the leader's build of notes has no query typo/);
    await rejects(raftctl('status'), /n1: the migration bad has failed/);
    await rejects(raftctl('can-stop', 'n2'), /the build of another node cannot serve \(n1: /);
    await raftctl('can-stop', 'n1', '--wait');
    expect(node.metrics())
      .to.match(/^lol_app_migrations 1$/m)
      .and.match(/^lol_app_migrations_pending 1$/m);
    const page = await (await fetch(`${node.httpUrl}/status`)).text();
    expect(page).to.include('Last migration</dt><dd>double').and.not.include('App version');
    expect(page.split('n1: the migration bad has failed')).to.have.length(2);
  });
});

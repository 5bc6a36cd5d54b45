// Installs Drizzle and drizzle-kit, and runs what they really generate.
import { mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { asReleased } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { type Migrations, migrations, sqlite } from '../src/index.js';
import { changesApp, type SqlApp, sqlApp } from './support/app.js';
import { BINDING, ROOT } from './support/binding.js';
import { ChangesReplica } from './support/changes-replica.js';
import { Cluster, failure, run } from './support/cluster.js';
import { OUTPUT_OF_USE, writeProgram, writePrograms } from './support/pages.js';
import { createFile, schemaOf as schemaOfFile } from './support/plain.js';
import { TestReplica } from './support/test-replica.js';

const OPTIONS = { sqlite: BINDING, timeout: 60_000 };

const FIRST = { name: 'name: text()', columns: '', keys: '', child: '', onDelete: 'cascade', view: '' };
type Shape = typeof FIRST;

function schemaOf({ name, columns, keys, child, onDelete, view }: Shape): string {
  return `import { sql } from 'drizzle-orm';
    import { check, index, integer, sqliteTable, sqliteView, text, uniqueIndex } from 'drizzle-orm/sqlite-core';
    export const shows = sqliteTable('shows', {
      id: integer().primaryKey({ autoIncrement: true }), up: integer().references(() => shows.id), ${name}, ${columns}
    }, (t) => [${keys}]);
    export const seats = sqliteTable('seats', {
      id: integer().primaryKey(), show: integer().references(() => shows.id, { onDelete: '${onDelete}' }), ${child}
    });
    ${view && `export const ids = sqliteView('ids').as((q) => q.select({ ${view} }).from(shows));`}`;
}

const FIRST_ROWS = `INSERT INTO shows (name) VALUES ('a'), ('b'); DELETE FROM shows WHERE id = 2;
  INSERT INTO seats VALUES (1, 1)`;
const TRIGGER = 'CREATE TRIGGER touch AFTER INSERT ON seats BEGIN UPDATE shows SET up = id WHERE id = new.show; END;';

/** A change of the shape, or the text of a custom migration. */
const CHANGES: Readonly<Record<string, Partial<Shape> | string>> = {
  view: { view: 'id: shows.id' },
  not_null: { name: 'name: text().notNull()' },
  default_and_column: { name: `name: text().notNull().default("it's")`, columns: 'price: integer().default(3)' },
  check_and_index: { keys: "check('positive', sql`${t.price} > 0`), index('by_price').on(t.price)" },
  unique: { name: 'name: text().notNull().unique()' },
  foreign_key: { onDelete: 'no action' },
  new_foreign_key: { child: 'other: integer().references(() => shows.id)' },
  custom: `UPDATE shows SET price = price + 1;--> statement-breakpoint\n${TRIGGER}`,
  other_index: { keys: "uniqueIndex('cheap').on(t.price, t.id).where(sql`price < 9`)" },
  no_index: { keys: '', name: 'name: text().notNull()' },
  rename: { name: 'title: text().notNull()' },
  generated: { name: 'title: text()', columns: "price: integer(), loud: text().generatedAlwaysAs(sql`upper('a')`)" },
  drop_column: { columns: 'price: integer()' },
  other_view: { view: 'id: shows.id, title: shows.title' },
};

/** A log of changes needs this for the rebuilds that lose a later column or index. */
const DROPS = '-- drops by_price, cheap, shows_name_unique, shows.loud';

/** Deploys one migration after the other. A leader commits its trial, and a follower replays that. */
async function compareTrialsWithReplays(files: Migrations['files']): Promise<void> {
  let log: ChangesReplica['log'] = [];
  for (let count = 1; count <= files.length; count++) {
    const build = Object.fromEntries(files.slice(0, count).map(({ name, sql }) => [name, `${DROPS}\n${sql}`]));
    await using leader = new ChangesReplica(changesApp(build));
    if (count > 1) await leader.apply(log);
    await leader.migrate();
    if (count === 1) await leader.batch(['exec', FIRST_ROWS]);
    await using follower = await leader.follower();
    expect(await follower.state()).to.equal(await leader.state());
    ({ log } = leader);
  }
}

/** Lets drizzle-kit prompt without a terminal, and chooses its second option: the rename. */
const TERMINAL = `
  Object.assign(process.stdin, { isTTY: true, setRawMode() {} });
  Object.assign(process.stdout, { isTTY: true, columns: 200 });
  process.stdin.on('newListener', (event) => event === 'keypress' && setImmediate(() => {
    for (const name of ['down', 'return']) process.stdin.emit('keypress', undefined, { name });
  }));`;

function appOf(relations: string): string {
  return `
  import { deepEqual, rejects } from 'node:assert/strict';
  import { extendedCode, inWorker, sqlite } from '@lolraft/app-sqlite';
  import * as orm from 'drizzle-orm';
  import { drizzle } from 'drizzle-orm/better-sqlite3';
  import { alias, blob, integer, numeric, real, sqliteTable, text } from 'drizzle-orm/sqlite-core';
  import { defineApp, start } from 'lolraft';
  import { testCluster } from 'lolraft/testing';

  const t = sqliteTable('t', {
    id: integer().primaryKey(), up: integer(), big: blob({ mode: 'bigint' }), exact: numeric({ mode: 'bigint' }),
    bytes: blob({ mode: 'buffer' }), json: text({ mode: 'json' }), at: integer({ mode: 'timestamp_ms' }),
    flag: integer({ mode: 'boolean' }), part: real(),
  });
  const schema =
    'CREATE TABLE t (id INTEGER PRIMARY KEY, up, big BLOB, exact NUMERIC, bytes, json, at, flag, part REAL)';
  const row = {
    id: 1, up: null, big: 2n ** 70n, exact: 2n ** 62n + 1n, bytes: Buffer.of(0, 255), json: { a: [1] },
    at: new Date(5), flag: true, part: 2,
  };
  const options = { sqlite: 'better-sqlite3', timeout: 60_000 };
  const app = defineApp({
    name: 'a',
    state: sqlite(schema, (client) => drizzle({ client, ${relations} })),
    commands: {
      add: (db) => deepEqual(db.insert(t).values(row).returning().get(), row),
      again: (db) => void db.run(orm.sql\`INSERT INTO t (id) VALUES (1)\`),
      caught(db) {
        try {
          return db.insert(t).values({ id: 1 }).run();
        } catch (error) {
          return extendedCode(error);
        }
      },
      misplaced: (db) => inWorker(db.select().from(t)),
      nested(db) {
        const { changes } = db.transaction((tx) => tx.insert(t).values({ id: 2, up: 1 }).run());
        try {
          db.transaction((tx) => { tx.insert(t).values({ id: 3, up: 1 }).run(); tx.rollback(); });
        } catch (error) {
          if (!(error instanceof orm.TransactionRollbackError)) throw error;
        }
        return changes;
      },
    },
    queries: {
      check(db) {
        deepEqual(db.select().from(t).get(), row);
        deepEqual(db.select({ n: orm.count() }).from(t).all(), [{ n: 2 }]);
        const found = db.query.t.findMany({ columns: { id: true }, with: { parent: { columns: { at: true } } } });
        return found.sync();
      },
      slow(db) {
        const parent = alias(t, 'parent');
        const withParent = { columns: { id: true }, with: { parent: { columns: { at: true } } } } as const;
        return Promise.all([
          inWorker(db.select().from(t).leftJoin(parent, orm.eq(t.up, parent.id)).orderBy(t.id)),
          inWorker(db.select({ rows: orm.count(), latest: orm.max(t.at) }).from(t)),
          inWorker(db.query.t.findMany(withParent)),
          inWorker(db.query.t.findFirst()),
          inWorker(db.query.t.findFirst({ offset: 2 })),
        ]);
      },
      write: (db) => inWorker(db.delete(t).returning()),
    },
  });
  await using cluster = await testCluster(app, options);
  await cluster.commands.add();
  for (const call of [cluster.commands.add, cluster.commands.again])
    await rejects(call(), { appCode: 'SQLITE_CONSTRAINT' });
  deepEqual(await cluster.commands.nested(), 1);
  deepEqual(await cluster.queries.check(), [{ id: 1, parent: null }, { id: 2, parent: { at: row.at } }]);
  deepEqual(await cluster.commands.caught(), 'SQLITE_CONSTRAINT_PRIMARYKEY');

  // Only a database in a file has a worker thread.
  const members = { n1: 'ws://127.0.0.1:0' };
  await using node = await start({ ...options, id: 'n1', members, app });
  await node.commands.add();
  await node.commands.nested();
  const [joined, totals, many, first, none] = await node.queries.slow();
  deepEqual(joined.map((each) => [each.t.id, each.parent]), [[1, null], [2, row]]);
  deepEqual(totals satisfies { rows: number; latest: Date | null }[], [{ rows: 2, latest: row.at }]);
  deepEqual(many.map(({ id, parent }) => [id, parent?.at?.getTime()]), [[1, undefined], [2, 5]]);
  // @ts-expect-error findFirst may find nothing.
  void first.id;
  deepEqual([first, none], [row, undefined]);
  await rejects(node.commands.misplaced(), { appCode: 'SQL_REFUSED' });
  await rejects(node.queries.write(), { appCode: 'OUTSIDE_COMMAND' });

  await using plain = await testCluster(defineApp({
    name: 'b',
    state: sqlite(schema, (db) => ({ db, orm: drizzle(db as never) })),
    commands: { add: ({ orm }) => void orm.insert(t).values({ id: 7 }).run() },
    queries: { ids: ({ db }) => db.prepare<{ id: number }>('SELECT id FROM t').all().map(({ id }) => id) },
  }), options);
  await plain.commands.add();
  console.log(await plain.queries.ids());`;
}

function usersOf(columns = '', tables = ''): string {
  return `import { randomUUID } from 'node:crypto';
    import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
    export const users = sqliteTable('users', {
      id: text().primaryKey().$defaultFn(randomUUID),
      at: integer({ mode: 'timestamp_ms' }).$defaultFn(() => new Date()), ${columns}
    });
    ${tables}`;
}

/** Deploys the last migration before the one that precedes it, as after a merge. */
const WITH_CHANGES = `
  import { deepEqual, match } from 'node:assert/strict';
  import { migrations, sqlite } from '@lolraft/app-sqlite';
  import { drizzle } from 'drizzle-orm/better-sqlite3';
  import { defineApp } from 'lolraft';
  import { testCluster } from 'lolraft/testing';
  import { coupons, users } from './tables.mts';

  const { files } = migrations('merged');
  const deployed = defineApp({
    name: 'users',
    state: sqlite({ files: files.filter(({ name }) => !name.endsWith('coupons')) }, (client) => drizzle({ client })),
    commands: { add: (db, email: string) => db.insert(users).values({ email }).returning().get() },
    queries: { users: (db) => db.select().from(users).orderBy(users.email).all() },
  });
  await using cluster = await testCluster(deployed, { sqlite: 'better-sqlite3', timeout: 60_000 });
  const ann = await cluster.commands.add('ann');
  match(ann.id, /^[0-9a-f-]{36}$/);
  const merged = await cluster.deploy(defineApp({
    ...deployed,
    state: sqlite(migrations('merged'), (client) => drizzle({ client })),
    queries: { ...deployed.queries, coupons: (db) => db.select().from(coupons).all() },
  }));
  const bob = await merged.commands.add('bob');
  deepEqual(await merged.queries.users(), [ann, bob]);
  deepEqual(await merged.queries.coupons(), []);
  console.log((await merged.status()).migrations?.map((name) => name.split('_')[1]).join());`;

for (const [orm, kit, relations] of [
  [
    '0.45.4',
    '0.31.11',
    'schema: { t, r: orm.relations(t, ({ one }) => ({ parent: one(t, { fields: [t.up], references: [t.id] }) })) }',
  ],
  [
    '1.0.0-rc.6',
    '1.0.0-rc.6',
    'relations: orm.defineRelations({ t }, (r) => ({ t: { parent: r.one.t({ from: r.t.up, to: r.t.id }) } }))',
  ],
] as const)
  describe(`Drizzle ${orm} with drizzle-kit ${kit}`, function () {
    this.timeout(600_000);
    let cwd: string;

    const node = async (...args: string[]): Promise<string> => {
      const { stdout } = await run(process.execPath, args, { cwd, env: { ...process.env, FORCE_COLOR: '0' } }).catch(
        (error: unknown) => expect.fail(`${String(error)}${(error as { stdout: string }).stdout}`),
      );
      return stdout.trim();
    };

    async function checkTypes(...files: string[]): Promise<void> {
      const flags = '--noEmit --strict --skipLibCheck --allowImportingTsExtensions --module nodenext --types node';
      await node(`${ROOT}node_modules/typescript/bin/tsc`, ...flags.split(' '), '--target', 'esnext', ...files);
    }

    /** Returns the name of the new migration. */
    async function generate(schema: string, out: string, name: string, ...options: string[]): Promise<string> {
      const flags = ['--dialect=sqlite', `--schema=${schema}`, `--out=${out}`, `--name=${name}`, ...options];
      const preload = name === 'rename' ? ['--require=./terminal.cjs'] : [];
      const output = await node(...preload, 'node_modules/.bin/drizzle-kit', 'generate', ...flags);
      // Drizzle 1.0 orders migrations by their time in seconds, so each needs a second of its own.
      const second = Math.floor(Date.now() / 1000);
      await until(() => Math.floor(Date.now() / 1000) > second, 'the next second begins');
      const last = migrations(path.join(cwd, out)).files.at(-1)!.name;
      expect(last.replace(/^\d+_/, ''), output).to.equal(name);
      return last;
    }

    before(async () => {
      cwd = mkdtempSync(path.join(tmpdir(), 'lol-drizzle-'));
      writeFileSync(path.join(cwd, 'package.json'), '{ "type": "module" }');
      writeFileSync(path.join(cwd, 'terminal.cjs'), TERMINAL);
      const packages = [`drizzle-orm@${orm}`, `drizzle-kit@${kit}`, '@types/better-sqlite3@7.6.13', '@types/node@26'];
      await run('npm', ['install', '--ignore-scripts', '--no-audit', ...packages], { cwd });
      for (const name of ['lolraft', '@lolraft', 'better-sqlite3'])
        symlinkSync(`${ROOT}node_modules/${name}`, path.join(cwd, 'node_modules', name));
    });
    after(() => rmSync(cwd, { recursive: true }));

    it('runs each kind of change, in a new cluster and in a deploy', async () => {
      const folder = path.join(cwd, 'changes');
      const version = (last: string, previous?: SqlApp): SqlApp =>
        defineApp({
          ...sqlApp(''),
          state: sqlite(migrations(folder, { last })),
          ...(previous && { previous, version: previous.version + 1 }),
        });
      let shape = FIRST;
      const change = async (name: string, edit: Partial<Shape> | string): Promise<string> => {
        if (typeof edit !== 'string') shape = { ...shape, ...edit };
        writeFileSync(path.join(cwd, 'schema.ts'), schemaOf(shape));
        if (typeof edit !== 'string') return generate('schema.ts', 'changes', name);
        const last = await generate('schema.ts', 'changes', name, '--custom');
        const file = readdirSync(folder).includes(last) ? `${last}/migration.sql` : `${last}.sql`;
        writeFileSync(path.join(folder, file), `\n${edit}`, { flag: 'a' });
        return last;
      };
      let app = version(await change('first', {}));
      // The versions of a log of calls, and then the same files as named migrations.
      let test = new TestReplica(asReleased(app), 'memory');
      const upgrade = async (next: SqlApp): Promise<void> => {
        await using old = test;
        test = await old.upgraded(next);
      };
      await test.batch(['exec', FIRST_ROWS]);
      for (const [name, edit] of Object.entries(CHANGES)) {
        app = version(await change(name, edit), app);
        await (await testCluster(app, OPTIONS)).close();
        await upgrade(app);
        expect(await test.sql('SELECT show FROM seats JOIN ids ON ids.id = show')).to.deep.equal([[1]]);
      }
      await compareTrialsWithReplays(migrations(folder).files);
      await test.batch(['exec', "INSERT INTO shows (title) VALUES ('c'); INSERT INTO seats (show) VALUES (3)"]);
      expect(await test.sql('SELECT id, up, title, price FROM shows')).to.deep.equal([
        [1, null, 'a', 4],
        [3, 3, 'c', null],
      ]);
      const withoutTrigger = version(await change('lost_trigger', { onDelete: 'cascade' }), app);
      expect(await failure(testCluster(withoutTrigger, OPTIONS))).to.include('drops its trigger touch');
      await upgrade(version(await change('trigger_again', TRIGGER), app));
      await using last = test;
      await last.sql('DELETE FROM shows WHERE id = 3');
      expect(await last.sql('SELECT show FROM seats')).to.deep.equal([[1]]);
    });

    it('runs column modes, errors, transactions and relations, and the programs of the docs, with types', async () => {
      writePrograms(cwd);
      await generate('schema.mts', 'drizzle', 'users');
      expect(await node('use.mjs')).to.equal(OUTPUT_OF_USE);
      writeProgram(cwd, 'app', appOf(relations));
      expect(await node('app.mjs')).to.equal('[ 7 ]');
      await checkTypes('use.mts', 'app.mts');
    });

    it('replicates the results of $defaultFn, and runs an empty and a merged migration', async () => {
      const coupons = "export const coupons = sqliteTable('coupons', { code: text() });";
      for (const [name, schema, ...options] of [
        ['users', usersOf()],
        ['empty', usersOf(), '--custom'],
        ['coupons', usersOf('', coupons)],
        ['email', usersOf('email: text()', coupons)],
      ] as const) {
        writeProgram(cwd, 'tables', schema);
        await generate('tables.mts', 'merged', name, ...options);
      }
      writeProgram(cwd, 'with-changes', WITH_CHANGES);
      expect(await node('with-changes.mjs')).to.equal('users,empty,email,coupons');
      await checkTypes('with-changes.mts');
    });

    it('imports a pulled database, if one follows the advice of the error', async () => {
      const restore = path.join(cwd, 'old.db');
      createFile(
        restore,
        `CREATE TABLE a (id INTEGER PRIMARY KEY AUTOINCREMENT, email VARCHAR(80) UNIQUE);
         CREATE TABLE b (id INT PRIMARY KEY); INSERT INTO a (email) VALUES ('ann')`,
      );
      await node('node_modules/.bin/drizzle-kit', 'pull', '--dialect=sqlite', '--url=old.db', '--out=pulled');
      const { files } = migrations(path.join(cwd, 'pulled'));
      expect(() => sqlite({ files })).to.throw('sqlite3 FILE .schema');
      const corrected = files.map(({ name }) => ({ name, sql: schemaOfFile(restore) }));
      const appWith = (...more: typeof files): SqlApp =>
        defineApp({ ...sqlApp(''), state: sqlite({ files: [...corrected, ...more] }) });
      await using cluster = await Cluster.of(1);
      await cluster.start('n1', { restore }, appWith());
      const { queries } = await cluster.start('n1', {}, appWith({ name: 'age', sql: 'ALTER TABLE a ADD age' }));
      expect(await queries.read('SELECT * FROM a')).to.deep.equal([[1, 'ann', null]]);
    });
  });

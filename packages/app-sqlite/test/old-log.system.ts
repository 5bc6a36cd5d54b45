import { asReleased } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { type DeclaredApp, defineApp } from 'lolraft';
import { type Database, type Migrations, sqlite } from '../src/index.js';
import { ROWS, type SqlApp, sqlApp } from './support/app.js';
import { Cluster, failure } from './support/cluster.js';

const ADD = 'INSERT INTO t (v) VALUES (1)';
const COLUMN = 'ALTER TABLE t ADD w';
const WIDE = ROWS.replace('v)', 'v, w)');
const DOUBLE = 'UPDATE t SET v = v * 2';
const WARNING = 'remove the option last';

const appOf = (schema: string | Migrations | Record<string, string>, parts: object = {}): SqlApp =>
  defineApp({ ...sqlApp(''), state: sqlite(schema as string), ...parts });
const folderOf = (files: Record<string, string>, last?: string): Migrations => ({
  last,
  files: Object.entries(files).map(([name, sql]) => ({ name, sql })),
});

/** A stopped node with a log of calls, and one row whose value is 1. */
async function released(app: DeclaredApp): Promise<Cluster> {
  const cluster = await Cluster.of(1);
  await (await cluster.start('n1', {}, asReleased(app))).commands.exec(ADD);
  await cluster.stop('n1');
  return cluster;
}

/** Restarts the node, and returns its values and its applied migrations once it logs changes. */
async function deploy(cluster: Cluster, app: DeclaredApp): Promise<unknown[]> {
  const node = await cluster.start('n1', {}, app);
  await until(async () => (await node.status()).migrations, 'changes are logged');
  await node.commands.exec('SELECT 1');
  return [(await node.queries.read('SELECT v FROM t')).flat(), (await node.status()).migrations];
}

describe('SQLite after a log of calls', function () {
  this.timeout(120_000);
  const text = appOf(ROWS);
  const inMemory = defineApp({ name: 'sql', state: () => ({ v: 0 }), commands: { exec: (state) => ++state.v } });
  const firstFile = appOf(folderOf({ rows: ROWS }, 'rows'));
  const ofMigrate = { version: 2, previous: text, migrate: (db: Database) => db.exec(COLUMN) };
  const ofMemory = {
    version: 2,
    previous: inMemory,
    migrate: ({ v }: { v: number }, db: Database) => db.prepare('INSERT INTO t (v) VALUES (?)').run(v),
  };
  const asObject = (files: Record<string, string>) => files;

  const FORMS = {
    'one text': [text, ROWS, { schema: ROWS }, {}, asObject],
    'an object': [appOf({ rows: ROWS, column: COLUMN }), undefined, { rows: ROWS, column: COLUMN }, {}, asObject],
    'a pending file': [
      firstFile,
      undefined,
      { rows: ROWS, column: COLUMN },
      { version: 2, previous: firstFile },
      folderOf,
    ],
    'a pending migrate': [text, WIDE, { schema: WIDE }, ofMigrate, asObject],
    'a pending move from memory': [inMemory, ROWS, { schema: ROWS }, ofMemory, asObject],
  } as const;
  for (const [form, [old, schema, files, parts, declare]] of Object.entries(FORMS))
    it(`runs the unchanged program with ${form}, and then its next migration once`, async () => {
      const [app, names] = [appOf(schema ?? declare(files), parts), Object.keys(files)];
      await using cluster = await released(old);
      expect(await deploy(cluster, app)).to.deep.equal([[1], names]);
      const next = appOf(declare({ ...files, double: DOUBLE }), parts);
      for (const each of [next, app, next])
        expect(await deploy(cluster, each)).to.deep.equal([[2], [...names, 'double']]);
      await using created = await Cluster.of(1);
      expect(await deploy(created, app)).to.deep.equal([[], names]);
    });

  it('keeps the wrapper of Drizzle', async () => {
    const app = defineApp({
      name: 'sql',
      state: sqlite(folderOf({ rows: ROWS }), (client) => drizzle({ client })),
      commands: { exec: (db, sql: string) => void db.run(sql) },
      queries: { read: (db, sql: string) => db.values(sql) },
    });
    await using cluster = await released(app);
    expect(await deploy(cluster, app)).to.deep.equal([[1], ['rows']]);
  });

  it('refuses a migration of rows that comes with the upgrade, unless a version or the move runs it', async () => {
    const files = { schema: ROWS, double: DOUBLE };
    for (const parts of [
      { version: 2, previous: text },
      { replicate: 'changes', previous: text },
    ]) {
      await using cluster = await released(text);
      expect(await failure(deploy(cluster, appOf(files)))).to.include('without the migration double');
      for (let start = 0; start < 2; start++)
        expect(await deploy(cluster, appOf(files, parts))).to.deep.equal([[2], ['schema', 'double']]);
    }
  });

  it('refuses a migration of rows that a pending migrate would skip', async () => {
    await using cluster = await released(text);
    const next = appOf({ schema: WIDE, double: DOUBLE }, ofMigrate);
    await cluster.start('n1', {}, next);
    await cluster.logged('the migration double would never run');
    expect(await deploy(cluster, appOf(WIDE, ofMigrate))).to.deep.equal([[1], ['schema']]);
    expect(await deploy(cluster, next)).to.deep.equal([[2], ['schema', 'double']]);
  });

  it('says how to add a migration to one text that is edited', async () => {
    await using cluster = await released(text);
    await deploy(cluster, text);
    const node = await cluster.start('n1', {}, appOf(WIDE));
    expect((await node.status()).upgradeError).to.include('sqlite({ schema: APPLIED_SQL, ');
  });

  it('warns of the option last once for each start, and only while changes are logged', async () => {
    await using cluster = await released(firstFile);
    await (await cluster.start('n1', {}, asReleased(firstFile))).commands.exec('SELECT 1');
    const warnings = (): number => cluster.output.split(WARNING).length - 1;
    expect(warnings()).to.equal(0);
    await deploy(cluster, firstFile);
    expect(warnings()).to.equal(1);
    await cluster.start('n1', {}, firstFile);
    expect(warnings()).to.equal(2);
    expect(await deploy(cluster, appOf(folderOf({ rows: ROWS, double: DOUBLE })))).to.deep.equal([
      [2],
      ['rows', 'double'],
    ]);
    expect(warnings()).to.equal(2);
  });
});

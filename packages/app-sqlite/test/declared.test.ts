import { rejects } from 'node:assert/strict';
import { asReleased, checkShardable } from '@lolraft/app/internal';
import { expect } from 'chai';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { AppError, defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { type RunResult, sqlite } from '../src/index.js';
import { ROWS, type SqlApp, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { failure } from './support/cluster.js';
import { TestReplica } from './support/test-replica.js';

const OPTIONS = { sqlite: BINDING, timeout: 60_000 };

describe('a declared app in SQLite', () => {
  it('has errors with data', async () => {
    const refuse = (): never => {
      throw new AppError('SOLD_OUT', 'taken', { data: { seat: 4 } });
    };
    const app = defineApp({
      name: 'seats',
      state: sqlite(ROWS),
      commands: { book: refuse },
      queries: { look: refuse },
    });
    await using cluster = await testCluster(app, OPTIONS);
    for (const call of [cluster.commands.book, cluster.queries.look]) await rejects(call(), { data: { seat: 4 } });
  });

  it('has timers, effects, watches and full-text search', async () => {
    await using cluster = await testCluster(sqlApp('CREATE VIRTUAL TABLE f USING fts5(a)'), OPTIONS);
    const mails: string[] = [];
    cluster.handle('mail', (mail) => void mails.push(mail));
    const watch = cluster.watch.inWorker("SELECT a FROM f('fox')");
    expect((await watch.next()).value).to.deep.equal([]);
    await cluster.commands.later({
      now: "INSERT INTO f VALUES ('hen')",
      then: "INSERT INTO f VALUES ('fox ' || time('subsec'))",
    });
    await cluster.advance(100);
    expect((await watch.next()).value).to.deep.equal([['fox 00:00:00.100']]);
    expect(mails).to.have.length(1);
    expect(await failure(cluster.queries.read('WITH x AS (SELECT 1) DELETE FROM f'))).to.include(
      'a query cannot change',
    );
  });

  it('may keep a statement in a variable, while its database is replaced', async () => {
    let add: (() => RunResult) | undefined;
    const app = defineApp({
      name: 'a',
      state: sqlite(ROWS),
      commands: {
        add(db) {
          const insert = db.prepare('INSERT INTO t (v) VALUES (random()) RETURNING id');
          add ??= db.transaction(() => insert.run());
          return add().lastInsertRowid;
        },
      },
    });
    await using cluster = await testCluster(app, OPTIONS);
    for (const id of [1, 2, 3]) expect(await cluster.commands.add()).to.equal(id);
    expect(add).to.throw('after its command or query had ended');
  });

  it('refuses NaN, and accepts an initial row that needs the date', async () => {
    const app = sqlApp("CREATE TABLE t (v CHECK (v > '1980')); INSERT INTO t VALUES (date())");
    await using cluster = await testCluster(app, OPTIONS);
    expect(await failure(cluster.commands.sql(['INSERT INTO t VALUES (?)', NaN]))).to.include('parameter 1 is NaN');
  });

  it('has equal nodes after a rename of a virtual table, and a write to its shadow table', async () => {
    const schema = 'CREATE VIRTUAL TABLE f USING fts5(a); ALTER TABLE f RENAME TO g';
    await using cluster = await testCluster(sqlApp(schema), OPTIONS);
    for (let i = 0; i < 3; i++) await cluster.commands.sql("INSERT INTO g VALUES ('x')");
    expect(await failure(cluster.commands.sql('DELETE FROM g_content'))).to.include('may not be modified');
  });

  it('refuses a wrapper that runs SQL at the start', async () => {
    const state = sqlite('CREATE TABLE t (a)', (db) => db.prepare('SELECT 1').all());
    const app = defineApp({ name: 'a', state, commands: { go: () => 1 } });
    expect(await failure(testCluster(app, OPTIONS))).to.include('the database was used');
  });

  it('refuses virtual tables of FTS3 and FTS4', () => {
    for (const module of ['fts3', "'FTS4'", '"fts4"'])
      expect(() => sqlApp(`CREATE VIRTUAL TABLE "using" USING ${module}(a)`)).to.throw('use one of fts5');
    sqlApp('CREATE VIRTUAL TABLE f USING "FTS5"(a); CREATE TABLE optimize (a)');
  });

  it('explains a result that is too large', async () => {
    await using cluster = await testCluster(sqlApp(ROWS), OPTIONS);
    expect(await failure(cluster.queries.read('SELECT hex(zeroblob(3e6))'))).to.include('over several calls');
  });

  it('gives each node the rows of the leader, whatever a command reads', async () => {
    let calls = 0;
    const app = defineApp({
      name: 'a',
      state: sqlite(ROWS),
      commands: { add: (db) => db.exec(`INSERT INTO t (v) VALUES (${++calls})`) },
      queries: { all: (db) => db.prepare('SELECT v FROM t').raw().all().flat() },
    });
    await using cluster = await testCluster(app, OPTIONS);
    await cluster.commands.add();
    expect([calls, await (await cluster.deploy(app)).queries.all()]).to.deep.equal([1, [1]]);
  });

  it('rebuilds a table without a cascade in migrate, and fails the trial of a bad one', async () => {
    const child = 'CREATE TABLE c (p REFERENCES p ON DELETE CASCADE)';
    const v1 = sqlApp(`CREATE TABLE p (id INTEGER PRIMARY KEY); ${child}`);
    const state = sqlite(`CREATE TABLE p (id INTEGER PRIMARY KEY, r); ${child}`);
    const v2 = (sql: string): SqlApp =>
      defineApp({ ...v1, version: 2, previous: v1, state, migrate: (db) => db.exec(sql) });
    await using old = new TestReplica(asReleased(v1), 'memory');
    await old.batch(['exec', 'INSERT INTO p VALUES (1); INSERT INTO c VALUES (1)']);
    expect(await failure(old.upgraded(v2('')))).to.include('the column p.r is missing');
    expect(await failure(old.upgraded(v2('ALTER TABLE p ADD r; DELETE FROM p')))).to.include('a missing row of p');
    await using next = await old.upgraded(
      v2(`CREATE TABLE n (id INTEGER PRIMARY KEY, r); INSERT INTO n SELECT id, random() FROM p;
      DROP TABLE p; ALTER TABLE n RENAME TO p`),
    );
    expect(await next.sql('SELECT * FROM c')).to.deep.equal([[1]]);
    await next.sql('DELETE FROM p');
    expect(await next.sql('SELECT * FROM c')).to.deep.equal([]);
  });

  it('runs Drizzle, with nested transactions and relational queries', async () => {
    const t = sqliteTable('t', { id: integer().primaryKey(), v: text() });
    const app = defineApp({
      name: 'a',
      state: sqlite(ROWS, (db) => drizzle(db as never, { schema: { t } })),
      commands: {
        add: (db, v: string) =>
          db.transaction(() => db.transaction((inner) => inner.insert(t).values({ v }).returning().get())),
        withoutRun: (db): unknown => db.delete(t),
        bySavepoint: (db) => db.transaction((outer) => outer.transaction(() => 1)),
      },
      queries: { find: (db, v: string) => db.query.t.findFirst({ where: eq(t.v, v) }).sync() },
    });
    await using cluster = await testCluster(app, OPTIONS);
    expect((await cluster.commands.add('x')).id).to.equal(1);
    expect(await failure(cluster.commands.bySavepoint())).to.include('Use db.transaction()');
    expect(await failure(cluster.commands.withoutRun())).to.include('end it with run()');
    expect(await cluster.queries.find('x')).to.deep.equal({ id: 1, v: 'x' });
  });

  it('explains a missing binding, a changed schema, and shards', async () => {
    const app = sqlApp(ROWS);
    expect(await failure(testCluster(app))).to.include("pass sqlite: 'node:sqlite'");
    const absent = await failure(testCluster(app, { sqlite: './absent.js' }));
    expect(absent)
      .to.match(/cannot be used \(.*absent\.js.*\): pass sqlite/)
      .and.not.to.include('Require stack');
    expect(await failure(testCluster(sqlApp('CREATE TABEL t (a)'), OPTIONS))).to.include('TABEL');
    expect(() => checkShardable(app)).to.throw('its state is SQLite');
    expect(() => defineApp({ ...sqlApp('CREATE TABLE t (a)'), version: 2, previous: app })).to.throw('needs migrate');
    defineApp({ ...sqlApp(`\uFEFF-- rows\r\n${ROWS.toLowerCase()};`), version: 2, previous: app });
  });
});

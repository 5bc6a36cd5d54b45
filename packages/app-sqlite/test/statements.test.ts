import { setDeadline } from '@lolraft/app/internal';
import type { AppError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { cached, Connection } from '../src/sql/binding.js';
import { hasVirtualValues, selectLargeRow } from '../src/sql/row-limits.js';
import { tablesOf } from '../src/sql/schema.js';
import { ROWS, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

const TEXTS = "CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('spam b c'), ('spam d e'), ('spam z')";

describe('a statement that is read row by row', () => {
  it('works again after a failure', async () => {
    await using replica = new TestReplica(sqlApp(ROWS), 'memory');
    const outer = setDeadline(() => undefined);
    try {
      expect(await replica.sql(['SELECT json(?)', '{'])).to.equal('SQLITE_ERROR');
      expect(await replica.sql(['SELECT json(?)', '{}'])).to.deep.equal([['{}']]);
    } finally {
      setDeadline(outer);
    }
  });
});

describe('a transaction within a command', () => {
  const base = sqlApp(ROWS);
  const app = defineApp({
    ...base,
    commands: {
      ...base.commands,
      withAwait(db) {
        void db.transaction(async () => {
          await Promise.resolve(db.prepare('INSERT INTO t VALUES (1, 1)').run());
          db.exec('INSERT INTO t VALUES (2, 2)');
        })();
      },
      withTasks(db, _: undefined, { after, cancel, emit }) {
        const timer = after(100, 'sql', 'kept');
        const part = db.transaction(() => {
          db.transaction(() => emit('mail', 'undone'))();
          cancel(timer);
          throw new Error('of the part');
        });
        expect(part).to.throw('of the part');
      },
    },
  });

  it('fails its command if it is async', async () => {
    await using test = new TestReplica(app, 'memory');
    expect(await test.batch(['withAwait', null], ['sql', 'SELECT * FROM t'])).to.deep.equal(['ASYNC_FUNCTION', []]);
  });

  it('undoes its timers and effects', async () => {
    await using test = new TestReplica(app, 'memory');
    await test.batch(['withTasks', null]);
    expect([...test.replica.machine.tasks.byId.values()].map(({ kind }) => kind)).to.deep.equal(['timer']);
  });
});

describe('a statement', () => {
  for (const [code, schema, sql] of [
    [
      'SQLITE_ABORT',
      `${TEXTS}; CREATE VIRTUAL TABLE v USING fts5vocab(f, instance)`,
      "REPLACE INTO f (rowid, a) SELECT doc, 'removed' FROM v WHERE term >= 'b'",
    ],
    [
      'SQLITE_CONSTRAINT',
      'CREATE TABLE t (a PRIMARY KEY, b, c) WITHOUT ROWID',
      'INSERT INTO t VALUES (1, NULL, zeroblob(7e7))',
    ],
    [
      'SQLITE_CORRUPT_VTAB',
      // Stands for a constraint that depends on the date: it holds only during the insert.
      `CREATE TABLE t (a CHECK (last_insert_rowid() = 7 OR a = 7)); INSERT INTO t (rowid, a) VALUES (7, 7), (8, 8);
       CREATE VIRTUAL TABLE f USING fts5(a, content=t);
       INSERT INTO f (rowid, a) VALUES (1, 'x y'), (2, 'x z'); INSERT INTO f (f, rowid, a) VALUES ('delete', 1, 'q')`,
      ["SELECT t.a FROM f(?) LEFT JOIN t ON t.rowid = f.rowid ORDER BY f.'rank'", 'x'],
    ],
    ['SQL_REFUSED', ROWS, "SELECT fts3_tokenizer('simple')"],
    ['INVALID_VALUE', ROWS, ['SELECT ?', '😀'.slice(0, 1)]],
    ['SQL_REFUSED', ROWS, 'SELECT fts5_source_id()'],
  ] as const)
    it(`fails only its command with ${code}`, async () => {
      await using test = new TestReplica(sqlApp(schema), 'memory');
      expect(await test.batch(['sql', sql], ['sql', ['SELECT ?', '😀']])).to.deep.equal([code, [['😀']]]);
    });

  for (const sql of [
    'SAVEPOINT sp0',
    'EXPLAIN SELECT 1',
    'UPDATE OR REPLACE t SET id = 1',
    "INSERT INTO Ü (Ü, rank) VALUES ('rank', 'x()')",
  ])
    it(`is refused in a command: ${sql}`, async () => {
      await using test = new TestReplica(sqlApp(`${ROWS}; CREATE VIRTUAL TABLE Ü USING fts5(a)`), 'memory');
      expect(await test.sql(sql)).to.equal('SQL_REFUSED');
    });

  it('of the schema cannot make updates replace rows', () => {
    expect(() => sqlApp('CREATE TABLE t (a UNIQUE ON CONFLICT REPLACE)')).to.throw('can damage an index');
  });

  for (const [table, action, result] of [
    ['main."U"', 'SET NULL', 'SQL_REFUSED'],
    ['u', 'RESTRICT', []],
    ['other', 'SET NULL', []],
  ] as const)
    it(`with REPLACE into ${table} gives ${JSON.stringify(result)} beside ON DELETE ${action}`, async () => {
      await using test = new TestReplica(
        sqlApp(`CREATE TABLE t (id INTEGER PRIMARY KEY, k UNIQUE, p REFERENCES t ON DELETE ${action});
          CREATE TABLE u (a); CREATE TABLE other (a);
          CREATE TRIGGER x AFTER INSERT ON u BEGIN UPDATE t SET k = 1 WHERE id = new.a; END`),
      );
      expect(await test.sql(`INSERT OR REPLACE INTO ${table} VALUES (2)`)).to.deep.equal(result);
    });

  it('that is retried by an endless recursion fails only its command', async () => {
    const retry = (db: Database): void => {
      try {
        db.prepare('INSERT INTO t VALUES (NULL)').run();
      } catch (error) {
        if ((error as AppError).appCode !== 'SQLITE_CONSTRAINT') throw error;
        retry(db);
      }
    };
    await using test = new TestReplica(
      defineApp({ ...sqlApp('CREATE TABLE t (a NOT NULL)'), commands: { retry } }),
      'memory',
    );
    // Mocha records whole stacks, which takes minutes here.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 10;
    const results = test
      .batch(['retry', null], ['retry', null])
      .finally(() => (Error.stackTraceLimit = stackTraceLimit));
    expect(await results).to.deep.equal(['COMMAND_FAILED', 'COMMAND_FAILED']);
  }).timeout(60_000);

  it('of the schema may change its line ends and the case of its constraints', () => {
    const previous = sqlApp("CREATE TABLE t (a DEFAULT 'x\ny', UNIQUE (a))");
    const next = sqlApp("CREATE TABLE t (a DEFAULT 'x\r\ny', unique (a))");
    expect(() => defineApp({ ...next, version: 2, previous })).to.not.throw();
  });

  it('keeps CRLF in a string of exec', async () => {
    await using test = new TestReplica(sqlApp(ROWS), 'memory');
    await test.batch(['exec', "INSERT INTO t VALUES (1, 'a\r\nb')"]);
    expect(await test.sql('SELECT v FROM t')).to.deep.equal([['a\r\nb']]);
  });

  it('leaves the cache sooner if it is long', () => {
    const cache = new Map<string, string>();
    for (const letter of 'abcd') cached(cache, letter.repeat(200_000), () => letter);
    expect([...cache.values()]).to.deep.equal(['c', 'd']);
  });

  it('reads other keys if the case of a column changes, so that needs a migration', () => {
    const previous = sqlApp('CREATE TABLE t (id, userid)');
    expect(() => defineApp({ ...sqlApp('CREATE TABLE t (id, userId)'), version: 2, previous })).to.throw('migrate');
  });
});

describe('a row of a virtual table', () => {
  for (const module of ['fts5(a UNINDEXED)', 'rtree(id, x, y, +a)'])
    it(`is limited without a scan, also after a snapshot: ${module}`, async () => {
      const app = sqlApp(`CREATE VIRTUAL TABLE f USING ${module}`);
      await using first = new TestReplica(app);
      await using copy = new TestReplica(app);
      await first.sql('INSERT INTO f (a) VALUES (1)');
      await copy.replica.app.install(stored(await textOf(first.replica.machine.snapshot())));
      for (const { folder } of [first, copy]) {
        const connection = new Connection(BINDING, `${folder}/app.db`, 'read');
        const plan = connection.all(
          `EXPLAIN QUERY PLAN ${selectLargeRow(tablesOf(connection).find(hasVirtualValues)!)}`,
        );
        connection.close();
        expect(plan.join()).to.include('INDEX _lol_large');
      }
      expect(await copy.sql('UPDATE f SET a = zeroblob(68e6)')).to.equal('SQLITE_CONSTRAINT');
      expect(await copy.sql('SELECT a FROM f')).to.deep.equal([[1]]);
    }).timeout(60_000);
});

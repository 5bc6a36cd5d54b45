import { existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import { Connection } from '../src/sql/binding.js';
import { Writer } from '../src/sql/writer.js';
import type { Database } from '../src/index.js';
import { dump, DumpReader } from '../src/store/dump.js';
import { Folder } from '../src/store/folder.js';
import { sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { itBefore355, OLDER_BINDING } from './support/older-sqlite.js';
import { failure } from './support/cluster.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

const SEQUENCES = ['a', 'b'].map((name) => `CREATE TABLE ${name} (id INTEGER PRIMARY KEY AUTOINCREMENT)`).join(';');

/** Keeps the rows that a failed statement has left. */
function ignoreFailure(db: Database, sql: string): void {
  expect(() => db.exec(sql)).to.throw('constraint');
}

/** Values as SQL, with their cells. Released builds compare these bytes, so they must never change. */
const CELLS = [
  ["'plain'", '"plain"'],
  ["''", '""'],
  ["CAST(x'610062' AS TEXT)", '"a\\u0000b"'],
  ["CAST(x'00' AS TEXT)", '"\\u0000"'],
  ["CAST(x'efbbbf61' AS TEXT)", '"\ufeffa"'],
  ["CAST(x'efbfbd' AS TEXT)", '"\ufffd"'],
  ["CAST(x'c3a4f09f9880' AS TEXT)", '"\u00e4\u{1f600}"'],
  ["CAST(x'61ff' AS TEXT)", '["text","Yf8="]'],
  ["CAST(x'6100ff' AS TEXT)", '["text","YQD/"]'],
  ["CAST(x'c080' AS TEXT)", '["text","wIA="]'],
  ["CAST(x'eda080' AS TEXT)", '["text","7aCA"]'],
  ["CAST(x'eda0bdedb880' AS TEXT)", '["text","7aC97biA"]'],
  ["CAST(x'e282' AS TEXT)", '["text","4oI="]'],
  ["x''", '["blob",""]'],
  ["x'00ff'", '["blob","AP8="]'],
  ['NULL', 'null'],
  ['1.0', '["real","1"]'],
  ['-0.0', '["real","-0"]'],
  ['0.1', '["real","0.1"]'],
  ['9e999', '["real","Infinity"]'],
  ['9007199254740991', '9007199254740991'],
  ['9007199254740993', '["integer","9007199254740993"]'],
  ['-9223372036854775808', '["integer","-9223372036854775808"]'],
] as const;

describe('a snapshot of a database', () => {
  for (const suffix of ['', ' WITHOUT ROWID'])
    it(`has the same bytes for each kind of value, and after an install${suffix}`, () => {
      const [one, other] = [new Connection(BINDING, ':memory:'), new Connection(BINDING, ':memory:', 'load')];
      const linesOf = (connection: Connection): string[] => [...dump(connection, 'snapshot')].map(String);
      one.exec(`CREATE TABLE t (id INTEGER PRIMARY KEY, v, r REAL DEFAULT 2)${suffix}`);
      // An install inserts many rows at once, unless one of them has an invalid text.
      const valid = CELLS.filter(([, cell]) => !cell.startsWith('["text"'));
      const cells = [...valid, ...valid, ...CELLS, ...valid];
      for (const [id, [sql]] of cells.entries()) one.exec(`INSERT INTO t (id, v) VALUES (${id}, ${sql})`);
      const rows = cells.map(([, cell], id) => `[${suffix === '' ? `${id},` : ''}${id},${cell},["real","2"]]`);
      const lines = linesOf(one);
      expect(lines.slice(1)).to.deep.equal([`["database","t",${rows.join()}]\n`]);
      const reader = new DumpReader(other);
      for (const line of lines) reader.add((JSON.parse(line) as unknown[]).slice(1));
      reader.finish();
      expect(linesOf(other)).to.deep.equal(lines);
      for (const connection of [one, other]) connection.close();
    });

  it('is handed to another instance only with the rows that its WAL has', async () => {
    await using one = new TestReplica(sqlApp('CREATE TABLE t (a)'));
    await one.sql('INSERT INTO t VALUES (1)');
    const reader = new Connection(BINDING, path.join(one.folder, 'app.db'), 'read');
    reader.exec('SELECT * FROM t');
    const file = path.join(one.folder, 'moved.db');
    expect(await new Folder(one.folder).moveTo(file), 'the file alone').to.equal(false);
    expect(await one.replica.machine.engine?.closeAndMove(file), 'a copy of its rows').to.equal(true);
    reader.close();
    const moved = new Connection(BINDING, file, 'read');
    expect(moved.all('SELECT a FROM t').flat().map(Number)).to.deep.equal([1]);
    moved.close();
  });

  for (const [what, schema, before, after] of [
    [
      'a trigger that is named like a shadow table',
      `CREATE TABLE t (a); CREATE TRIGGER f_idx AFTER INSERT ON t BEGIN INSERT INTO f VALUES (new.a); END;
       CREATE VIRTUAL TABLE f USING fts5(a)`,
      ['exec', 'INSERT INTO t VALUES (1)'],
      'INSERT INTO t VALUES (2)',
    ],
    [
      'JSON that a default or a view builds, and that a column or an index reads',
      `CREATE TABLE json_set (v DEFAULT (json_object('a', json('[1]'))), g AS (v -> 'a') STORED);
       CREATE INDEX i ON json_set (json_extract(v, '$.a')); CREATE VIEW w AS SELECT json_array(v, g) FROM json_set`,
      ['exec', 'INSERT INTO json_set DEFAULT VALUES'],
      'SELECT * FROM w',
    ],
    [
      'the order of sequences',
      SEQUENCES,
      ['exec', 'INSERT INTO b VALUES (1); INSERT INTO a VALUES (2)'],
      'INSERT INTO a DEFAULT VALUES RETURNING id',
    ],
    [
      'rows without a sequence',
      SEQUENCES,
      ['ignoreFailure', 'INSERT OR FAIL INTO a VALUES (5), (5)'],
      'INSERT INTO a DEFAULT VALUES RETURNING id',
    ],
  ] as const)
    it(`keeps ${what}`, async () => {
      const base = sqlApp(schema);
      const app = defineApp({ ...base, commands: { ...base.commands, ignoreFailure } });
      await using one = new TestReplica(app, 'memory');
      await using other = new TestReplica(app);
      expect(await one.batch(before)).to.deep.equal([undefined]);
      await other.replica.app.install(stored(await textOf(one.replica.machine.snapshot())));
      expect(await other.sql(after))
        .to.be.an('array')
        .and.deep.equal(await one.sql(after));
      expect(await other.contents()).to.equal(await one.contents());
    });

  for (const [schema, migration, message, binding = BINDING] of [
    [
      "CREATE TABLE t (v, a AS (v ->> 'a'))",
      "ALTER TABLE t DROP a; INSERT INTO t VALUES ('{}'), (''); ALTER TABLE t ADD a AS (v ->> 'a')",
      'the column t.a (malformed JSON)',
    ],
    [
      'CREATE TABLE t (v, b NOT NULL DEFAULT (CAST(NULL AS INT)))',
      'ALTER TABLE t DROP b; INSERT INTO t VALUES (1); ALTER TABLE t ADD b NOT NULL DEFAULT (CAST(NULL AS INT))',
      'the column t.b (a row violates NOT NULL)',
      OLDER_BINDING,
    ],
    [
      'CREATE TABLE t (v, a AS (date(v)))',
      "ALTER TABLE t DROP a; INSERT INTO t VALUES ('now'); ALTER TABLE t ADD a AS (date(v))",
      "the column t.a (date('now')",
    ],
    [
      `CREATE TABLE t (${Array.from({ length: 2_000 }, (_, i) => `c${i}`).join()})`,
      '',
      'the table t (too many columns',
    ],
  ] as const)
    (binding === OLDER_BINDING ? itBefore355 : it)(`stays possible, because a migration fails for ${message}`, () => {
      const writer = new Writer(binding, new Connection(binding, ':memory:'));
      const step = { app: sqlApp(schema), run: (db: unknown) => (db as Database).exec(migration) };
      expect(() => writer.migrate([step], { now: 0 }, true)).to.throw(`a snapshot could not copy ${message}`);
      writer.connection.close();
    });

  it('frees the result of its earlier install before a start repeats that, and keeps an older database', async () => {
    await using one = new TestReplica(sqlApp('CREATE TABLE t (a)'));
    await one.sql('INSERT INTO t VALUES (1)');
    const bytes = await textOf(one.replica.machine.snapshot());
    const hadDatabase: boolean[] = [];
    async function* read() {
      yield bytes;
      if (existsSync(path.join(one.folder, 'draft.db'))) hadDatabase.push(existsSync(path.join(one.folder, 'app.db')));
    }
    for (const index of [1, 7, 7, 8]) {
      await one.replica.machine.engine?.close();
      await one.replica.app.install({ index, term: 1, time: 0, read });
    }
    expect(hadDatabase).to.deep.equal([false, true, false, true]);
    expect(await one.sql('SELECT a FROM t')).to.have.length(1);
  });

  it('reports a file that cannot be written as a failure of the storage', async () => {
    await using one = new TestReplica(sqlApp('CREATE TABLE t (a)'));
    await one.sql('SELECT 1');
    const snapshot = stored(await textOf(one.replica.machine.snapshot()));
    await using other = new TestReplica(sqlApp('CREATE TABLE t (a)'));
    mkdirSync(path.join(other.folder, 'app.db-shm'));
    expect(await failure(other.replica.machine.install(snapshot))).to.include('StorageFailedError');
  });

  it('keeps the database if the snapshot of a repeated install is damaged', async () => {
    await using one = new TestReplica(sqlApp('CREATE TABLE t (a)'));
    await one.sql('INSERT INTO t VALUES (1)');
    const bytes = await textOf(one.replica.machine.snapshot());
    async function* read() {
      yield bytes.subarray(0, -10);
      throw new Error('damaged');
    }
    await one.replica.machine.engine?.close();
    expect(await failure(one.replica.machine.install({ index: 1, term: 1, time: 0, read }))).to.include('damaged');
    expect(existsSync(path.join(one.folder, 'app.db'))).to.equal(true);
  });

  for (const table of ['sqlite_master', 'main."SQLITE_SCHEMA"', "'sqlite_sequence'"])
    it(`rebuilds ${table}, so only a query may read that`, () => {
      const app = sqlApp(SEQUENCES);
      const run = (db: unknown) => (db as Database).exec(`SELECT * FROM ${table}`);
      const writer = new Writer(BINDING, new Connection(BINDING, ':memory:'));
      expect(() => writer.migrate([{ app, run }], { now: 0 }, true)).to.throw('outside a query');
      writer.commit();
      for (const mode of ['read', 'write'] as const) {
        const call = writer.begin(app, mode, { now: 0 });
        if (mode === 'read') run(call.state);
        else expect(() => run(call.state)).to.throw('outside a query');
        call.end();
      }
      writer.connection.close();
    });

  it('would lack a rolled back option of FTS5, however a command or a trigger spells it', async () => {
    const schema = 'CREATE VIRTUAL TABLE f USING fts5(a); CREATE TABLE score (score, rank)';
    await using replica = new TestReplica(sqlApp(schema));
    for (const sql of [
      "INSERT INTO f (rank, f) VALUES ('bm25(9)', 'rank')",
      "REPLACE INTO main.'F' AS x ('f', [rank]) SELECT 'ra' || 'nk', 'bm25(9)'",
      "INSERT INTO f (f, rank) VALUES ('merge', 1), ('rank', 'bm25(9)')",
      ['INSERT INTO f (f, rank) VALUES (?, ?)', 'rank', 'bm25(9)'] as const,
    ])
      expect(await replica.sql(sql), String(sql)).to.equal('SQL_REFUSED');
    expect(await replica.sql("INSERT INTO score (score, rank) VALUES ('rank', 1)")).to.deep.equal([]);
    const trigger = "CREATE TRIGGER t AFTER INSERT ON score BEGIN INSERT INTO f (f, rank) VALUES ('rank', 'x()'); END";
    expect(() => new TestReplica(sqlApp(`${schema}; ${trigger}`))).to.throw('in the trigger t');
  });

  it('gives the same ranks, because no rolled back option of FTS5 stays in the connection', () => {
    const app = sqlApp("CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('a')");
    const run = (db: unknown) => (db as Database).exec("INSERT INTO f (f, rank) VALUES ('rank', 'bm25(9)')");
    const writer = new Writer(BINDING, new Connection(BINDING, ':memory:'));
    const ranks = () => writer.connection.all("SELECT rank FROM f('a')");
    writer.migrate([{ app, run: () => undefined }], { now: 0 }, true);
    writer.commit();
    const before = ranks();
    writer.migrate([{ app, run }], { now: 0 }, false);
    expect(ranks()).to.not.deep.equal(before);
    writer.rollBack();
    expect(ranks()).to.deep.equal(before);
    const command = writer.begin(app, 'write', { now: 0 });
    expect(() => run(command.state)).to.throw('change it in migrate');
    command.end();
    writer.connection.close();
  });

  for (const rows of [
    "('merge', -100)",
    "('secure-delete', 1)",
    "('insttoken', 1)",
    "('automerge', 4), ('RANK', 'bm25(9)')",
  ])
    it(`would lack a rolled back option of FTS5, so a command cannot set ${rows}`, async () => {
      await using replica = new TestReplica(sqlApp('CREATE VIRTUAL TABLE f USING fts5(a)'));
      expect(await replica.sql(`INSERT INTO f (f, rank) VALUES ${rows}`)).to.equal('SQL_REFUSED');
      expect(await replica.sql("INSERT INTO f (f, rank) VALUES ('merge', 1)")).to.deep.equal([]);
    });

  for (const schema of [
    "CREATE TABLE t (v, g AS (json_object('a', v)) STORED)",
    'CREATE TABLE t (v, g AS (JSON_QUOTE(v)) UNIQUE)',
    'CREATE TABLE t (v); CREATE UNIQUE INDEX i ON t (jsonb_array(v))',
  ])
    it(`would compute other values, so this is refused: ${schema}`, () => {
      expect(() => new TestReplica(sqlApp(schema))).to.throw('can differ after a snapshot');
    });
});

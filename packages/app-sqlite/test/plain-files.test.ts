import { createHash } from 'node:crypto';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { asReleased } from '@lolraft/app/internal';
import { openResource } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import fc from 'fast-check';
import { defineApp } from 'lolraft';
import { sqlite, type SqlValue } from '../src/index.js';
import { exportApp } from '../src/internal.js';
import { Connection } from '../src/sql/binding.js';
import { toBlob } from '../src/sql/cells.js';
import { importFile } from '../src/plain/import-file.js';
import { numbers, ROWS, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { contentsOf, createFile, schemaOf, SHOP, SHOP_ROWS, withFile } from './support/plain.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

describe('a plain SQLite file', () => {
  let folder: string;
  let file: string;
  let count = 0;
  const newPath = (): string => path.join(folder, `file-${count++}`);

  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
    file = newPath();
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  async function backupOf(schema: string, source = file): Promise<Buffer> {
    return readFileSync(await importFile(sqlApp(schema), { file: source, folder: newPath(), sqlite: BINDING }));
  }

  async function imported(schema: string, source = file): Promise<TestReplica> {
    const { state } = await openResource(Readable.from([await backupOf(schema, source)]));
    const test = new TestReplica(sqlApp(schema));
    await test.replica.app.install(stored(await buffer(state)));
    return test;
  }

  const exportTo = (file: string, pieces: readonly unknown[]) =>
    exportApp(Readable.from(pieces), { file, sqlite: BINDING, position: { index: 1, term: 1 } });

  async function exported({ replica }: TestReplica): Promise<string> {
    const target = newPath();
    await exportTo(target, [await textOf(replica.machine.snapshot())]);
    return target;
  }

  const refusal = (schema: string): Promise<string> => backupOf(schema).then(() => 'accepted', String);

  it('is the same after an import and an export', async () => {
    const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('a\r\nb', 'a\0b', '\ufeffa', '1e3', ''));
    const bytes = fc.uint8Array().map(toBlob);
    const value: fc.Arbitrary<SqlValue> = fc.oneof(
      text,
      bytes,
      fc.double({ noNaN: true }),
      fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
      fc.constantFrom(null, -0, 1, Infinity),
    );
    const rows = fc.array(fc.tuple(fc.bigInt(-(2n ** 63n), 2n ** 63n - 2n), value, bytes, value), {
      maxLength: 60,
      size: 'max',
    });
    const ending = fc.constantFrom('', 'ANALYZE', 'VACUUM', 'PRAGMA journal_mode = WAL');
    const property = fc.asyncProperty(rows, ending, async (cells, last) => {
      const source = newPath();
      withFile(source, (connection) => {
        connection.exec(`BEGIN; ${SHOP} ${SHOP_ROWS}`);
        for (const row of cells) {
          connection.run('REPLACE INTO cells (rowid, v, t, r) VALUES (?, ?, CAST(? AS TEXT), ?)', ...row);
          connection.run('INSERT OR IGNORE INTO keyed VALUES (?, ?)', row[1], row[0]);
        }
        connection.exec(`COMMIT; ${last}`);
      });
      await using test = await imported(schemaOf(source), source);
      expect(contentsOf(await exported(test))).to.deep.equal(contentsOf(source));
    });
    await fc.assert(property, { numRuns: 12 });
  });

  it('keeps working: its triggers, sequences, keys and indexes', async () => {
    createFile(file, SHOP + SHOP_ROWS);
    await using test = await imported(SHOP);
    expect(await test.sql("INSERT INTO staff (store, name) VALUES (1, 'cy') RETURNING id")).to.deep.equal([[91]]);
    expect(await test.sql("SELECT rowid FROM search('bob OR cy')")).to.deep.equal([[7], [91]]);
    expect(await test.sql('DELETE FROM stores')).to.equal('SQLITE_CONSTRAINT');
  });

  it('gives the rows of its WAL, and is not changed', async () => {
    const writer = new Connection(BINDING, file);
    writer.exec(`PRAGMA journal_mode = WAL; ${ROWS}; INSERT INTO t VALUES (1, 'late')`);
    const killed = path.join(mkdtempSync(newPath()), 'shop.db');
    for (const suffix of ['', '-wal']) copyFileSync(file + suffix, killed + suffix);
    writer.close();
    const files = (): Buffer[] =>
      readdirSync(path.dirname(killed)).map((name) => readFileSync(path.resolve(killed, '..', name)));
    const before = files();
    await using test = await imported(ROWS, killed);
    expect(await test.sql('SELECT v FROM t')).to.deep.equal([['late']]);
    expect(files()).to.deep.equal(before);
    expect(await backupOf(ROWS, killed)).to.deep.equal(await backupOf(ROWS));
  });

  it('is refused while a program writes to it', async () => {
    const writer = new Connection(BINDING, file);
    writer.exec(`PRAGMA journal_mode = WAL; ${ROWS}`);
    let next: NodeJS.Immediate;
    const write = (): void => {
      writer.exec('INSERT INTO t (v) VALUES (1)');
      next = setImmediate(write);
    };
    write();
    const outcome = await refusal(ROWS);
    clearImmediate(next!);
    writer.close();
    expect(outcome).to.include('stop the program that writes');
  });

  for (const encoding of ['UTF-16le', 'UTF-16be'])
    it(`may be in ${encoding}`, async () => {
      const schema = `${ROWS}; CREATE VIRTUAL TABLE f USING fts5(a);`;
      const rows =
        "INSERT INTO t (v) VALUES ('é😀'), (char(65279, 97, 0, 98)), (''), (x'00d8'); INSERT INTO f VALUES ('öl');";
      const inUtf8 = newPath();
      createFile(inUtf8, schema + rows);
      createFile(file, `PRAGMA encoding = '${encoding}'; ${schema} ${rows}`);
      expect(await backupOf(schema)).to.deep.equal(await backupOf(schema, inUtf8));
      createFile(file, "INSERT INTO t (v) VALUES (CAST(x'd8d8' AS TEXT))");
      expect(await refusal(schema)).to.include('a text in t is not valid UTF-16');
    });

  it('has the line ends of a declared schema, but keeps those of its values', async () => {
    const schema = "CREATE TABLE t (\r\n v DEFAULT 'a\r\nb');";
    createFile(file, `${schema} INSERT INTO t DEFAULT VALUES`);
    await using test = await imported(schema);
    await test.sql('INSERT INTO t DEFAULT VALUES');
    expect(await test.sql('SELECT v FROM t')).to.deep.equal([['a\r\nb'], ['a\nb']]);
  });

  it("must have had the app's migrations, and loses the table of Drizzle's migrator unless that is declared", async () => {
    const table = 'CREATE TABLE "__drizzle_migrations" (id SERIAL PRIMARY KEY, hash text NOT NULL, created_at numeric)';
    createFile(file, `${ROWS}; ${table}; INSERT INTO __drizzle_migrations VALUES (NULL, 'ab', 5)`);
    const tables = "SELECT count(*) FROM sqlite_schema WHERE name GLOB '__drizzle*' AND type = 'table'";
    const files = [{ name: '0000', sql: ROWS }];
    for (const [schema, kept] of [[schemaOf(file), 1] as const, [{ files }, 0] as const]) {
      await using test = await imported(schema as string);
      expect(withFile(await exported(test), (each) => Number(each.all(tables)))).to.equal(kept);
    }
    files.push({ name: '0001', sql: 'UPDATE t SET v = 1' });
    expect(await refusal({ files } as never)).to.include('the file has had 1 migrations, and the app has 2');
  });

  it("names a merged migration that Drizzle's migrator has skipped", async () => {
    const hash = createHash('sha256').update(ROWS).digest('hex');
    createFile(file, `${ROWS}; CREATE TABLE __drizzle_migrations AS VALUES ('${hash}'), ('c')`);
    const files = Object.entries({ a: ROWS, b: 'DELETE FROM t', c: '' }).map(([name, sql]) => ({ name, sql }));
    expect(await refusal({ files } as never)).to.include('It has no record of b:');
  });

  it('gets the declared spelling of a type, unless that has another meaning', async () => {
    createFile(
      file,
      `CREATE TABLE t (id BIGINT PRIMARY KEY, p DEC(10, 2) DEFAULT (max(1, 2)), "a,"VARCHAR(80)NOT NULL, UNIQUE (p));
       ALTER TABLE t ADD f DOUBLE PRECISION; INSERT INTO t VALUES (7, 1.5, '01', 2)`,
    );
    const schema =
      'CREATE TABLE t (id int PRIMARY KEY, f real, p numeric DEFAULT (max(1, 2)) UNIQUE, "a," text NOT NULL)';
    await using test = await imported(schema);
    expect(await test.sql('SELECT rowid, * FROM t')).to.deep.equal([[1, 7, 1.5, '01', 2]]);
    expect(await refusal(schema.replace('int', 'integer'))).to.include('has "id bigint" instead of "id integer"');
    expect(await refusal(schema.replace('real', 'text'))).to.include('instead of "f text"');
  });

  it('is refused with all its problems at once', async () => {
    createFile(
      file,
      `${ROWS}; INSERT INTO t VALUES (9223372036854775807, 1);
       CREATE TABLE a (p REFERENCES t, q UNIQUE ON CONFLICT REPLACE); INSERT INTO a VALUES (1, 1);
       CREATE TABLE b (p REFERENCES t, at DEFAULT (datetime('now', 'localtime')), word DEFAULT bare); INSERT INTO b (p) VALUES (2);
       CREATE TABLE c (v, w AS (v || '\r\n')); CREATE TABLE _LOL_mine (v); CREATE VIEW v AS SELECT * FROM gone;
       CREATE TABLE big (v); INSERT INTO big VALUES (zeroblob(67108865))`,
    );
    if (BINDING === 'better-sqlite3') createFile(file, 'CREATE VIRTUAL TABLE old USING fts4(a)');
    const text = await refusal('CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT); CREATE TABLE more (v)');
    for (const part of [
      'in t, the largest rowid',
      'in the table a, ON CONFLICT REPLACE',
      'a row of a refers to a missing row of t',
      'a row of b refers to a missing row of t',
      'in the table b, the modifier localtime',
      'in the table c, CR LF',
      'in the table _LOL_mine',
      'the view v cannot run',
      'the table big: a row may have 64 MiB',
      'the column t.v has "v" instead of "v text"',
      'the table more is missing',
      'sqlite3 FILE .schema',
      ...(BINDING === 'better-sqlite3' ? ['a virtual table of fts4'] : []),
    ])
      expect(text).to.include(part);
    expect(text).to.not.include('bare)');
  });

  it('is refused if it needs a module or a collation of its program', async () => {
    createFile(
      file,
      `${ROWS}; CREATE TABLE u (v COLLATE NOCASE UNIQUE); PRAGMA writable_schema = ON;
       UPDATE sqlite_schema SET sql = replace(sql, 'NOCASE', 'german');
       INSERT INTO sqlite_schema VALUES ('table', 'e', 'e', 0, 'CREATE VIRTUAL TABLE e USING vec0(a)')`,
    );
    expect(await refusal(ROWS))
      .to.include('german')
      .and.include('a virtual table of vec0');
  });

  it('is refused if it is damaged, or cut off', async () => {
    createFile(file, `${ROWS}; ${numbers(2_000)} INSERT INTO t SELECT i, 'row ' || i FROM n`);
    const bytes = readFileSync(file);
    bytes.write('ROW', bytes.indexOf('row 1500'));
    writeFileSync(file, bytes);
    expect(await refusal(ROWS))
      .to.include('it is damaged')
      .and.include('by_v');
    for (const length of [bytes.length / 2, 16]) {
      truncateSync(file, length);
      expect(await refusal(ROWS)).to.include('it is damaged');
    }
  });

  it('gives data that its build serves and migrates, also with a version', async () => {
    createFile(file, ROWS);
    const app = defineApp({ ...sqlApp(ROWS), version: 3 });
    const backup = readFileSync(await importFile(app, { file, folder: newPath(), sqlite: BINDING }));
    const state = stored(await buffer((await openResource(Readable.from([backup]))).state));
    const next = { ...app, state: sqlite({ schema: ROWS, fill: 'INSERT INTO t VALUES (1, 1)' }) };
    const plans = [];
    for (const each of [app, defineApp(next), defineApp({ ...app, version: 1 })]) {
      await using test = new TestReplica(each, 'memory');
      await test.replica.app.install(state);
      const { pending, conflict } = test.replica.modes.changes.build.plan;
      plans.push([pending.map(({ name }) => name), conflict?.includes('write version: 3')]);
    }
    expect(plans).to.deep.equal([
      [[], undefined],
      [['fill'], undefined],
      [[], true],
    ]);
  });

  it('is refused if it is an export with pending tasks, and no choice is made', async () => {
    await using test = new TestReplica(sqlApp(ROWS));
    await test.batch(['later', { then: 'SELECT 1' }]);
    file = await exported(test);
    expect(await refusal(ROWS)).to.include('pending tasks (timers: 1, effects: 1)');
  });

  it("is not a node's own database", async () => {
    await using test = new TestReplica(sqlApp(ROWS));
    await test.sql('SELECT 1');
    await test.replica.machine.engine?.close();
    file = path.join(test.folder, 'app.db');
    expect(await refusal(ROWS)).to.include('backUpDatabase');
  });

  it('cannot be exported from another state', async () => {
    await using test = new TestReplica(
      asReleased(defineApp({ name: 'sql', state: () => ({}), commands: { add: () => 1 } })),
    );
    await test.batch(['add', 1]);
    for (const pieces of [[await textOf(test.replica.machine.snapshot())], [Buffer.from('{}\n')], []])
      expect(await exportTo(newPath(), pieces).catch(String)).to.include('no SQLite database');
  });

  it('may have a table whose name only resembles that of a shadow table', async () => {
    await using test = new TestReplica(sqlApp('CREATE VIRTUAL TABLE f USING fts5(a); CREATE TABLE "f_parent" (a)'));
    expect(await test.sql('SELECT * FROM f_parent')).to.deep.equal([]);
  });
});

import { versionOf } from '@lolraft/app/internal';
import { expect } from 'chai';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { defineApp } from 'lolraft';
import { type Migrations, sqlite } from '../src/index.js';
import { Connection } from '../src/sql/binding.js';
import type { SqliteDeclaration } from '../src/sql/schema.js';
import { Writer } from '../src/sql/writer.js';
import { sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { TestReplica } from './support/test-replica.js';

type Files = Record<string, string>;

const TABLE = "CREATE TABLE t (\n  userId DEFAULT 'a\nb');\nINSERT INTO t VALUES ('kept')";
const declared = ({ database }: { readonly database: object }) => database as SqliteDeclaration;

function folderOf(files: Files): Migrations {
  return { last: Object.keys(files).at(-1), files: Object.entries(files).map(([name, sql]) => ({ name, sql })) };
}

/** The app is exported, so the build also shows that a program can emit its declaration. */
export const notes = defineApp({
  name: 'notes',
  state: sqlite({ table: TABLE }, (client) => ({ all: (sql: string) => drizzle({ client }).all(sql) })),
  commands: { all: (db) => db.all('SELECT * FROM t') },
});

for (const [form, stateOf] of [
  ['an object', (files: Files) => sqlite(files)],
  ['a folder', (files: Files) => sqlite(folderOf(files))],
] as const)
  describe(`migrations in ${form}`, () => {
    const appOf = (files: Files) => defineApp({ ...sqlApp(''), state: stateOf(files) });

    function rowsAfter(second: string, query = 'SELECT * FROM t'): unknown[] {
      const writer = new Writer(BINDING, new Connection(BINDING, ':memory:'));
      try {
        const app = appOf({ first: TABLE, second, empty: '-- Custom SQL migration file, put your code below! --' });
        writer.migrate([{ app, run: () => undefined }], { now: 0 }, true);
        return writer.connection.all(query).flat();
      } finally {
        writer.connection.close();
      }
    }

    it('have checksums that never change, and that ignore only the layout', () => {
      const records = [{ name: 'schema', checksum: '9b1e0ace7ddc' }];
      const saved = `\uFEFF-- why\n\n${TABLE.replace(';', ' /* ; */;--> statement-breakpoint\n')};\n`;
      for (const schema of [TABLE, saved, saved.replaceAll('\n', '\r\n')])
        for (const state of [sqlite(schema), stateOf({ schema })])
          expect(declared(state).migrations).to.deep.equal(records);
      for (const schema of [TABLE.replace('kept', 'Kept'), TABLE.replace('userId', 'userid')])
        expect(declared(stateOf({ schema })).migrations).to.not.deep.equal(records);
      expect(declared(stateOf({ a: TABLE, b: '', c: 'DELETE FROM t' })).fingerprint).to.equal('e08e91556115');
      const habits = declared(stateOf({ a: 'BEGIN; CREATE TEMP TABLE s (a); DROP TABLE s; COMMIT', b: '' }));
      expect(habits.migrations.map(({ checksum }) => checksum)).to.deep.equal(['b10215771c17', '4f53cda18c2b']);
    });

    it('ignore what manages the file or the transaction', () => {
      const sql = `PRAGMA journal_mode = 'wal'; PRAGMA main.cache_size=-2000; COMMIT; BEGIN IMMEDIATE TRANSACTION;
        SAVEPOINT s; UPDATE t SET userId = 'new'; RELEASE s; PRAGMA foreign_key_check(t); END; VACUUM; ANALYZE t`;
      expect(rowsAfter(sql)).to.deep.equal(['new']);
    });

    it('may use a temporary table, which never replaces a real one', () => {
      for (const table of ['TEMP TABLE s', 'TEMPORARY TABLE IF NOT EXISTS `S`', 'TABLE temp.s']) {
        const sql = `CREATE ${table} AS SELECT * FROM t; INSERT INTO t SELECT * FROM temp.s; DROP TABLE IF EXISTS s`;
        expect(rowsAfter(sql)).to.deep.equal(['kept', 'kept']);
      }
      expect(() => rowsAfter('CREATE TEMP TABLE IF NOT EXISTS t (a); DROP TABLE t')).to.throw('t already exists');
    });

    it('may rename a table without its references', () => {
      const sql = (setting: string): string => `CREATE VIEW v AS SELECT * FROM t; PRAGMA legacy_alter_table=${setting};
        ALTER TABLE t RENAME TO old; CREATE TABLE t AS SELECT 'new'`;
      expect(['ON', '0'].flatMap((each) => rowsAfter(sql(each), 'SELECT * FROM v'))).to.deep.equal(['new', 'kept']);
    });

    it('are named in each error', () => {
      for (const [sql, message] of [
        ['ALTER TABLE t ALTER COLUMN userId TO b', 'in the table t, near'],
        ['INSERT OR ROLLBACK INTO t (rowid) VALUES (1)', 'UNIQUE'],
        ['DETACH a; ROLLBACK', 'ROLLBACK is not allowed'],
        ['BEGIN\nDELETE FROM t', 'BEGIN is not allowed'],
        ['PRAGMA writable_schema = 1', 'PRAGMA writable_schema = 1 is not allowed'],
        ['CREATE TEMP TABLE s (a)', 'in the table s, a temporary object'],
        ['DROP TABLE IF EXISTS temp.t', 'a temporary object'],
      ] as const)
        expect(() => rowsAfter(sql)).to.throw(`the migration second: ${message}`);
    });

    it('are named if a merge puts them into a deployed version', async () => {
      const [a, b, c, d, e] = [TABLE, 'CREATE TABLE b (v)', 'CREATE TABLE c (v)', 'DELETE FROM t', 'DROP TABLE c'];
      const previous = appOf({ a, c, e });
      const merged = appOf({ a, b, c, d, e });
      expect(() => defineApp({ ...merged, version: 2, previous })).to.throw('the migration b comes before c');
      expect(defineApp({ ...appOf({ a, c, e, b, d }), version: 2, previous }).version).to.equal(2);
      await using next = new TestReplica(merged);
      expect(() => next.replica.machine.calls.initialize(versionOf(previous).previous.manifest)).to.throw(
        'deployed without the migration b, d.',
      );
    });
  });

describe('the declaration of SQLite', () => {
  it('refuses what is no list of SQL', () => {
    for (const wrong of [undefined, {}, [TABLE], new Map(), { a: () => TABLE }])
      expect(() => sqlite(wrong as never)).to.throw('sqlite needs the text of a schema');
    expect(() => sqlite({ first: TABLE, 2: '' })).to.throw('lists the migration 2 first');
    expect(() => defineApp({ ...notes, migrations: { a: () => undefined } })).to.throw('its migrations are SQL');
    const previous = defineApp({ name: 'notes', state: () => ({}), commands: { add: () => 1 } });
    expect(() => defineApp({ ...notes, replicate: 'changes', previous })).to.throw('must have the state of previous');
  });

  it('explains the comment that drizzle-kit pull writes', () => {
    const pulled = folderOf({ pulled: `/*\n${TABLE};--> statement-breakpoint\nCREATE TABLE u (v);\n*/` });
    // The type of this parameter is released.
    const declare = (schema: Parameters<typeof sqlite>[0]) => sqlite(schema satisfies string | Migrations);
    expect(() => declare(pulled)).to.throw(/the migration pulled .* comment.*sqlite3 FILE .schema/);
  });
});

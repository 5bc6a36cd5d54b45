import { expect } from 'chai';
import { Connection } from '../src/sql/binding.js';
import { indexLargeRows, MAX_ROWID } from '../src/sql/row-limits.js';
import { runDeclared } from '../src/sql/run-migrations.js';
import { tablesOf } from '../src/sql/schema.js';
import { splitStatements } from '../src/sql/tokens.js';
import { TouchedTables } from '../src/sql/touched-tables.js';
import { Writer } from '../src/sql/writer.js';
import { sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';

const ENVIRONMENT = { now: 0, seed: '' };

function withDatabase<T>(sql: string, use: (connection: Connection) => T): T {
  // This access lets a test do what a binding without the defensive mode allows.
  const connection = new Connection(BINDING, ':memory:', 'load');
  try {
    connection.exec(`PRAGMA foreign_keys = OFF; ${sql}`);
    indexLargeRows(connection);
    return use(connection);
  } finally {
    connection.close();
  }
}

/** Tries a named migration on the database that `before` creates. Returns the recorded statements. */
function record(before: string, migration: string): unknown[] {
  return withDatabase(before, (connection) => {
    const steps = [{ name: 'next', statements: splitStatements(migration) }];
    return new Writer(BINDING, connection)
      .recordMigrations(ENVIRONMENT, (run) => runDeclared(connection, { form: 'folder' }, steps, run))
      .map(([sql]) => sql);
  });
}

/** Each has the definition of a table, and a write to the table `name` that only a check of its rows refuses. */
const VIOLATIONS: Record<string, readonly [definition: string, write: (name: string) => string]> = {
  'largest rowid': ['(a)', (name) => `INSERT INTO ${name} (rowid) VALUES (${MAX_ROWID})`],
  '64 MiB': ['(a)', (name) => `INSERT INTO ${name} VALUES (zeroblob(68e6))`],
  'refers to a missing row': ['(a REFERENCES p)', (name) => `INSERT INTO ${name} VALUES (9)`],
};

describe('the checks after a named migration', function () {
  this.timeout(120_000);
  const PARENT = 'CREATE TABLE p (id INTEGER PRIMARY KEY); CREATE TABLE other (a);';

  for (const [message, [definition, write]] of Object.entries(VIOLATIONS)) {
    const before = `${PARENT} CREATE TABLE t ${definition}; CREATE VIEW v AS SELECT * FROM other;`;
    const trigger = (event: string, body = write('t')): string =>
      `CREATE TRIGGER "${event}" ${event} BEGIN ${body}; END;`;
    const WAYS: Record<string, readonly [more: string, migration: string]> = {
      directly: ['', write('main."T"')],
      'by a trigger': [trigger('AFTER INSERT ON other'), 'INSERT INTO other VALUES (1)'],
      'by a trigger of a view, which another trigger fires': [
        trigger('INSTEAD OF INSERT ON V') + trigger('AFTER INSERT ON p', 'INSERT INTO v VALUES (1)'),
        'INSERT INTO p VALUES (1)',
      ],
      'by a trigger that is dropped again': [
        '',
        `${trigger('AFTER INSERT ON other')} INSERT INTO other VALUES (1); DROP TRIGGER "AFTER INSERT ON other"`,
      ],
      'in a rebuild': [
        '',
        `CREATE TABLE __new_t ${definition}; ${write('__new_t')}; DROP TABLE t; ALTER TABLE __new_t RENAME TO t`,
      ],
      'before a rename': ['', `${write('t')}; ALTER TABLE t RENAME TO u`],
    };
    for (const [way, [more, migration]] of Object.entries(WAYS))
      it(`find "${message}" made ${way}`, () => void expect(() => record(before + more, migration)).to.throw(message));

    it(`do not look for "${message}" in an unrelated table, unlike those of a log of calls`, () => {
      const [planted, migration] = [before + write('t'), 'INSERT INTO other VALUES (1)'];
      record(planted, migration);
      withDatabase(planted, (connection) => {
        const writer = new Writer(BINDING, connection);
        const app = sqlApp(before);
        const run = (): void => (writer.stateOf(app) as Connection).exec(migration);
        expect(() => writer.migrate([{ app, run }], ENVIRONMENT, false)).to.throw(message);
      });
    });
  }

  const FAMILY = `CREATE TABLE p (id INTEGER PRIMARY KEY, code); CREATE UNIQUE INDEX by_code ON p (code);
    CREATE TABLE c (id REFERENCES P, code REFERENCES p (code));
    CREATE TABLE other (id INTEGER PRIMARY KEY, code UNIQUE);
    INSERT INTO p VALUES (1, 'a'); INSERT INTO c VALUES (1, 'a');`;
  const ORPHAN = 'a row of c refers to a missing row';
  const PARENT_COLUMNS = '(id INTEGER PRIMARY KEY, code UNIQUE)';
  for (const [migration, message] of [
    ['DELETE FROM p', ORPHAN],
    ['UPDATE OR IGNORE p SET id = 2', ORPHAN],
    ["REPLACE INTO p VALUES (2, 'a')", ORPHAN],
    ['INSERT INTO p (id) VALUES (1) ON CONFLICT DO UPDATE SET code = 0', ORPHAN],
    ['CREATE TRIGGER x AFTER INSERT ON other BEGIN DELETE FROM p; END; INSERT INTO other DEFAULT VALUES', ORPHAN],
    [`DROP TABLE IF EXISTS p; CREATE TABLE IF NOT EXISTS p ${PARENT_COLUMNS}`, ORPHAN],
    [`CREATE TABLE __new_p ${PARENT_COLUMNS}; DROP TABLE p; ALTER TABLE __new_p RENAME TO p`, ORPHAN],
    ['PRAGMA legacy_alter_table = ON; ALTER TABLE p RENAME TO old; ALTER TABLE other RENAME TO p', ORPHAN],
    ['DELETE FROM p; ALTER TABLE p RENAME TO q', ORPHAN],
    ['ALTER TABLE c ADD more DEFAULT 5 REFERENCES other', ORPHAN],
    ['ALTER TABLE c ADD more REFERENCES c (code)', 'foreign key mismatch'],
    ['DROP INDEX main.BY_CODE', 'foreign key mismatch'],
    ['DROP TABLE p', 'refers to the missing table'],
    ['ALTER TABLE p ADD g AS (json(code))', 'the column p.g'],
    ['ALTER TABLE p ADD n NOT NULL DEFAULT (-NULL)', 'NOT NULL'],
    [
      "CREATE TABLE a (a ANY) STRICT; INSERT INTO a VALUES ('x'); " +
        'CREATE TABLE b (a BLOB) STRICT; INSERT INTO b SELECT * FROM a',
      'BLOB column',
    ],
    ['CREATE TABLE large AS SELECT zeroblob(68e6) AS a', '64 MiB'],
    ['CREATE VIEW v AS SELECT missing FROM other', 'the view v cannot run'],
  ] as const)
    it(`refuse ${migration}`, () => void expect(() => record(FAMILY, migration)).to.throw(message));

  it('cover the shadow tables of a written virtual table', () => {
    const write = `INSERT INTO f (rowid, a) VALUES (${MAX_ROWID}, 'x')`;
    expect(() => record('CREATE VIRTUAL TABLE f USING fts5(a)', write)).to.throw('in f_content, the largest rowid');
  });

  it('compute no virtual column of an unrelated table', () => {
    record(`${FAMILY} ALTER TABLE p ADD g AS (json(code))`, 'UPDATE other SET code = 1');
  });

  it('index the large rows only of a new virtual table', () => {
    const before = 'CREATE VIRTUAL TABLE f USING fts5(a); CREATE TABLE t (a)';
    const indexing = (migration: string): string =>
      record(before, migration)
        .filter((sql) => String(sql).includes('_lol_large'))
        .join();
    expect(indexing('ALTER TABLE t ADD b')).to.equal('');
    expect(indexing('CREATE VIRTUAL TABLE g USING fts5(a)')).to.match(
      /^CREATE INDEX _lol_large_1 ON "g_content"(?!.*INDEX)/,
    );
    // A replica that has installed a snapshot numbers them by the names of their tables.
    expect(indexing('CREATE VIRTUAL TABLE e USING fts5(a)')).to.match(/^DROP .*_0 ON "e_content".*_1 ON "f_content"/);
  });
});

describe('the tables that a migration touches', () => {
  const SCHEMA = `CREATE TABLE p (id INTEGER PRIMARY KEY, v); CREATE INDEX by_v ON p (v);
    CREATE TABLE c (id INTEGER PRIMARY KEY, p REFERENCES p); CREATE TABLE g (c REFERENCES c); CREATE TABLE log (v);
    CREATE TRIGGER counted AFTER UPDATE OF v ON log BEGIN UPDATE log SET v = (SELECT count(*) FROM p); END;
    CREATE VIRTUAL TABLE r USING rtree(id, x, y); CREATE TABLE r_data (v);`;

  function checked(migration: string, more = ''): string {
    return withDatabase(SCHEMA + more, (connection) => {
      const touched = new TouchedTables(connection);
      for (const sql of splitStatements(migration)) {
        touched.add(sql);
        connection.exec(sql);
      }
      const filter = touched.filter();
      if (filter === undefined) return 'all';
      return tablesOf(connection)
        .map(({ name }) => name)
        .filter(filter)
        .join(' ');
    });
  }

  for (const [migration, tables] of [
    ['ALTER TABLE p ADD COLUMN w TEXT', ''],
    ['ALTER TABLE p ADD w NOT NULL DEFAULT 0', 'p'],
    ['CREATE UNIQUE INDEX one ON p (v); DROP INDEX by_v', ''],
    ['CREATE VIEW w AS SELECT * FROM p; CREATE TRIGGER t AFTER DELETE ON p BEGIN DELETE FROM c; END', ''],
    ['CREATE TABLE n (p REFERENCES p ON UPDATE CASCADE)', 'n'],
    ['UPDATE p SET v = 1', 'c p'],
    ['ALTER TABLE p RENAME v TO w', 'c p'],
    ['INSERT INTO log SELECT v FROM p WHERE true ON CONFLICT DO UPDATE SET v = 1', 'log'],
    ['DELETE FROM r', 'r_node r_parent r_rowid'],
    ['ALTER TABLE r RENAME TO s', 's_node s_parent s_rowid'],
    ['CREATE VIRTUAL TABLE IF NOT EXISTS s USING rtree(id, x, y)', 's_node s_parent s_rowid'],
  ] as const)
    it(`are "${tables}" for ${migration}`, () => void expect(checked(migration)).to.equal(tables));

  it('include those that a trigger of a shadow table writes', () => {
    const trigger = 'CREATE TRIGGER t AFTER DELETE ON r_rowid BEGIN DELETE FROM g; END';
    expect(checked('DELETE FROM r', trigger)).to.equal('g r_node r_parent r_rowid');
  });

  it('are all, if a target is not understood', () => {
    // JavaScript takes this character for white space, and SQLite for a letter.
    expect(checked('DELETE FROM \u00a0n', 'CREATE TABLE "\u00a0n" (v)')).to.equal('all');
  });
});

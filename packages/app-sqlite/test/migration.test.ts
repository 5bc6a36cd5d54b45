import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { versionOf } from '@lolraft/app/internal';
import { StorageFailedError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { Connection } from '../src/sql/binding.js';
import { isDiskError } from '../src/sql/errors.js';
import { schemaDifferences } from '../src/sql/outline.js';
import { Writer } from '../src/sql/writer.js';
import { ROWS, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { itBefore355, OLDER_BINDING } from './support/older-sqlite.js';
import { TestReplica } from './support/test-replica.js';

function differences(actual: string, declared: string): string {
  const [a, b] = [actual, declared].map((sql) => {
    const connection = new Connection(BINDING, ':memory:');
    connection.exec(`CREATE TABLE p (id INTEGER PRIMARY KEY); CREATE TABLE t ${sql}`);
    return connection;
  }) as [Connection, Connection];
  const found = schemaDifferences(a, b).join();
  for (const connection of [a, b]) connection.close();
  return found;
}

function migrate(from: string, change: string | ((db: Database) => unknown), to: string, binding = BINDING): void {
  const writer = new Writer(binding, new Connection(binding, ':memory:'));
  try {
    writer.migrate([{ app: sqlApp(from), run: () => undefined }], { now: 0 }, true);
    writer.commit();
    const run = typeof change === 'string' ? (db: Database) => db.exec(change) : change;
    writer.migrate([{ app: sqlApp(to), run: (db) => run(db as Database) }], { now: 0 }, false);
    writer.commit();
  } finally {
    writer.connection.close();
  }
}

describe('a migration', () => {
  for (const [object, message] of [
    ['VIEW x AS SELECT b FROM u', 'the view x'],
    ['TRIGGER x AFTER INSERT ON t BEGIN UPDATE u SET b = 1; END', 'insert on t'],
    ['TRIGGER x BEFORE UPDATE OF a ON t BEGIN INSERT INTO u (b) VALUES (1); END', 'update on t'],
    ['TRIGGER x INSTEAD OF DELETE ON v BEGIN SELECT b FROM u; END', 'delete on v'],
    ['TRIGGER x INSTEAD OF INSERT ON v BEGIN SELECT b FROM u; END', 'insert on v'],
    ['TRIGGER x INSTEAD OF UPDATE OF g ON v BEGIN SELECT b FROM u; END', 'update on v'],
  ] as const)
    it(`cannot drop a table or column that is needed by ${message}`, () => {
      const kept = `CREATE TABLE t (a NOT NULL, g AS (a)); CREATE VIEW v AS SELECT * FROM t; CREATE ${object};`;
      const replace = (table: string) => () =>
        migrate(`${kept} CREATE TABLE u (b)`, `DROP TABLE u; ${table}`, kept + table);
      expect(replace('CREATE TABLE u (b, c)')).to.not.throw();
      expect(replace('CREATE TABLE u (c)')).to.throw(`${message} cannot run`);
      expect(replace('')).to.throw(`${message} cannot run (no such table: main.u)`);
    });

  for (const module of ['fts5(a)', 'rtree(id, x, y)'])
    it(`may rename and drop a table of ${module}`, () => {
      const table = (name: string): string => `CREATE VIRTUAL TABLE ${name} USING ${module};`;
      migrate(
        table('f') + table('g'),
        `DROP TABLE g; ALTER TABLE f RENAME TO g; ${table('f')}`,
        table('f') + table('g'),
      );
    });

  it('cannot rename a column that a full-text index reads', () => {
    const schema = (column: string) => `CREATE TABLE t (${column}); CREATE VIRTUAL TABLE f USING fts5(a, content='t')`;
    expect(() => migrate(schema('a'), 'ALTER TABLE t RENAME a TO b', schema('b'))).to.throw('a search in f cannot run');
  });

  it('cannot set options with which FTS5 fails later', () => {
    const schema = 'CREATE VIRTUAL TABLE f USING fts5(a)';
    const set = (option: string) => () => migrate(schema, `INSERT INTO f (f, rank) VALUES (${option})`, schema);
    expect(set("'PGSZ', '65536'")).to.throw('pgsz above');
    expect(set("'crisismerge', 2000")).to.throw('crisismerge above');
    expect(set("'crisismerge', 64")).to.not.throw();
  });

  it('cannot copy text into a strict column of blobs', () => {
    const [from, to] = ["CREATE TABLE t (a ANY) STRICT; INSERT INTO t VALUES ('x')", 'CREATE TABLE n (a blob) STRICT'];
    expect(() => migrate(from, `${to}; INSERT INTO n SELECT * FROM t; DROP TABLE t`, to)).to.throw('BLOB column');
  });

  it('cannot drop the parent of a foreign key', () => {
    const child = 'CREATE TABLE c (p REFERENCES P);';
    expect(() => migrate(`${child} CREATE TABLE p (id PRIMARY KEY)`, 'DROP TABLE p', child)).to.throw(
      'missing table P',
    );
  });

  it('cannot make a table read-only by adding a virtual table', () => {
    const [own, added] = ['CREATE TABLE f_content (a);', 'CREATE VIRTUAL TABLE f USING fts5(a, content=f_content)'];
    expect(() => migrate(own, added, own + added)).to.throw('a virtual table reserves that name');
  });

  itBefore355('cannot leave a virtual table without one of its shadow tables', () => {
    const table = (name: string): string =>
      `CREATE VIRTUAL TABLE ${name} USING fts5(a, b UNINDEXED, content='', contentless_unindexed=1)`;
    expect(() =>
      migrate(table('f'), 'ALTER TABLE f RENAME TO g; DROP TABLE f_content', table('g'), OLDER_BINDING),
    ).to.throw('g_content');
  });

  it('can be committed after it has undone the creation of a virtual table', () => {
    const undone = (db: Database) =>
      db.exec("CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('x'); SELECT y");
    migrate('', (db) => expect(db.transaction(() => undone(db))).to.throw('no such column'), '');
  });

  itBefore355('sees a table that a dropped virtual table has left, as a restarted node does', () => {
    const schema = "CREATE VIRTUAL TABLE f USING fts5(a, b UNINDEXED, content='', contentless_unindexed=1);";
    expect(() => migrate(schema, 'DROP TABLE f', '', OLDER_BINDING)).to.throw('f_content is not declared');
    const drops = 'DROP TABLE f; DROP TABLE f_content';
    migrate(schema, drops, schema + drops, OLDER_BINDING);
  });

  it('keeps the buffered terms of FTS5 when it drops another virtual table', () => {
    const kept = 'CREATE TABLE n (n CHECK (n = 2)); CREATE VIRTUAL TABLE f USING fts5(a);';
    const insert = "INSERT INTO f VALUES ('x');";
    const check =
      "INSERT INTO n SELECT count(*) FROM f WHERE f MATCH 'x'; INSERT INTO f (f) VALUES ('integrity-check')";
    migrate(
      `${kept} CREATE VIRTUAL TABLE g USING fts5vocab(f, row)`,
      `${insert} DROP TABLE g; ${insert} ${check}`,
      kept,
    );
  });

  const INDEX = '(a, b); CREATE INDEX i ON t';
  for (const [actual, declared, message] of [
    ['(a); ALTER TABLE t ADD y INT', '(a, y INT DEFAULT 2000)', 't.y has "y int" instead of "y int default 2000"'],
    ["(a DEFAULT 'x')", "(a DEFAULT 'X')", "default 'X'"],
    [
      '(a); CREATE VIRTUAL TABLE f USING fts5(a)',
      '(a); CREATE VIRTUAL TABLE f USING fts5(a, tokenize=porter)',
      'tokenize = porter',
    ],
    ['(a INT)', '(a TEXT)', 'instead of "a text"'],
    ['(userid)', '(userId)', 'has "userid" instead of "userId"'],
    ['(a)', '(a NOT NULL)', 'not null'],
    ['(a INT)', '(a INT) STRICT', 'strict'],
    ['(a, b, PRIMARY KEY (a, b))', '(a, b, PRIMARY KEY (b, a))', 'primary key (b, a) of t is missing'],
    ['(a UNIQUE)', '(a)', 'unique key (a) of t is not declared'],
    ['(a REFERENCES p)', '(a REFERENCES p ON DELETE CASCADE)', 'references p (id) on delete cascade'],
    [`${INDEX} (a)`, `${INDEX} (b)`, 'instead of "on t ( b )"'],
    [`${INDEX} (a)`, `${INDEX} (a) WHERE b`, 'where b'],
    [`${INDEX} (a)`, '(a, b); CREATE UNIQUE INDEX i ON t (a)', 'unique on'],
  ] as const)
    it(`reports: ${message}`, () => void expect(differences(actual, declared)).to.include(message));

  it('may spell the schema differently', () => {
    const actual = `(x varchar( 9 ) unique DEFAULT NULL); create index if not exists "I" on [t](x asc);
      ALTER TABLE t RENAME x TO "a"; ALTER TABLE t ADD b DEFAULT (1) REFERENCES P`;
    const declared = `(b DEFAULT 1, a VARCHAR(9), UNIQUE (a), FOREIGN KEY (b) REFERENCES p (id));
      CREATE INDEX i ON t (a)`;
    expect(differences(actual, declared)).to.equal('');
  });

  it('does not blame the code for a file that cannot be written', async () => {
    const v1 = defineApp({ name: 'sql', state: () => ({}), commands: { exec: () => undefined } });
    await using test = new TestReplica(
      defineApp({ ...sqlApp(ROWS), version: 2, previous: v1, migrate: () => undefined }),
    );
    const { machine } = test.replica;
    machine.calls.initialize(versionOf(v1).previous.manifest);
    mkdirSync(path.join(test.folder, 'app.db'));
    expect(() => machine.calls.upgradeTo(machine.latest.manifest)).to.throw(StorageFailedError, 'check the disk');
  });

  it('reports a full disk, also if the app throws its own error', () => {
    const writer = new Writer(BINDING, new Connection(BINDING, ':memory:'));
    writer.connection.exec('PRAGMA max_page_count = 20');
    const run = (db: unknown): void => {
      expect(() => (db as Database).exec('INSERT INTO t VALUES (1, zeroblob(1e6))')).to.throw();
      throw new Error('of the app');
    };
    expect(() => writer.migrate([{ app: sqlApp(ROWS), run }], { now: 0 }, true))
      .to.throw()
      .that.satisfies(isDiskError);
    writer.connection.close();
  });
});

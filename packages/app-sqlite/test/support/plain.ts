import { readFileSync, writeFileSync } from 'node:fs';
import { Connection } from '../../src/sql/binding.js';
import { quoteName } from '../../src/sql/tokens.js';
import { BINDING } from './binding.js';

/** A schema with most of what a copy can get wrong. */
export const SHOP = `
  CREATE TABLE staff (id INTEGER PRIMARY KEY AUTOINCREMENT, store INT NOT NULL REFERENCES stores, name TEXT, seen);
  CREATE TABLE stores (id INTEGER PRIMARY KEY, boss INT NOT NULL REFERENCES staff);
  CREATE TABLE cells (v, t TEXT, r REAL, kind AS (typeof(v)) STORED, twice AS (r * 2));
  CREATE TABLE keyed (k COLLATE NOCASE, n, PRIMARY KEY (k DESC, n)) WITHOUT ROWID;
  CREATE INDEX by_v ON cells (v) WHERE v NOT NULL;
  CREATE VIRTUAL TABLE search USING fts5(name);
  CREATE VIRTUAL TABLE boxes USING rtree(id, low, high);
  CREATE VIEW bosses AS SELECT name FROM staff JOIN stores ON boss = staff.id;
  CREATE TRIGGER hired AFTER INSERT ON staff BEGIN
    UPDATE staff SET seen = ifnull(seen, 0) + 1; INSERT INTO search (rowid, name) VALUES (new.id, new.name);
  END;`;
export const SHOP_ROWS = `
  INSERT INTO staff (id, store, name) VALUES (1, 1, 'ann'), (7, 1, 'bob'), (90, 1, 'gone');
  DELETE FROM staff WHERE id = 90; INSERT INTO stores VALUES (1, 7); INSERT INTO boxes VALUES (3, 1, 2);`;

/** Opens a file as another program would. */
export function withFile<T>(file: string, use: (connection: Connection) => T): T {
  const connection = new Connection(BINDING, file, 'load');
  try {
    connection.exec('PRAGMA foreign_keys = OFF; PRAGMA synchronous = OFF');
    return use(connection);
  } finally {
    connection.close();
  }
}

export function createFile(file: string, sql: string): void {
  withFile(file, (connection) => connection.exec(sql));
}

/** Overwrites the root page of a table or an index. */
export function damageRoot(file: string, name: string): void {
  const [page] = withFile(file, (db) => db.all('SELECT rootpage FROM sqlite_schema WHERE name = ?', name)).flat();
  writeFileSync(file, readFileSync(file).fill(0xff, (Number(page) - 1) * 4096, Number(page) * 4096));
}

/** What `.schema` of the sqlite3 shell prints. */
export function schemaOf(file: string): string {
  return withFile(file, (connection) => connection.all<[string]>('SELECT sql FROM sqlite_schema WHERE sql NOT NULL'))
    .map(([sql]) => `${sql.replace(/^CREATE TABLE (?=['"])/, '$&IF NOT EXISTS ')};`)
    .join('\n');
}

/** All objects, rowids and values with their types, without the code under test. Statistics and tasks are left out. */
export function contentsOf(file: string): unknown {
  return withFile(file, (connection) => {
    const objects = connection.all<[string, string, string]>(
      "SELECT type, name, sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_stat*' AND name <> '_lol_export' ORDER BY name",
    );
    return objects.map(([type, name, sql]) => {
      if (type !== 'table') return [sql];
      const names = connection.all<[string]>('SELECT name FROM pragma_table_xinfo(?) WHERE hidden <> 1', name).flat();
      const cells = names.map(quoteName).map((c) => `typeof(${c}), iif(typeof(${c}) = 'text', hex(${c}), ${c})`);
      const rowid = /without rowid/i.test(sql) ? '0' : 'rowid';
      return [sql, connection.all(`SELECT ${rowid}, ${cells.join()} FROM ${quoteName(name)} ORDER BY 1`)];
    });
  });
}

// The migrations of an app in SQLite. The intent of each is its SQL, so the model decides whether it must fail.
import type { Database } from '@lolraft/app-sqlite';
import type { SimRandom } from '@lolraft/raft-testkit';
import type { Migration } from './program.js';

interface DrawOptions {
  readonly number: number;
  readonly isRisky: boolean;
  readonly table: string;
  /** It has the schema before the migration. */
  readonly db: Database;
}

export function drawSqlMigration(app: SimRandom, { number, isRisky, table, db }: DrawOptions): Migration<Database> {
  const x = `${table}_x${number}`;
  const objects = db
    .prepare<Record<'type' | 'name' | 'sql', string>>(
      'SELECT type, name, sql FROM sqlite_schema WHERE tbl_name = ? AND sql NOT NULL ORDER BY rowid',
    )
    .all(table);
  const others = objects.filter(({ type }) => type !== 'table');
  const definition = objects.find(({ type }) => type === 'table')?.sql.replace(/^[^(]*/, '') as string;
  const rebuild = (where: string): string => `
    CREATE TABLE rebuilt ${definition};
    INSERT INTO rebuilt SELECT * FROM ${table} WHERE ${where};
    DROP TABLE ${table};
    ALTER TABLE rebuilt RENAME TO ${table};
    ${others.map(({ sql }) => `${sql};`).join('')}`;
  const index = `CREATE INDEX ${x} ON ${table} (${app.pick(['n', 'v, n', 'n + 1'])});`;
  const rewrite = `UPDATE ${table} SET n = n * 2;`;
  const correct = {
    'adds a column': `ALTER TABLE ${table} ADD COLUMN ${x} ${app.pick(['TEXT', 'INTEGER NOT NULL DEFAULT 7'])}`,
    'fills a new column': `ALTER TABLE ${table} ADD COLUMN ${x}; UPDATE ${table} SET ${x} = n || hex(v)`,
    'adds an index': index,
    'replaces the indexes':
      others.map(({ type, name }) => (type === 'index' ? `DROP INDEX ${name};` : '')).join('') + index,
    'adds an index, and rewrites rows': index + rewrite,
    'adds a trigger': `CREATE TRIGGER ${x} AFTER UPDATE ON ${table} BEGIN INSERT INTO audit (n) VALUES (-NEW.n); END`,
    'rewrites rows': rewrite,
    'rebuilds a table': rebuild('true'),
  };
  const risky = {
    'adds a unique index': `CREATE UNIQUE INDEX ${x} ON ${table} (n)`,
    'breaks NOT NULL': `UPDATE ${table} SET n = nullif(n % 4, 0)`,
    'deletes parents': `DELETE FROM ${table} WHERE n % 2 = 0`,
    'changes the keys of parents': `UPDATE ${table} SET id = id || '000' WHERE n % 2 = 0`,
    'refers to no parent': `UPDATE ${table} SET parent = -1 WHERE n % 4 = 0`,
    'adds a column that refers to no parent': `ALTER TABLE ${table} ADD COLUMN ${x} DEFAULT -1 REFERENCES t0 (id)`,
    'rebuilds a table without some parents': rebuild('n % 2 = 0'),
    'refers to no parent in a trigger': `
      CREATE TRIGGER ${x} AFTER UPDATE ON ${table} BEGIN INSERT INTO audit (owner) VALUES (-1); END;
      ${rewrite} DROP TRIGGER ${x}`,
  };
  const [label, form] = app.pick(Object.entries(isRisky ? risky : correct));
  return { name: `m${number}`, label, form, intent: (state) => state.exec(form) };
}

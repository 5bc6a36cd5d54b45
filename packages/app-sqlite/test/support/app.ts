import { defineApp, effect } from 'lolraft';
import { type Database, sqlite, type SqlParameters, type SqlValue } from '../../src/index.js';

export type Sql = string | readonly [sql: string, ...SqlParameters];

function rows(db: Database, sql: Sql): SqlValue[][] {
  const [text, ...values] = typeof sql === 'string' ? [sql] : sql;
  return db
    .prepare(text)
    .raw()
    .all(...(values as SqlParameters));
}

/** An app that runs the SQL of its callers. */
export function sqlApp(schema: string) {
  return defineApp({
    name: 'sql',
    state: sqlite(schema),
    effects: { mail: effect<string>() },
    commands: {
      sql: rows,
      exec: (db, sql: string) => db.exec(sql),
      run: (db, sql: string) => db.prepare(sql).run(),
      /** Catches the error of each statement. */
      attempt: (db, statements: string[]) =>
        statements.map((sql) => {
          try {
            db.transaction(() => db.exec(sql))();
            return undefined;
          } catch {
            return 'failed';
          }
        }),
      later(db, { now = '', then }: { now?: string; then: string }, { after, emit }) {
        db.exec(now);
        after(100, 'sql', then);
        emit('mail', then);
      },
    },
    queries: { read: rows, inWorker: (db, sql: string) => db.prepare(sql).raw().allInWorker() },
  });
}

export type SqlApp = ReturnType<typeof sqlApp>;

/** `sqlApp` with named migrations, which count as a folder of drizzle-kit. */
export function changesApp(migrations: Readonly<Record<string, string>>, parts: object = {}): SqlApp {
  const state = sqlite({ files: Object.entries(migrations).map(([name, sql]) => ({ name, sql })) });
  const { name, effects, commands, queries } = sqlApp('');
  return defineApp({ name, effects, commands, queries, state, ...parts } as never) as unknown as SqlApp;
}

/** The statements by which drizzle-kit gives `t` these columns. Each definition begins with a name. */
export function rebuild(...definitions: string[]): string {
  const names = definitions.map((each) => each.split(' ')[0]).join();
  return `CREATE TABLE __new_t (${definitions.join()}); INSERT INTO __new_t (${names}) SELECT ${names} FROM t;
    DROP TABLE t; ALTER TABLE __new_t RENAME TO t;`;
}

export const ROWS = 'CREATE TABLE t (id INTEGER PRIMARY KEY, v); CREATE INDEX by_v ON t (v)';

/** The numbers from 1 to `count`, as the column `i` of `n`. */
export function numbers(count: number): string {
  return `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`;
}

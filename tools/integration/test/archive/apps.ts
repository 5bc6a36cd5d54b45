import { sqlite } from '@lolraft/app-sqlite';
import { defineApp, Table } from 'lolraft';

/** What a write has stored, and the version of the app that ran it. */
export interface Stored {
  readonly value: string;
  readonly version: number;
}

/** The migration to version 2 appends this to each value. */
export const MIGRATED = ' migrated';

// A value depends on the number of rows and on the index, so a replay in another order or at other indexes differs.
const inMemory = (version: number) =>
  defineApp({
    name: 'rows',
    state: () => ({ rows: new Table<string, string>() }),
    commands: {
      add({ rows }, key: string, { uuid, now }): Stored {
        const value = `${rows.size} ${uuid()} ${now.getTime()}`;
        rows.set(key, value);
        return { value, version };
      },
    },
    queries: { all: ({ rows }): [string, string][] => [...rows] },
  });

const inSqlite = (version: number, columns = '') =>
  defineApp({
    name: 'rows',
    state: sqlite(`CREATE TABLE rows (key TEXT PRIMARY KEY, value TEXT${columns})`),
    commands: {
      add(db, key: string): Stored {
        const value = "(SELECT count(*) FROM rows) || ' ' || random() || ' ' || CURRENT_TIMESTAMP";
        const row = db.prepare(`INSERT INTO rows (key, value) VALUES (?, ${value}) RETURNING value`).get(key);
        return { value: String(row?.['value']), version };
      },
    },
    queries: {
      all: (db): [string, string][] =>
        db
          .prepare('SELECT key, value FROM rows')
          .all()
          .map((row) => [String(row['key']), String(row['value'])]),
    },
  });

/** Versions 1 and 2 of each app. */
export const APPS = {
  memory: [
    inMemory(1),
    defineApp({
      ...inMemory(2),
      version: 2,
      previous: inMemory(1),
      migrate: ({ rows }) => ({ rows: new Table([...rows].map(([key, value]) => [key, value + MIGRATED])) }),
    }),
  ],
  sqlite: [
    inSqlite(1),
    defineApp({
      ...inSqlite(2, ', note TEXT'),
      version: 2,
      previous: inSqlite(1),
      migrate: (db) => db.exec(`ALTER TABLE rows ADD note TEXT; UPDATE rows SET value = value || '${MIGRATED}'`),
    }),
  ],
} as const;

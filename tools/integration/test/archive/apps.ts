import { asReleased } from '@lolraft/app/internal';
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp, Table } from 'lolraft';

/** What a write has stored, and the version of the data at that time. */
export interface Stored {
  readonly value: string;
  readonly version: number;
}

/** The migration to version 2 appends this to each value. */
export const MIGRATED = ' migrated';

// A value depends on the number of rows and on the index, so a replay in another order or at other indexes differs.
const inMemory = defineApp({
  name: 'rows',
  state: () => ({ rows: new Table<string, string>(), version: 1 }),
  commands: {
    add({ rows, version }, key: string, { uuid, now }): Stored {
      const value = `${rows.size} ${uuid()} ${now.getTime()}`;
      rows.set(key, value);
      return { value, version };
    },
  },
  queries: { all: ({ rows }): [string, string][] => [...rows] },
});

type State = ReturnType<typeof inMemory.state>;

function mark(state: State): void {
  for (const [key, value] of [...state.rows]) state.rows.set(key, value + MIGRATED);
  state.version = 2;
}

function marked(state: State): State {
  mark(state);
  return state;
}

const SCHEMA = `
  CREATE TABLE rows (key TEXT PRIMARY KEY, value TEXT);
  CREATE TABLE version (number); INSERT INTO version VALUES (1)`;

const inSqlite = (migrations: Record<string, string> = {}) =>
  defineApp({
    name: 'rows',
    state: sqlite({ schema: SCHEMA, ...migrations }),
    commands: {
      add(db, key: string): Stored {
        const value = "(SELECT count(*) FROM rows) || ' ' || random() || ' ' || CURRENT_TIMESTAMP";
        const row = db.prepare(`INSERT INTO rows (key, value) VALUES (?, ${value}) RETURNING value`).get(key);
        const version = Number(db.prepare('SELECT number FROM version').get()?.['number']);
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

/** The builds for versions 1 and 2 of each app's data. */
export const APPS = {
  memory: [inMemory, defineApp({ ...inMemory, migrations: { mark } })],
  sqlite: [
    inSqlite(),
    inSqlite({
      mark: `
        ALTER TABLE rows ADD note TEXT; UPDATE rows SET value = value || '${MIGRATED}';
        UPDATE version SET number = 2`,
    }),
  ],
  /** The second build of this app also ends the log of calls. */
  calls: [asReleased(inMemory), defineApp({ ...inMemory, version: 2, previous: inMemory, migrate: marked })],
} as const;

import { sqlite } from '@lolraft/app-sqlite';
import { defineApp } from 'lolraft';

/** The app of `app.ts`, with a row in SQLite for each write. */
export const sqliteTally = defineApp({
  name: 'tally',
  state: sqlite(`
    CREATE TABLE writes (key TEXT NOT NULL, at TEXT DEFAULT CURRENT_TIMESTAMP);
    CREATE INDEX by_key ON writes (key);
  `),
  commands: {
    add(db, key: string) {
      db.prepare('INSERT INTO writes (key) VALUES (?)').run(key);
    },
  },
  queries: { count: (db, key: string) => db.prepare('SELECT 1 FROM writes WHERE key = ?').all(key).length },
});

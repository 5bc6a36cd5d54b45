import { sqlite } from '@lolraft/app-sqlite';
import { defineApp } from 'lolraft';

/** The app of `store.ts` in SQLite, with an index of the keys. It has the same name, so one client serves both. */
export const sqliteStore = defineApp({
  name: 'store',
  state: sqlite('CREATE TABLE rows (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, value TEXT NOT NULL)'),
  commands: {
    put(db, { key, value }: { key: string; value: string }) {
      const sql = 'INSERT INTO rows (key, value) VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value';
      db.prepare(sql).run(key, value);
    },
    /** Inserts the rows from `first` to `last`. Key and value are the row's number, padded with zeros. */
    fill(db, range: { first: number; last: number; valueBytes: number }) {
      db.prepare(`
        WITH RECURSIVE numbers (n) AS (SELECT :first UNION ALL SELECT n + 1 FROM numbers WHERE n < :last)
        INSERT INTO rows (key, value) SELECT format('%016d', n), format('%0*d', :valueBytes, n) FROM numbers
      `).run(range);
    },
  },
  queries: {
    get: (db, key: string) => db.prepare<{ value: string }>('SELECT value FROM rows WHERE key = ?').get(key)?.value,
    byNumber: (db, n: number) =>
      db.prepare<{ value: string }>("SELECT value FROM rows WHERE key = format('%016d', ?)").get(n)?.value,
  },
});

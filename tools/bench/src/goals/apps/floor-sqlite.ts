// The least that an app on SQLite can do: the statement on the plain binding, with one transaction for each batch.
import { createRequire } from 'node:module';
import path from 'node:path';
import { defineApp } from 'lolraft';

export { request } from './floor-strings.js';

interface Database {
  readonly inTransaction: boolean;
  exec(sql: string): void;
  prepare(sql: string): { run(...parameters: string[]): void };
}

type Put = (key: string, value: string) => void;

function open(): Put {
  const Binding = createRequire(import.meta.url)('better-sqlite3') as new (file: string) => Database;
  // The second argument of the node's program is its folder.
  const db = new Binding(path.resolve(`${process.argv[3] as string}.db`));
  db.exec(`
    PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF;
    CREATE TABLE rows (id INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE, value TEXT NOT NULL)`);
  const upsert = db.prepare('INSERT INTO rows VALUES (NULL, ?, ?) ON CONFLICT DO UPDATE SET value = excluded.value');
  return (key, value) => {
    if (!db.inTransaction) {
      db.exec('BEGIN');
      setImmediate(() => db.exec('COMMIT'));
    }
    upsert.run(key, value);
  };
}

let put: Put | undefined;

export const app = defineApp({
  name: 'floor',
  state: () => ({}),
  commands: { put: (_, { key, value }: { key: string; value: string }) => (put ??= open())(key, value) },
});

// An app with Drizzle: a command reads one row, and writes it.
import { sqlite } from '@lolraft/app-sqlite';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { defineApp } from 'lolraft';

export { request } from './floor-strings.js';

const SCHEMA = 'CREATE TABLE rows (key TEXT PRIMARY KEY, value TEXT NOT NULL, revision INTEGER NOT NULL)';
const rows = sqliteTable('rows', { key: text().primaryKey(), value: text().notNull(), revision: integer().notNull() });

export const app = defineApp({
  name: 'drizzle',
  state: sqlite(SCHEMA, (client) => drizzle({ client })),
  commands: {
    put(db, { key, value }: { key: string; value: string }) {
      const revision = (db.select().from(rows).where(eq(rows.key, key)).get()?.revision ?? 0) + 1;
      db.insert(rows)
        .values({ key, value, revision })
        .onConflictDoUpdate({ target: rows.key, set: { value, revision } })
        .run();
    },
  },
});

// The app in SQLite, with a query of 1,000 rows as its request. The result is small, so only the statement counts.
import type { Database } from '@lolraft/app-sqlite';
import { type DeclaredClient, defineApp } from 'lolraft';
import { sqliteStore } from '../../app/sqlite-store.js';

const ROWS = 1_000;

export const app = defineApp({
  ...sqliteStore,
  queries: { count: (db: Database) => db.prepare('SELECT * FROM rows').all().length },
});

export const setup = (client: DeclaredClient<typeof app>): Promise<void> =>
  client.commands.fill({ first: 1, last: ROWS, valueBytes: 64 });

export const request = (client: DeclaredClient<typeof app>): Promise<number> => client.queries.count();

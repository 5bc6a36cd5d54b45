// The apps whose migrations are measured. The probes use only the count of visits, which no migration touches.
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp, Table } from 'lolraft';

/** The migrations of a build, after its schema: the SQL of each, or for a state in memory their number. */
export type Build = readonly string[] | number;

export type Range = { readonly first: number; readonly last: number };

const USERS = 1_000;

export const SCHEMA = `
  CREATE TABLE settings (name TEXT);
  CREATE TABLE visits (count INTEGER); INSERT INTO visits VALUES (0);
  CREATE TABLE users (id INTEGER PRIMARY KEY);
  CREATE TABLE comments (id INTEGER PRIMARY KEY, author INTEGER REFERENCES users, likes INTEGER, body TEXT);
  ${numbers({ first: 0, last: USERS - 1 })} INSERT INTO users SELECT n FROM numbers`;

function numbers({ first, last }: Range): string {
  return `WITH RECURSIVE numbers (n) AS (SELECT ${first} UNION ALL SELECT n + 1 FROM numbers WHERE n < ${last})`;
}

/** Comments of 100 characters, whose order differs from that of their ids. */
export function insertComments(range: Range): string {
  return `${numbers(range)} INSERT INTO comments
    SELECT n, n % ${USERS}, 0, format('%08x%092d', n * 2654435761 % 4294967296, n) FROM numbers`;
}

export function onSqlite(migrations: readonly string[]) {
  return defineApp({
    name: 'blog',
    state: sqlite({ schema: SCHEMA, ...Object.fromEntries(migrations.map((sql, i) => [`step${i}`, sql])) }),
    commands: {
      fill: (db, range: Range) => db.exec(insertComments(range)),
      visit: (db) => db.exec('UPDATE visits SET count = count + 1'),
    },
    queries: { visits: (db) => db.prepare<{ count: number }>('SELECT count FROM visits').get()?.count },
  });
}

interface Comment {
  readonly author: number;
  readonly likes: number;
  readonly body: string;
}

/** `onSqlite` with its state in memory. Each migration changes every comment. */
export function inMemory(migrations: number) {
  const like = { rows: { comments: (row: Comment): Comment => ({ ...row, likes: row.likes + 1 }) } };
  return defineApp({
    name: 'blog',
    state: () => ({ visits: 0, comments: new Table<number, Comment>() }),
    migrations: Object.fromEntries(Array.from({ length: migrations }, (_, i) => [`step${i}`, like])),
    commands: {
      fill({ comments }, { first, last }: Range) {
        for (let n = first; n <= last; n++)
          comments.set(n, { author: n % USERS, likes: 0, body: String(n).padStart(100, '0') });
      },
      visit: (state) => ++state.visits,
    },
    queries: { visits: (state) => state.visits },
  });
}

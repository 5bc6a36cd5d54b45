// Notes in SQLite, on three nodes. Each node has a file of its own, and serves HTTP.
//   curl -d 'buy milk' http://127.0.0.1:8001/anna
//   curl http://127.0.0.1:8002/anna
import { createServer, type IncomingMessage } from 'node:http';
import { isBuiltin } from 'node:module';
import { text } from 'node:stream/consumers';
import { sqlite } from '@lolraft/app-sqlite';
import { AppError, defineApp, start } from 'lolraft';

const notes = defineApp({
  name: 'notes',
  state: sqlite(`
    CREATE TABLE notes (
      id INTEGER PRIMARY KEY,
      author TEXT NOT NULL,
      body TEXT NOT NULL CHECK (body <> ''),
      created TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP
    );
    CREATE INDEX notes_by_author ON notes (author);
  `),
  commands: {
    add: (db, note: { author: string; body: string }) =>
      db.prepare('INSERT INTO notes (author, body) VALUES (:author, :body)').run(note).lastInsertRowid,
  },
  queries: {
    latest: (db, author: string) =>
      db.prepare('SELECT id, body, created FROM notes WHERE author = ? ORDER BY id DESC LIMIT 20').all(author),
    // This reads a whole index, so it runs in another thread.
    authors: (db) =>
      db.prepare('SELECT author, count(*) AS notes FROM notes GROUP BY 1 ORDER BY 2 DESC LIMIT 20').allInWorker(),
  },
});

const id = process.argv[2] ?? 'n1';
const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const port = { n1: 8001, n2: 8002, n3: 8003 }[id];
const binding = isBuiltin('node:sqlite') ? 'node:sqlite' : 'better-sqlite3';
const { commands, queries } = await start({ id, members, app: notes, sqlite: binding });

async function respond(request: IncomingMessage): Promise<unknown> {
  const author = (request.url ?? '/').slice(1);
  if (request.method !== 'POST') return author === '' ? queries.authors() : queries.latest(author);
  if (!(Number(request.headers['content-length']) <= 65_536)) throw new AppError('TOO_LONG', 'the limit is 64 KiB');
  return commands.add({ author, body: await text(request) });
}

createServer((request, response) => {
  respond(request).then(
    (value) => response.setHeader('Content-Type', 'application/json').end(`${JSON.stringify(value)}\n`),
    (error: unknown) => response.writeHead(error instanceof AppError ? 400 : 503).end(`${String(error)}\n`),
  );
}).listen(port, '127.0.0.1', () => console.log(`${id} serves http://127.0.0.1:${port}`));

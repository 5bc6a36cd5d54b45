// The app of `rooms.ts` on SQLite.
import { sqlite } from '@lolraft/app-sqlite';
import { type DeclaredApp, defineApp } from 'lolraft';

export { request } from './rooms.js';

let runs = 0;

export const app: DeclaredApp = defineApp({
  name: 'rooms',
  state: sqlite('CREATE TABLE rooms (id INTEGER PRIMARY KEY, posts INTEGER NOT NULL)'),
  commands: {
    post(db, room: number) {
      db.prepare('INSERT INTO rooms VALUES (?, 1) ON CONFLICT DO UPDATE SET posts = posts + 1').run(room);
    },
  },
  queries: {
    posts(db, room: number) {
      runs++;
      return db.prepare<{ posts: number }>('SELECT posts FROM rooms WHERE id = ?').get(room)?.posts ?? 0;
    },
    runs: () => ({ pid: process.pid, runs }),
  },
});

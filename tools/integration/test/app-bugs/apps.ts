import { existsSync } from 'node:fs';
import { Session } from 'node:inspector';
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp, type StandardSchemaV1, Table } from 'lolraft';

function countTo(step: number, each: (at: number) => unknown = () => undefined): void {
  for (let at = 0; at < 480; at += step) each(at);
}

function fillHeap(): void {
  const list: object[] = [];
  countTo(0, (at) => list.push({ at, text: JSON.stringify({ at, length: list.length }) }));
}

/** Delays each return from the inspector by several ticks of the watchdog, as a busy machine may. */
function delayInspector(): void {
  const post = Reflect.get(Session.prototype, 'post') as (...args: unknown[]) => void;
  Session.prototype.post = function (this: Session, ...args: unknown[]) {
    post.apply(this, args);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  };
}

export const calls = defineApp({
  name: 'shop',
  state: () => ({ count: 0, parents: new Table<string, string>() }),
  commands: {
    add: (state) => ++state.count,
    move: ({ parents }, [id, parent]: [string, string]) => void parents.set(id, parent),
    loop(state, step: number, { after }) {
      after(0, 'add');
      countTo(step, () => state.count++);
    },
    loopLater: (_, __: undefined, { after }) => after(0, 'loop', 0),
    allocate: fillHeap,
    delayInspector,
    waitForFile(_, file: string) {
      while (!existsSync(file));
    },
    signalLater: () => void setImmediate(() => process.kill(process.pid, 'SIGCONT')),
    print: (_, step: number) => countTo(step, () => console.log(step === 0 ? '' : 'still printing')),
    useLater: ({ parents }) => void setTimeout(() => parents.delete('a')),
    throwLater: () => void setTimeout(() => JSON.parse('{')),
  },
  queries: {
    count: (state) => state.count,
    depth({ parents }, id: string) {
      let depth = 0;
      for (let at = parents.get(id); at !== undefined; at = parents.get(at)) depth++;
      return depth;
    },
  },
});

export const changes = defineApp({ ...calls, replicate: 'changes', timeLimits: { query: 100, command: 100 } });
export const patient = defineApp({ ...changes, timeLimits: { command: 600_000 } });
export const limitedQueries = defineApp({ ...calls, timeLimits: { query: 100 } });

const ENDLESS = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)';

const endlessSchema: StandardSchemaV1<undefined> = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate() {
      countTo(0);
      return { value: undefined };
    },
  },
};

export const database = defineApp({
  name: 'shop',
  replicate: 'changes',
  timeLimits: { query: 100, command: 100, worker: 1_000 },
  state: sqlite('CREATE TABLE t (v)'),
  input: { checked: endlessSchema },
  commands: {
    checked: () => 0,
    checkLater: (_, __: undefined, { after }) => after(0, 'checked'),
    add: (db) => db.prepare('INSERT INTO t VALUES (1)').run().lastInsertRowid,
    loop: (db) => db.transaction(() => countTo(0, () => db.exec('INSERT INTO t VALUES (2)')))(),
    // lol defines `random`, so this statement calls JavaScript.
    insertAll: (db) => db.exec(`${ENDLESS} INSERT INTO t SELECT max(random()) FROM n`),
    select: (db) => db.prepare(`${ENDLESS} SELECT count(*) FROM n`).get(),
    selectLater: (_, __: undefined, { after }) => after(0, 'select'),
  },
  queries: {
    endless: (db) => db.prepare(`${ENDLESS} SELECT count(*) FROM n`).get(),
    afterWorker: (db) => Promise.all([db.prepare('SELECT 1').allInWorker()]).then(() => countTo(0)),
    inWorker: (db, isEndless: boolean) =>
      db.prepare(isEndless ? `${ENDLESS} SELECT count(*) FROM n` : 'SELECT 1 AS one').allInWorker(),
  },
});

import { existsSync } from 'node:fs';
import { sqlite } from '@lolraft/app-sqlite';
import { defineApp, type StandardSchemaV1, Table } from 'lolraft';

function countTo(step: number, each: (at: number) => unknown = () => undefined): void {
  for (let at = 0; at < 480; at += step) each(at);
}

function fillHeap(each?: () => unknown): void {
  const list: object[] = [];
  countTo(0, (at) => list.push({ at, text: JSON.stringify({ at, length: list.length }), each: each?.() }));
}

/** Blocks the node until the file exists. A wait counts only a tenth towards the grace. */
function block(file: string): string {
  console.log(`runs ${file}`);
  while (!existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  return 'released';
}

async function retryForEver(attempt: () => unknown): Promise<void> {
  for (;;) await Promise.allSettled([Promise.resolve().then(attempt)]);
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
    allocate: () => fillHeap(),
    allocateWithState: (state) => fillHeap(() => state.count),
    pause(state) {
      // biome-ignore lint/suspicious/noDebugger: the test attaches a debugger.
      debugger;
      return ++state.count;
    },
    waitForFile(_, file: string) {
      while (!existsSync(file));
    },
    useLater: ({ parents }) => void setTimeout(() => parents.delete('a')),
    throwLater: () => void setTimeout(() => JSON.parse('{')),
  },
  queries: {
    count: (state) => state.count,
    huge: () => Array<string>(1_000).fill('é'.repeat(1_000_000)),
    retry: ({ parents }) => retryForEver(() => parents.size),
    depth({ parents }, id: string) {
      let depth = 0;
      for (let at = parents.get(id); at !== undefined; at = parents.get(at)) depth++;
      return depth;
    },
  },
});

export const changes = defineApp({ ...calls, replicate: 'changes', timeLimits: { query: 100, command: 100 } });
export const blocking = defineApp({
  ...changes,
  commands: {
    ...changes.commands,
    block: (_, file: string) => block(file),
    blockLater: (_, file: string, { after }) => after(0, 'block', file),
    spin() {
      console.log('runs spin');
      countTo(0);
    },
  },
  queries: { ...changes.queries, blockQuery: (_, file: string) => block(file) },
});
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
    insertRows: (db) => db.exec(`${ENDLESS} INSERT INTO t SELECT i FROM n LIMIT 1e6`),
    // lol defines `random`, so this statement calls JavaScript.
    insertAll: (db) => db.exec(`${ENDLESS} INSERT INTO t SELECT max(random()) FROM n`),
    select: (db) => db.prepare(`${ENDLESS} SELECT count(*) FROM n`).get(),
    selectLater: (_, __: undefined, { after }) => after(0, 'select'),
  },
  queries: {
    endless: (db) => db.prepare(`${ENDLESS} SELECT count(*) FROM n`).get(),
    rows: (db) => db.prepare(`${ENDLESS} SELECT i FROM n`).all().length,
    rowsInWorker: (db, width: number) =>
      db
        .prepare(`${ENDLESS} SELECT hex(zeroblob(?)) FROM n WHERE i % ? = 0`)
        .allInWorker(width, width > 0 ? 1 : 10_000),
    blobsInWorker: (db) => db.prepare(`${ENDLESS} SELECT zeroblob(1e6) FROM n`).allInWorker(),
    afterWorker: (db) => Promise.all([db.prepare('SELECT 1').allInWorker()]).then(() => countTo(0)),
    inWorker: (db, isEndless: boolean) =>
      db.prepare(isEndless ? `${ENDLESS} SELECT count(*) FROM n` : 'SELECT 1 AS one').allInWorker(),
  },
});

import { existsSync } from 'node:fs';
import { asReleased } from '@lolraft/app/internal';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import { defineApp, type StandardSchemaV1, Table } from 'lolraft';
import { ENDLESS, slowSum } from './statements.js';

function countTo(step: number, each: (at: number) => unknown = () => undefined): void {
  for (let at = 0; at < 480; at += step) each(at);
}

function fillHeap(each?: () => unknown): void {
  const list: object[] = [];
  countTo(0, (at) => list.push({ at, text: JSON.stringify({ at, length: list.length }), each: each?.() }));
}

/** Blocks the node until the file exists. Only a tenth of the time spent waiting counts towards the grace period. */
function block(file: string): string {
  console.log(`runs ${file}`);
  while (!existsSync(file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  return 'released';
}

/** An object whose encoding blocks, but only once `isArmed` holds. */
function slowToEncode(file: string, isArmed: () => boolean): object {
  const ownKeys = (): string[] => {
    if (isArmed() && !existsSync(file)) block(file);
    return [];
  };
  return new Proxy({}, { ownKeys });
}

async function retryForEver(attempt: () => unknown): Promise<void> {
  for (;;) await Promise.allSettled([Promise.resolve().then(attempt)]);
}

const shop = defineApp({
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
    /**
     * Waits for the file before it fills the heap. A heap that fills at once may end the process before the node has
     * sent its notice.
     */
    allocateSlowly(_, file: string) {
      const buffers: Buffer[] = [];
      while (!existsSync(file)) {
        if (buffers.length < 200) buffers.push(Buffer.alloc(1024 * 1024, 1));
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
      }
      fillHeap(() => buffers.length);
    },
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

export const calls = asReleased(shop);
export const changes = defineApp({ ...shop, timeLimits: { query: 100, command: 100 } });
export const blocking = defineApp({
  ...changes,
  commands: {
    ...changes.commands,
    block: (_, file: string) => block(file),
    blockLater: (_, file: string, { after }) => after(0, 'block', file),
    blockInRow({ parents }, file: string) {
      let hasReturned = false;
      parents.set('row', slowToEncode(file, () => hasReturned) as never);
      hasReturned = true;
    },
    spin() {
      console.log('runs spin');
      countTo(0);
    },
  },
  queries: {
    ...changes.queries,
    blockQuery: (_, file: string) => block(file),
    blockInResult: (_, file: string) => [slowToEncode(file, () => true)],
  },
});
export const patient = defineApp({ ...changes, timeLimits: { command: 600_000 } });
export const limitedQueries = asReleased(defineApp({ ...shop, timeLimits: { query: 100 } }));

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

function runSlowSum(db: Database, rows: number): unknown {
  console.log(`runs the sum of ${rows}`);
  return db.prepare(slowSum(rows)).get();
}

/** A buffer size in bytes that exceeds what a call may take of the services' heap. */
const LARGE_BUFFER = 64 * 2 ** 20;

/** An app on SQLite with the default limits. */
export const reports = defineApp({
  name: 'shop',
  state: sqlite('CREATE TABLE t (v)'),
  commands: { add: (db) => db.prepare('INSERT INTO t VALUES (1)').run().lastInsertRowid, sum: runSlowSum },
  queries: {
    count: (db) => db.prepare('SELECT 1 FROM t').all().length,
    sumQuery: runSlowSum,
    /** Runs many statements in the worker thread at once. The result of each has only one page. */
    manyInWorker: (db, statements: number) =>
      Promise.all(Array.from({ length: statements }, () => db.prepare('SELECT hex(zeroblob(1e5))').allInWorker())).then(
        ({ length }) => length,
      ),
    /**
     * Reads rows in the worker thread, while the program allocates a buffer for each of the first pages. This query
     * must be the first use of the thread.
     */
    besideBuffers(db, rows: number) {
      const buffers: Buffer[] = [];
      const allocate = () => buffers.length < 4 && buffers.push(Buffer.alloc(LARGE_BUFFER));
      process.once('worker', (thread) => thread.on('message', allocate));
      const result = db.prepare(`${ENDLESS} SELECT i FROM n WHERE i % 5000 = 0 LIMIT ?`).allInWorker(rows);
      return result.then(({ length }) => ({ rows: length, buffers: buffers.length }));
    },
  },
});

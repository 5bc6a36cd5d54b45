// The program of a `Thread`. It imports other packages only on demand, so that it starts soon and opens few files.
import { parentPort, workerData } from 'node:worker_threads';
import { Connection, WRITER_SETTINGS } from '../sql/binding.js';
import { CREATE_RESET_TABLE, Functions, RESET_COUNTERS } from '../sql/functions.js';
import { withRankErrorCode } from '../sql/rank-errors.js';
import type {
  MigrationRequest,
  Page,
  PageRequest,
  Request,
  ThreadData,
  ThreadError,
  ThreadRequest,
  ThreadResponse,
} from './thread.js';
import type { SqlValue } from '../database.js';
import { replayMigrations } from '../sql/replay.js';

/** Milliseconds for which the rows of one page are read. The main thread needs about as long to receive them. */
const PAGE_TIME = 10;
/** What each value counts towards `maxBytes`, besides its length. */
const CELL_BYTES = 8;
/** Characters of an error's message. SQLite may quote a value of any size. */
const MAX_MESSAGE = 2_000;

const { module, file, access, aborted } = workerData as ThreadData;

function refused(what: string, reason: string): Error {
  return Object.assign(new Error(reason), { refused: what });
}

/** The connection and its functions stay open only during a transaction. */
let connection: Connection | undefined;
let functions: Functions | undefined;
/** The statement that has further rows. */
let cursor:
  | { readonly sql: string; readonly rows: Iterator<SqlValue[]>; readonly maxBytes: number | undefined; bytes: number }
  | undefined;

function open(): [Connection, Functions] {
  if (connection !== undefined && functions !== undefined) return [connection, functions];
  connection = new Connection(module, file, access);
  connection.exec('PRAGMA synchronous = NORMAL; PRAGMA checkpoint_fullfsync = ON');
  functions = new Functions(module, connection, refused);
  for (const [text] of connection.all<[string]>('SELECT sql FROM sqlite_schema WHERE sql NOT NULL'))
    functions.addSchema(text);
  return [connection, functions];
}

function close(): void {
  connection?.close();
  connection = functions = undefined;
}

function run({ sql, values, now, inPages, maxBytes }: ThreadRequest): Page {
  const [connection, functions] = open();
  functions.use({ now });
  if (inPages === true) {
    cursor = { sql, rows: functions.prepare(sql).iterate(...values), maxBytes, bytes: 0 };
    return readPage({ page: 'next' });
  }
  if (sql !== 'BEGIN' && sql !== 'COMMIT') return { rows: functions.prepare(sql).all(...values) };
  connection.exec(sql);
  return { rows: [] };
}

function readPage({ page }: PageRequest): Page {
  const { sql, rows: source } = cursor as NonNullable<typeof cursor>;
  const rows: SqlValue[][] = [];
  const end = performance.now() + PAGE_TIME;
  let hasMore = false;
  try {
    if (page === 'next')
      hasMore = withRankErrorCode(open()[0], sql, () => {
        for (let row = source.next(); row.done !== true; row = source.next()) {
          countBytes(row.value);
          rows.push(row.value);
          if (performance.now() >= end) return true;
        }
        return false;
      });
    return { rows, hasMore };
  } finally {
    if (!hasMore) {
      cursor = undefined;
      source.return?.();
    }
  }
}

/** Throws before a row above the limit is sent, because its receiver would have to hold all of it. */
function countBytes(row: readonly SqlValue[]): void {
  if (cursor?.maxBytes === undefined) return;
  for (const value of row)
    cursor.bytes += CELL_BYTES + (typeof value === 'string' || value instanceof Uint8Array ? value.length : 0);
  if (cursor.bytes > cursor.maxBytes)
    throw refused(
      `a result above ${cursor.maxBytes / 2 ** 20} MiB`,
      'add a LIMIT, or query a file of "raftctl app export"',
    );
}

function throwIfAborted(): void {
  if (aborted !== undefined && Atomics.load(aborted, 0) !== 0) throw new Error('the migration was aborted');
}

async function migrate(request: MigrationRequest): Promise<SqlValue[][]> {
  if ('rewrite' in request) {
    const { rewrite } = await import('./rewrite.js');
    return [await rewrite(module, file, request.rewrite, throwIfAborted)];
  }
  if ('load' in request) {
    await import('../sql/try-migrations.js');
    return [];
  }
  const [connection, functions] = open();
  if ('copyTo' in request) {
    connection.run('VACUUM INTO ?', request.copyTo);
    return [];
  }
  if ('finish' in request) {
    // A new worker has replaced a failed one. It must not store the records of migrations that it has not run.
    if (!connection.inTransaction) throw new Error('the transaction of the migration has ended with its thread');
    for (const statement of request.finish) connection.run(...statement);
    return [];
  }
  connection.exec(WRITER_SETTINGS);
  if ('trial' in request) {
    const { runTrial } = await import('../sql/try-migrations.js');
    const { Writer } = await import('../sql/writer.js');
    return [[runTrial(module, new Writer(module, connection), request.trial, throwIfAborted)]];
  }
  connection.exec(`PRAGMA foreign_keys = OFF; ${CREATE_RESET_TABLE}; BEGIN IMMEDIATE; ${RESET_COUNTERS}`);
  replayMigrations(connection, functions, request.replay, throwIfAborted);
  return [];
}

async function respond(request: Request): Promise<ThreadResponse> {
  try {
    if ('sql' in request) return { ...run(request), isTimed: functions?.isTimed };
    if ('page' in request) return { ...readPage(request), isTimed: functions?.isTimed };
    return { rows: await migrate(request) };
  } catch (error) {
    if (access === 'write') close();
    const { message, appCode, code, errcode, refused } = error as ThreadError;
    // The message of a migration lists all of its problems.
    const text = access === 'read' ? message.slice(0, MAX_MESSAGE) : message;
    return { message: text, appCode, code, errcode, refused, isTimed: functions?.isTimed };
  } finally {
    if (cursor === undefined && connection?.inTransaction === false) close();
  }
}

parentPort?.on('message', (request: Request) => {
  void respond(request).then((response) => parentPort?.postMessage(response));
});

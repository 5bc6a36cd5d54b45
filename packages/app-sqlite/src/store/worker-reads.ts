import { setImmediate } from 'node:timers/promises';
import { errorMessage, type RunningQuery, type ThreadLimit, warnIfUnhandled } from '@lolraft/app/internal';
import { AppError, DeadlineExceededError, OverloadedError, UnavailableError } from '@lolraft/raft-core';
import type { SqlValue } from '../database.js';
import type { Call, WorkerRead } from '../sql/app-database.js';
import { Thread, type ThreadData, type ThreadRequest } from './thread.js';

/** @limit Statements of `allInWorker` that wait on a node. A further call fails, and its client retries. */
const MAX_WAITING = 1_000;
/** Milliseconds after which a running statement is logged. */
const SLOW_STATEMENT = 10_000;
/** What V8 needs for a row, a cell and a blob, beside their contents. */
const [ROW_BYTES, CELL_BYTES, BLOB_BYTES] = [64, 32, 192];

interface Read {
  readonly request: ThreadRequest;
  readonly query: RunningQuery;
  readonly call: Pick<Call, 'hasRead'> | undefined;
  /** The milliseconds that were left when the statement was queued. */
  readonly timeout: number;
  /** By `performance.now`. */
  readonly deadline: number;
  readonly shape: (row: SqlValue[]) => unknown;
  resolve(rows: unknown[]): void;
  reject(error: unknown): void;
}

/** Adds rows to those that a query holds, and aborts it if they would nearly fill the heap. */
type CountRows = (rows: readonly SqlValue[][]) => void;

interface WorkerReadsDeps {
  /** No query begins while this returns a promise. That promise never rejects. */
  pause(): Promise<void> | undefined;
  /** Counts the transactions that the writer has begun. */
  writes(): number;
  failed(error: unknown): void;
  log(line: string): void;
}

/** The queue of `allInWorker`. Its thread gets one statement at a time, because no binding can interrupt one. */
export class WorkerReads {
  readonly #data: ThreadData;
  readonly #deps: WorkerReadsDeps;
  #thread: Thread | undefined;
  readonly #waiting: Read[] = [];
  /** The remaining statements of the query that has the thread. */
  #running: Read[] = [];
  #idle: Promise<void> | undefined;
  #holding: Promise<void> | undefined;
  #prefersUrgent = false;
  #draining: Promise<void> | undefined;

  constructor(module: string, file: string, deps: WorkerReadsDeps) {
    this.#data = { module, file, access: 'read' };
    this.#deps = deps;
  }

  /** Resolves when the running query has ended its transaction. */
  get idle(): Promise<unknown> | undefined {
    return this.#idle;
  }

  /** Commands wait for this. It takes one exchange with the idle thread, and never rejects. */
  get holding(): Promise<unknown> | undefined {
    return this.#holding && Promise.allSettled([this.#holding]);
  }

  /** If a statement is dropped, its query is aborted, and its promise never settles. */
  readonly add: WorkerRead = (sql, values, now, query, call, shape = (row) => row) =>
    new Promise((resolve, reject) => {
      if (this.#waiting.length >= MAX_WAITING) this.#dropAbandoned();
      if (this.#waiting.length >= MAX_WAITING) {
        query.abort(new OverloadedError(`${MAX_WAITING} statements wait for the worker thread`));
        return;
      }
      // The caller may change a blob while the statement waits.
      const request = structuredClone({ sql, values, now, inPages: true } as const);
      const timeout = query.timeLeft();
      const deadline = performance.now() + timeout;
      this.#waiting.push({ request, query, call, shape, timeout, deadline, resolve, reject });
      this.#draining ??= Promise.resolve().then(() => this.#drain());
    });

  /** Aborts all queries with an error after which clients repeat them. */
  abortAll(reason: string): void {
    const error = new UnavailableError(`${reason}: repeat the query`, 'not_applied');
    for (const read of [...this.#running.splice(0), ...this.#waiting.splice(0)]) read.query.abort(error);
  }

  /** Waits only for the running statement. */
  async close(): Promise<void> {
    this.abortAll('this node stops or installs a snapshot');
    await this.#draining;
    await this.#thread?.close();
  }

  async #drain(): Promise<void> {
    for (;;) {
      for (let pause = this.#deps.pause(); pause !== undefined; pause = this.#deps.pause()) await pause;
      const first = this.#chooseNext();
      if (first === undefined) break;
      this.#running = [];
      for (const read of this.#waiting.splice(0))
        (read.query === first.query ? this.#running : this.#waiting).push(read);
      await (this.#idle = this.#runQuery(first));
    }
    this.#draining = undefined;
  }

  /** Runs the statements of one query on one state. */
  async #runQuery({ query, call }: Read): Promise<void> {
    const warning =
      `the query ${query.name} has occupied the worker thread for ${SLOW_STATEMENT} ms. Other such queries and ` +
      'a shutdown wait for it. If it never ends, see docs/bugs.md';
    const timer = setTimeout(() => this.#deps.log(warning), SLOW_STATEMENT);
    const limit = query.limits?.ofThread();
    const count = limit && rowCounter(limit);
    try {
      const thread = (this.#thread ??= new Thread(this.#data));
      const isMixed = call?.hasRead === true;
      const hasTransaction = isMixed || this.#running.length > 1;
      if (hasTransaction) await control(thread, 'BEGIN');
      if (isMixed) await (this.#holding = this.#repeat(thread, query)).finally(() => (this.#holding = undefined));
      for (let [read] = this.#running; read !== undefined; [read] = this.#running) {
        await this.#run(thread, read, count);
        this.#running.shift();
      }
      if (hasTransaction) await control(thread, 'COMMIT');
    } catch (error) {
      this.#deps.failed(error);
      // The statement is not at fault, so another node can respond.
      const message = `this node cannot read its database: ${errorMessage(error)}`;
      for (const read of this.#running.splice(0)) read.query.abort(new UnavailableError(message, 'not_applied'));
      // Its transaction may still be open.
      await this.#thread?.close();
      this.#thread = undefined;
    } finally {
      clearTimeout(timer);
      limit?.end();
    }
  }

  /**
   * The synchronous statements of the query have seen a state that no other connection can return to. So the thread's
   * transaction takes the present state while commands wait, and the query runs again on that.
   */
  async #repeat(thread: Thread, query: RunningQuery): Promise<void> {
    for (;;) {
      const writes = this.#deps.writes();
      // A transaction gets its state at its first read.
      await control(thread, 'SELECT 1 FROM sqlite_schema LIMIT 1');
      if (this.#deps.writes() === writes) break;
      // A batch had already passed `holding`.
      for (const sql of ['COMMIT', 'BEGIN']) await control(thread, sql);
    }
    if (this.#running.length === 0) return;
    const others = this.#waiting.splice(0);
    query.repeat?.();
    this.#running = this.#waiting.splice(0, Infinity, ...others);
  }

  async #run(thread: Thread, read: Read, count: CountRows | undefined): Promise<void> {
    if (isAbandoned(read)) return;
    try {
      const isLast = this.#running.length === 1;
      const rows = await readRows(thread, read, count, isLast).finally(() => {
        if (thread.isTimed) read.query.reads?.now();
        read.query.limits?.ofCallbacks();
      });
      if (rows !== undefined && this.#running[0] === read) read.resolve(rows);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      if (this.#running[0] === read) read.reject(warnIfUnhandled(error));
    }
    // If the result ends the query, its other statements must not begin.
    if (this.#running.length > 1) await setImmediate();
  }

  /**
   * Chooses the oldest statement and the most urgent one in turn, so that neither watches nor calls with short timeouts
   * starve. Statements that have used half of their time come last, the newest first. Otherwise each statement of an
   * overloaded queue would begin just before its deadline, and no caller would get a result.
   */
  #chooseNext(): Read | undefined {
    this.#dropAbandoned();
    const timely = this.#waiting.filter(({ query, timeout }) => query.timeLeft() >= timeout / 2);
    let [next] = timely;
    if (next === undefined) return this.#waiting.at(-1);
    this.#prefersUrgent = !this.#prefersUrgent;
    if (this.#prefersUrgent) for (const read of timely) if (read.deadline < next.deadline) next = read;
    return next;
  }

  #dropAbandoned(): void {
    for (const read of this.#waiting.splice(0)) if (!isAbandoned(read)) this.#waiting.push(read);
  }
}

/**
 * Reads page by page, so that a large result does not block this thread. Undefined if the query ends first.
 * @param isLast whether the query has no further statement.
 */
async function readRows(
  thread: Thread,
  read: Read,
  count: CountRows | undefined,
  isLast: boolean,
): Promise<unknown[] | undefined> {
  const rows: unknown[] = [];
  for (let page = await thread.run(read.request); ; page = await thread.run({ page: 'next' })) {
    for (const row of page) rows.push(read.shape(row));
    // After the query's last page, a failure would save no memory.
    if (thread.hasMore || !isLast) count?.(page);
    if (!thread.hasMore) return rows;
    if (isAbandoned(read)) break;
  }
  await thread.run({ page: 'stop' });
  return undefined;
}

/** It estimates, because the program allocates too while the thread reads. */
function rowCounter(limit: ThreadLimit): CountRows {
  let bytes = 0;
  return (rows) => {
    for (const row of rows) {
      bytes += ROW_BYTES;
      for (const value of row) bytes += CELL_BYTES + bytesOf(value);
    }
    limit.checkSize(bytes);
  };
}

/** A character may take two bytes. */
function bytesOf(value: SqlValue): number {
  if (typeof value === 'string') return 2 * value.length;
  return value instanceof Uint8Array ? BLOB_BYTES + value.length : 0;
}

/** Aborts the query if its caller no longer waits. */
function isAbandoned({ query }: Read): boolean {
  if (query.timeLeft() > 0) return false;
  query.abort(new DeadlineExceededError('not_applied', 'the worker thread was busy until the timeout'));
  return true;
}

function control(thread: Thread, sql: string): Promise<unknown> {
  return thread.run({ sql, values: [], now: 0 });
}

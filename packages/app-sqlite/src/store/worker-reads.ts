import { errorMessage, type RunningQuery, warnIfUnhandled } from '@lolraft/app/internal';
import { AppError, DeadlineExceededError, OverloadedError, UnavailableError } from '@lolraft/raft-core';
import type { SqlValue } from '../database.js';
import type { WorkerRead } from '../sql/app-database.js';
import { Thread, type ThreadData, type ThreadRequest } from './thread.js';

/** @limit Statements of `allInWorker` that wait on a node. A further call fails, and its client retries. */
const MAX_WAITING = 1_000;
/** Milliseconds after which a running statement is logged. */
const SLOW_STATEMENT = 10_000;

interface Read {
  readonly request: ThreadRequest;
  readonly query: RunningQuery;
  /** The milliseconds that were left when the statement was queued. */
  readonly timeout: number;
  /** By `performance.now`. */
  readonly deadline: number;
  resolve(rows: SqlValue[][]): void;
  reject(error: unknown): void;
}

interface WorkerReadsDeps {
  /** No statement begins while this returns a promise. That promise never rejects. */
  pause(): Promise<void> | undefined;
  failed(error: unknown): void;
  log(line: string): void;
}

/** The queue of `allInWorker`. Its thread gets one statement at a time, because no binding can interrupt one. */
export class WorkerReads {
  readonly #data: ThreadData;
  readonly #deps: WorkerReadsDeps;
  #thread: Thread | undefined;
  readonly #waiting: Read[] = [];
  #running: Read | undefined;
  #prefersUrgent = false;
  #draining: Promise<void> | undefined;

  constructor(module: string, file: string, deps: WorkerReadsDeps) {
    this.#data = { module, file, access: 'read' };
    this.#deps = deps;
  }

  /** Resolves when the running statement has ended. */
  get idle(): Promise<unknown> | undefined {
    return this.#thread?.idle;
  }

  /** If a statement is dropped, its query is aborted, and its promise never settles. */
  readonly add: WorkerRead = (sql, values, now, query) =>
    new Promise((resolve, reject) => {
      if (this.#waiting.length >= MAX_WAITING) this.#dropAbandoned();
      if (this.#waiting.length >= MAX_WAITING) {
        query.abort(new OverloadedError(`${MAX_WAITING} statements wait for the worker thread`));
        return;
      }
      // The caller may change a blob while the statement waits.
      const request = structuredClone({ sql, values, now });
      const timeout = query.timeLeft();
      this.#waiting.push({ request, query, timeout, deadline: performance.now() + timeout, resolve, reject });
      this.#draining ??= Promise.resolve().then(() => this.#drain());
    });

  /** Aborts all queries with an error after which clients repeat them. */
  abortAll(reason: string): void {
    const error = new UnavailableError(`${reason}: repeat the query`, 'not_applied');
    for (const read of [this.#running, ...this.#waiting.splice(0)]) read?.query.abort(error);
    this.#running = undefined;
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
      const read = (this.#running = this.#takeNext());
      if (read === undefined) break;
      await this.#run(read);
    }
    this.#draining = undefined;
  }

  async #run(read: Read): Promise<void> {
    const warning =
      `the query ${read.query.name} has occupied the worker thread for ${SLOW_STATEMENT} ms. Other such queries and ` +
      'a shutdown wait for it. If it never ends, kill this node';
    const timer = setTimeout(() => this.#deps.log(warning), SLOW_STATEMENT);
    try {
      this.#thread ??= new Thread(this.#data);
      const rows = await this.#thread.run(read.request);
      if (this.#running === read) read.resolve(rows);
    } catch (error) {
      this.#deps.failed(error);
      if (error instanceof AppError) {
        if (this.#running === read) read.reject(warnIfUnhandled(error));
        return;
      }
      // The statement is not at fault, so another node can respond.
      read.query.abort(
        new UnavailableError(`this node cannot read its database: ${errorMessage(error)}`, 'not_applied'),
      );
    } finally {
      clearTimeout(timer);
    }
  }

  /**
   * Takes the oldest statement and the most urgent one in turn, so that neither watches nor calls with short timeouts
   * starve. Statements that have used half of their time come last, the newest first. Otherwise each statement of an
   * overloaded queue would begin just before its deadline, and no caller would get a result.
   */
  #takeNext(): Read | undefined {
    this.#dropAbandoned();
    const timely = this.#waiting.filter(({ query, timeout }) => query.timeLeft() >= timeout / 2);
    let [next] = timely;
    if (next === undefined) return this.#waiting.pop();
    this.#prefersUrgent = !this.#prefersUrgent;
    if (this.#prefersUrgent) for (const read of timely) if (read.deadline < next.deadline) next = read;
    return this.#waiting.splice(this.#waiting.indexOf(next), 1)[0];
  }

  #dropAbandoned(): void {
    for (const read of this.#waiting.splice(0)) {
      if (read.query.timeLeft() > 0) this.#waiting.push(read);
      else read.query.abort(new DeadlineExceededError('not_applied', 'the worker thread was busy until the timeout'));
    }
  }
}

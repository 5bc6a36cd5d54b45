import { DeadlineExceededError, OverloadedError, UnavailableError } from '@lolraft/raft-core';
import type { SqlValue } from '../database.js';
import type { WorkerRead } from '../sql/app-database.js';
import { Thread, type ThreadData, type ThreadRequest } from './thread.js';

const MAX_WAITING = 1_000;

interface Read {
  readonly request: ThreadRequest;
  /** See `Environment.timeLeft`. */
  readonly timeLeft: () => number;
  /** The milliseconds that were left when the statement was queued. */
  readonly timeout: number;
  resolve(rows: SqlValue[][]): void;
  reject(error: unknown): void;
}

interface WorkerReadsDeps {
  /** No statement begins while this returns a promise. That promise never rejects. */
  pause(): Promise<void> | undefined;
  failed(error: unknown): void;
}

/** The queue of `allInWorker`. Its thread gets one statement at a time, because no binding can interrupt one. */
export class WorkerReads {
  readonly #data: ThreadData;
  readonly #deps: WorkerReadsDeps;
  #thread: Thread | undefined;
  readonly #waiting: Read[] = [];
  #running: Read | undefined;
  #draining: Promise<void> | undefined;

  constructor(module: string, file: string, deps: WorkerReadsDeps) {
    this.#data = { module, file, access: 'read' };
    this.#deps = deps;
  }

  /** Resolves when the running statement has ended. */
  get idle(): Promise<unknown> | undefined {
    return this.#thread?.idle;
  }

  readonly add: WorkerRead = (sql, values, { now, timeLeft = () => Infinity }) =>
    new Promise((resolve, reject) => {
      if (this.#waiting.length >= MAX_WAITING) this.#dropAbandoned();
      if (this.#waiting.length >= MAX_WAITING)
        throw new OverloadedError(`${MAX_WAITING} statements wait for the worker thread`);
      // The caller may change a blob while the statement waits.
      const request = structuredClone({ sql, values, now });
      this.#waiting.push({ request, timeLeft, timeout: timeLeft(), resolve, reject });
      this.#draining ??= Promise.resolve().then(() => this.#drain());
    });

  /** Fails all statements with an error after which clients repeat their queries. */
  rejectAll(reason: string): void {
    const error = new UnavailableError(`${reason}: repeat the query`, 'not_applied');
    for (const read of [this.#running, ...this.#waiting.splice(0)]) read?.reject(error);
  }

  /** Waits only for the running statement. */
  async close(): Promise<void> {
    this.rejectAll('this node stops or installs a snapshot');
    await this.#draining;
    await this.#thread?.close();
  }

  async #drain(): Promise<void> {
    for (;;) {
      for (let pause = this.#deps.pause(); pause !== undefined; pause = this.#deps.pause()) await pause;
      const read = (this.#running = this.#takeNext());
      if (read === undefined) break;
      try {
        if (this.#thread?.hasFailed !== false) this.#thread = new Thread(this.#data);
        read.resolve(await this.#thread.run(read.request));
      } catch (error) {
        this.#deps.failed(error);
        read.reject(error);
      }
    }
    this.#draining = undefined;
  }

  /**
   * The oldest statement that has half of its time left, or else the newest. In the order of arrival, each statement
   * of an overloaded queue would begin just before its deadline, and no caller would get a result.
   */
  #takeNext(): Read | undefined {
    this.#dropAbandoned();
    const position = this.#waiting.findIndex(({ timeLeft, timeout }) => timeLeft() >= timeout / 2);
    return position < 0 ? this.#waiting.pop() : this.#waiting.splice(position, 1)[0];
  }

  #dropAbandoned(): void {
    for (const read of this.#waiting.splice(0)) {
      if (read.timeLeft() > 0) this.#waiting.push(read);
      else read.reject(new DeadlineExceededError('not_applied', 'the statement waited too long for the worker thread'));
    }
  }
}

// An operator's SELECT runs in a worker thread of a child process. No binding can interrupt a statement, so only the
// end of a process can stop a careless join. The node's own worker thread also stays free for the app's queries.
import { spawn } from 'node:child_process';
import { AppError, DeadlineExceededError, OverloadedError, UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { WorkerRead } from '../sql/app-database.js';
import { errorOfResponse, isResponse, type Request, type ThreadData, threadProgram } from './thread.js';

/** @limit Reads of `raftctl app sql` that run at a time on a node. A further one is retried by its client. */
const MAX_PROCESSES = 2;
/** Milliseconds between two checks whether the caller still waits. */
const POLL_INTERVAL = 50;

/** The child's main thread only passes messages on, so it notices the end of its parent during any statement. */
const RELAY = `
  const { Worker } = require('node:worker_threads');
  const worker = new Worker(process.argv[1], { workerData: JSON.parse(process.argv[2]), execArgv: ['--no-warnings'] });
  worker.on('message', (response) => process.send(response));
  process.on('message', (request) => worker.postMessage(request));
  process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));`;

/** The reads of operators on one database. */
export class ProcessReads {
  readonly #data: string;
  /** For each process: a function that ends it, and resolves once it has released the database. */
  readonly #running = new Set<(error: Error) => Promise<void>>();

  constructor(module: string, file: string) {
    this.#data = JSON.stringify({ module, file, access: 'read' } satisfies ThreadData);
  }

  /** For work that needs the database without readers. Its error is final, so that no retry blocks that work again. */
  async cancelAll(): Promise<void> {
    const message = 'the node has cancelled the read to empty its WAL or to close its database: repeat it later';
    await Promise.all([...this.#running].map((cancel) => cancel(new AppError('SQL_REFUSED', message))));
  }

  /** Starts a process, and ends it once it has given all rows or the query has no time left. */
  readonly add: WorkerRead = (sql, values, now, query, _call, shape = (row) => row) =>
    new Promise((resolve, reject) => {
      if (this.#running.size >= MAX_PROCESSES)
        throw new OverloadedError(`${MAX_PROCESSES} reads of operators run already`);
      const child = spawn(process.execPath, ['--input-type=commonjs', '--eval', RELAY, threadProgram(), this.#data], {
        stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
        serialization: 'advanced',
        // A preloaded module of the app may listen on a port. Yarn's Plug'n'Play needs its own to find any module.
        env: process.versions['pnp'] === undefined ? { ...process.env, NODE_OPTIONS: '' } : process.env,
      });
      const end = (error?: Error): void => {
        if (error !== undefined) reject(error);
        child.kill('SIGKILL');
      };
      const cancel = (error: Error): Promise<void> =>
        new Promise((ended) => {
          child.once('close', () => ended());
          end(error);
        });
      this.#running.add(cancel);
      const fail = (cause: unknown): void =>
        end(new UnavailableError(`this node cannot read its database: ${errorMessage(cause)}`, 'unknown'));
      const poll = setInterval(() => {
        if (query.timeLeft() <= 0)
          end(new DeadlineExceededError('not_applied', 'the read was cancelled at its timeout'));
      }, POLL_INTERVAL);
      child.on('error', fail).on('close', (code, signal) => {
        this.#running.delete(cancel);
        clearInterval(poll);
        fail(`its child process has ended with ${signal ?? code}`);
      });
      const rows: unknown[] = [];
      child.on('message', (response: unknown) => {
        if (!isResponse(response)) return;
        if (!('rows' in response)) {
          end(errorOfResponse(response));
          return;
        }
        for (const row of response.rows) rows.push(shape(row));
        if (response.hasMore === true) child.send({ page: 'next' } satisfies Request);
        else {
          resolve(rows);
          end();
        }
      });
      // A process that could not be started has no channel, and reports its error.
      if (child.connected) child.send({ sql, values, now, inPages: true } satisfies Request);
    });
}
